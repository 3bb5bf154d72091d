"""Writes the database of a released version, as a fixture. Runs against that version's code, not this one's:

    mkdir OLD && git archive COMMIT | tar -x -C OLD && cd OLD
    PYTHONPATH=. python CHECKOUT/tests/e2e/upgrade/record.py CHECKOUT/tests/e2e/upgrade/fixtures/COMMIT.sql.xz

The cluster `shop` runs the guestbook and `fixtures/workloads.yaml`, with one etcd member dead. In `broken` a node is dead,
another is cut off, and a pod is terminating. A version that has classes also gets a class with one student in a lab. All
clusters are paused. The dump has no signing keys, tokens or sessions.
"""

import lzma
import os
import sqlite3
import sys
import tempfile
from importlib.util import find_spec
from pathlib import Path

import django
import yaml

FIXTURES = Path(__file__).parent / "fixtures"


def create_all(world, manifest):
    from core.kube.resources import find_by_kind

    for obj in yaml.safe_load_all(manifest.read_text(encoding="utf-8")):
        resource = find_by_kind(obj["apiVersion"], obj["kind"])
        world.api("create", resource.name, "default" if resource.namespaced else "", body=obj)


def watched_world(name, workers):
    """A cluster that journals in full detail, as it does while its page is open."""
    from core.models import Cluster
    from tests.world import World

    world = World(name, workers=workers, profile="classroom")
    Cluster.objects.filter(name=name).update(watched_until=world.now + 86_400)
    world.run(5)
    return world


def inject(world, verb, target, peer=""):
    from core.faults import act

    act(world.cluster, verb, target, peer, by="command line", now=world.clock.now)


def pause(world):
    from core.engine import control

    from core.models import Cluster

    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True, watched_until=0)
    world.cluster.refresh_from_db()
    control.set_speed(world.cluster, 2)


def record_shop():
    world = watched_world("shop", workers=2)
    create_all(world, Path("docs/examples/guestbook.yaml"))
    create_all(world, FIXTURES / "workloads.yaml")
    world.run(40)
    change = {"spec": {"template": {"metadata": {"annotations": {"edition": "2"}}}}}
    for resource, name in (
        ("deployments.apps", "frontend"),
        ("statefulsets.apps", "cache"),
        ("daemonsets.apps", "each"),
    ):
        world.patch(resource, "default", name, change)
    inject(world, "kill", "pod/default/counter")
    inject(world, "kill", "etcd-2")
    world.run(60)
    spec = {"containers": [{"name": "main", "image": "tomcat:10"}]}
    world.api("create", "pods", "default", body={"metadata": {"name": "pulling"}, "spec": spec})
    world.run(2)
    pause(world)


def record_broken():
    world = watched_world("broken", workers=3)
    create_all(world, Path("docs/examples/guestbook.yaml"))
    spec = {"nodeName": "worker-1", "containers": [{"name": "main", "image": "busybox", "command": ["sleep", "999"]}]}
    world.api("create", "pods", "default", body={"metadata": {"name": "leaving"}, "spec": spec})
    world.run(30)
    inject(world, "partition", "etcd-0", "etcd-1")
    inject(world, "heal", "etcd-0", "etcd-1")
    inject(world, "kill", "kubelet/worker-1")
    inject(world, "restart", "kubelet/worker-1")
    inject(world, "partition", "node/worker-2", "apiserver")
    inject(world, "kill", "node/worker-3")
    world.run(60)
    world.api("delete", "pods", "default", "leaving")
    world.run(5)
    pause(world)
    if find_spec("core.engine.keeping"):
        from core.engine import keeping

        keeping.keep(world.cluster, keeping.Why.ASKED)


def record_class():
    """The student has answered the first question and killed the leader."""
    from core.classroom import roster
    from core.dashboard.inspect.moment import Moment
    from core.engine.clock import ManualClock
    from core.labs.shelf import lab_named
    from core.labs.sitting import Sitting

    from tests.dashboard.demo import moment_of
    from tests.world import World

    lab = lab_named("why-three")
    student = roster.join(roster.open_class(lab), "Student 1")
    world = World.__new__(World)
    world._live_in(student.cluster, ManualClock(student.cluster.clock_base + 5))
    world.run(30)
    run = Sitting(student.cluster.run, lab, lambda _: moment_of(world, Moment.bare))
    run.judge()
    run.go_on()
    run.answer("waits")
    run.go_on()
    leader = next(member for member in student.cluster.members.all() if member.memory["role"] == "leader")
    inject(world, "kill", leader.name)
    world.run(5)
    run.refresh()
    run.judge()
    pause(world)


def dump(database):
    connection = sqlite3.connect(database)
    connection.execute("UPDATE core_cluster SET signing_key = ''")
    connection.execute("DELETE FROM core_apitoken")
    connection.execute("DELETE FROM django_session")
    return "\n".join(connection.iterdump())


def main(output):
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": folder}
        django.setup()
        from django.core.management import call_command

        call_command("migrate", verbosity=0)
        record_shop()
        record_broken()
        if find_spec("core.classroom"):
            record_class()
        output.write_bytes(lzma.compress(dump(Path(folder, "cluster-viz.sqlite3")).encode(), preset=9))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
