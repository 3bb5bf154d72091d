"""Processes end in the same state whether or not they were observed, lost their worker, or were forked or exported."""

import random

import pytest

from core.kubernetes.runtime.logs import logs
from core.lib.kube.podlogs import LogOptions
from core.linux.kernel.encoding import to_text
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.loop.host import Host
from tests.support.linux.kernel.interruptions import exported, forked, killed
from tests.support.soak import cases
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SECONDS = 45
STATEMENTS = (
    'echo "$n $(date +%T) $RANDOM"',
    "n=$((n * 3 % 101 + 1))",
    "sleep {short}",
    "sleep {long}",
    "echo $n >> /shared/numbers",
    "sort -n /shared/numbers | uniq | tail -n 2 > /tmp/top",
    "(sleep {short}; echo late $n) &",
    "wait",
    "wget -qO- -T 2 web/?n=$n | wc -c",
    "nslookup web.default.svc.cluster.local | grep -c Address",
    "for i in 1 2 3; do sleep {short}; echo $i; done | awk '{{s += $1; print s}}'",
    "x=$(sleep {short}; cat /shared/numbers | wc -l); echo $x",
    "timeout {short} sleep 100 || echo gave up",
    "trap 'echo trapped' USR1; kill -USR1 $$",
    "seq 20000 | (sleep {short}; tail -n 1)",
)
ENDINGS = (
    "exit $((n % 3))",
    'while true; do echo "tick $n $(date +%T)"; n=$((n + 1)); sleep {short}; done',
    "while sleep 0.05; do wget -qO /dev/null web; done",
    "tail -f /shared/numbers",
    "while :; do :; done",
)


def script(draw):
    lines = ["n=1; touch /shared/numbers", *draw.choices(STATEMENTS, k=10), draw.choice(ENDINGS)]
    return "\n".join(line.format(short=draw.choice([0.1, 0.7, 1, 2]), long=draw.randint(3, 9)) for line in lines)


def pod(name, containers, **spec):
    metadata = {"name": name, "namespace": "default", "labels": {"app": name}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers, **spec}}


def beginning(seed):
    world, draw = World(workers=2), random.Random(seed)
    probe = {"httpGet": {"path": "/", "port": 80}, "periodSeconds": 3}
    world.create("pods", pod("web", [{"name": "web", "image": "nginx:1.27", "readinessProbe": probe}]))
    spec = {"selector": {"app": "web"}, "ports": [{"port": 80}]}
    world.create("services", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
    world.run(2)
    for number in range(3):
        mounts = [{"name": "shared", "mountPath": "/shared"}]
        containers = [
            {"name": name, "image": "busybox", "command": ["sh", "-c", script(draw)], "volumeMounts": mounts}
            for name in "ab"
        ]
        volumes = [{"name": "shared", "emptyDir": {}}]
        world.create("pods", pod(f"p{number}", containers, restartPolicy="Never", volumes=volumes))
    world.run()
    return checkpoint.take(world.cluster, now=world.now)


def outcome(world):
    """Each container's end, log and files, from the database."""
    host = Host(world.cluster.pk, world.clock, "reader")
    return {
        f"{each.pod}/{each.name}": (
            each.exits_at,
            each.code,
            logs(disk, each.id, world.now, timestamps=True, volumes=host.volumes),
            {path: to_text(inode.data) for path, inode in each.task.files.items()},
        )
        for disk in host.disks.values()
        for each in disk.containers
    }


def observed(world, number):
    for each in world.all("pods", "default"):
        world.host.server.kubelets.container_logs(each, each["spec"]["containers"][0]["name"], LogOptions())
    for each in list(world.host.tasks.kernel.pods.values()):
        world.host.tasks.kernel.enter(each, world.now)
    return world


@pytest.mark.parametrize("seed", cases(1, 40))
def test_interruptions_change_nothing(seed):
    start, draw = beginning(seed), random.Random(seed)
    plain = World.as_it_was(start, "plain")
    plain.run(SECONDS)
    expected = outcome(plain)
    assert "GET /" in expected["default/web/web"][2]
    for interrupt in (observed, killed, forked, exported):
        world = World.as_it_was(start, interrupt.__name__)
        for number, at in enumerate(sorted(draw.sample(range(1, SECONDS * 4), 3))):
            world.driver.drive(until=start.time + at / 4)
            world = interrupt(world, number)
        world.driver.drive(until=start.time + SECONDS)
        assert outcome(world) == expected, interrupt.__name__
