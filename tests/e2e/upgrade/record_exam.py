"""Writes a data folder and a backup with the code of 0.2.0 or later, as fixtures:

    cd RELEASE && PYTHONPATH=. python CHECKOUT/tests/e2e/upgrade/record_exam.py CHECKOUT/tests/e2e/upgrade/fixtures/COMMIT

A class has a kit, one student and four assignments. In the finished exam, the student has solved a part of one task and
skipped the other. The student has also started an uploaded drill of 0.1.0, but not the built-in drill and game day.
The data folder is a dump of its database; its uploads and editions are those in the backup. `COMMIT-gradebook.csv` is
that version's export. The files have no keys, tokens, logins or sessions.
"""

import io
import lzma
import os
import shutil
import sqlite3
import sys
import tempfile
import time
from contextlib import closing
from pathlib import Path

import django

from tests.upgrade.record import dump, pause

DRILL = Path(__file__).parent / "fixtures" / "aea12f78-webhook-drill"
KIT = {
    "course/kit.toml": '[git]\n"https://example.com/course" = "."\n\n'
    '[images."acme/tea"]\nports = [8080]\nresponses = [{ body = "Tea is ready" }]\n',
    "course/notes.txt": "Grüße\n",
}


def record_exam(course):
    from core.classroom import assignments, roster
    from core.labs.exams import ending, running
    from core.labs.runs.result import lab_of

    from core.models import Exam
    from tests.nodes.shell import on_workstation
    from tests.upgrade.clusters import resume

    assignment = assignments.add(course, "exam", "ckad-short", assignments.Schedule())
    assignment.exam_tasks = ["publish-a-web-server", "service-unreachable"]
    assignment.save()
    student = roster.join(assignment, "Student 1")
    exam = Exam.objects.get()
    run = running.open_task(exam.tasks.get(drill="publish-a-web-server"))
    world = resume(run.cluster.name)
    for exchange in lab_of(run).drill.scripts.repairs[0].commands[:2]:
        assert on_workstation(world, exchange.command).status == 0
    world.run(30)
    pause(world)
    ending.end(exam)
    while exam.tasks.filter(outcome__in=ending.UNDECIDED).exists():
        time.sleep(1)
    return student.enrollment


def record_class():
    """Return the exported gradebook."""
    from core.classroom import assignments, courses, runs
    from core.kits.attachment import attach_to_class
    from core.kits.kit import kit_from_zip
    from core.kits.storage import store
    from core.labs.authoring import uploads
    from django.test import Client

    from tests.upgrade.clusters import resume

    course = courses.create()
    kit = uploads.zipped({name: text.encode() for name, text in KIT.items()})
    attach_to_class(course, store(kit_from_zip("course.zip", io.BytesIO(kit))))
    course.refresh_from_db()
    enrollment = record_exam(course)
    drill = uploads.zipped({f"own-webhook/{path.name}": path.read_bytes() for path in DRILL.iterdir()})
    uploads.install(io.BytesIO(drill), "own.zip")
    student = runs.open_run(assignments.add(course, "drill", "own-webhook", assignments.Schedule()), enrollment)
    pause(resume(student.cluster.name))
    assignments.add(course, "drill", "service-unreachable", assignments.Schedule())
    assignments.add(course, "game-day", "losing-a-node", assignments.Schedule())
    return Client(HTTP_HOST="localhost").get(f"/class/{course.code}/gradebook.csv?format=plain").content


def clear_submission_keys():
    """Since 0.3.0, the end of an exam freezes a submission, which has the signing key of its cluster."""
    from core import models

    if hasattr(models, "FrozenSubmission"):
        models.FrozenSubmission.objects.update(signing_key="")


def main(prefix):
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": folder}
        django.setup()
        from core.hosting.backup import archive
        from core.lib.instance.progress import Progress
        from core.models.schema import update_schema

        update_schema()
        Path(f"{prefix}-gradebook.csv").write_bytes(record_class())
        clear_submission_keys()
        script = dump(Path(folder, "cluster-viz.sqlite3"))
        Path(f"{prefix}.sql.xz").write_bytes(lzma.compress(script.encode(), preset=9))

        keyless = Path(folder, "keyless")
        for name in ("labs", "editions"):
            shutil.copytree(Path(folder, name), keyless / name)
        with closing(sqlite3.connect(keyless / "database")) as database:
            database.executescript(script)
        archive.write(Path(f"{prefix}-backup.zip"), keyless / "database", keyless, Progress(str))


if __name__ == "__main__":
    main(sys.argv[1])
