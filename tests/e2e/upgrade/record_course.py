"""Writes a data folder, a backup and an etcd snapshot with a released version's code, as fixtures:

    cd RELEASE && PYTHONPATH=. python CHECKOUT/tests/e2e/upgrade/record_course.py CHECKOUT/tests/e2e/upgrade/fixtures/COMMIT

The data folder is a dump of its database. The cluster `shop` runs the guestbook. A class has two students and one
assignment, which Student 1 has begun and the instructor has collected. Student 1 has files in the home directory.
`COMMIT-gradebook.csv` is that version's export. The files have no keys, tokens, logins or sessions.
"""

import base64
import lzma
import os
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path

import django

from tests.upgrade.record import dump, inject, pause


def record_shop():
    from tests.world import World

    world = World("shop", workers=2)
    world.apply(Path("docs/examples/guestbook.yaml"))
    world.run(30)
    pause(world)


def record_class():
    """Return the exported gradebook."""
    from core.classroom import roster
    from core.engine.clock import ManualClock
    from core.kernel.inodes import FILE
    from core.labs.lab_run import LabSession
    from core.labs.registry import lab_named
    from core.readmodel.cluster_view import ClusterView
    from core.workstation.home import home_of_student
    from django.test import Client

    from core.models import HomeFile
    from tests.dashboard.demo import moment_of
    from tests.world import World

    lab = lab_named("why-three")
    assignment = roster.open_class(lab)
    student = roster.join(assignment, "Student 1")
    world = World.__new__(World)
    world._live_in(student.cluster, ManualClock(student.cluster.clock_base + 5))
    world.run(30)
    run = LabSession(student.cluster.run, lab, lambda _: moment_of(world, ClusterView.bare))
    run.judge()
    run.go_on()
    run.answer("waits")
    run.go_on()
    inject(world, "kill", next(row.name for row in student.cluster.members.all() if row.memory["role"] == "leader"))
    world.run(5)
    run.refresh()
    run.judge()
    pause(world)
    assignment.course.enrollments.create(name="Student 2", word="amber oak", joined=world.now)

    home = home_of_student(student.enrollment)
    for path, content, mode in (("/notes.txt", "Grüße\n", 0o600), ("/hello.sh", "#!/bin/sh\necho hello\n", 0o755)):
        HomeFile.objects.create(
            home_id=home, path=path, kind=FILE, content=content.encode(), zeros=0, mode=mode, modified=world.now
        )

    instructor, page = Client(HTTP_HOST="localhost"), f"/class/{assignment.code}"
    instructor.post(f"{page}/assignments/{assignment.pk}/", {"action": "collect"})
    return instructor.get(f"{page}/gradebook.csv?format=plain").content


def record_etcd_snapshot():
    """Return a snapshot that has the Deployment `web`. Its cluster has keys on its nodes, so the caller discards it."""
    from tests.nodes.etcd import etcd_world, succeed
    from tests.nodes.shell import on_workstation

    world = etcd_world(1)
    on_workstation(world, "kubectl create deployment web --image nginx; kubectl delete secrets --all -A; sleep 2")
    succeed(world, "etcdctl snapshot save /opt/backup.db")
    return base64.b64decode(succeed(world, "base64 /opt/backup.db"))


def main(prefix):
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": folder}
        django.setup()
        from django.core.management import call_command

        from core.hosting.backup import archive
        from core.lib.instance.progress import Progress
        from core.models.schema import update_schema

        update_schema()
        call_command("migrate", verbosity=0)
        record_shop()
        Path(f"{prefix}-gradebook.csv").write_bytes(record_class())
        script = dump(Path(folder, "cluster-viz.sqlite3"))
        Path(f"{prefix}.sql.xz").write_bytes(lzma.compress(script.encode(), preset=9))

        keyless = Path(folder, "keyless")
        keyless.mkdir()
        with closing(sqlite3.connect(keyless / "database")) as database:
            database.executescript(script)
        archive.write(Path(f"{prefix}-backup.zip"), keyless / "database", keyless, Progress(str))
        Path(f"{prefix}-etcd-snapshot.db").write_bytes(record_etcd_snapshot())


if __name__ == "__main__":
    main(sys.argv[1])
