"""A data folder of a released version opens with everything still running. `record.py` describes what each one holds."""

import csv
import io
import json
import lzma
import sqlite3
from contextlib import closing

import pytest
from django.test import Client

from core.journal import reading
from core.journal.events import Decided, Reconciled, RequestAnswered
from core.models import (
    Assignment,
    AssignmentWork,
    Cluster,
    ClusterObject,
    JournalEntry,
    LabRun,
    Revision,
    SavedCheckpoint,
)
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.history.clusterfile import BadFile, Header, examine, read, write
from core.simulator.engine.lifecycle.checkpoint import Table, take
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.lab_run import LabSession
from tests.support.upgrade.clusters import FIXTURES, containers, log, names, reimport, resume, run

pytestmark = pytest.mark.usefixtures("database")
each_release = pytest.mark.parametrize("release", ["c56fe23", "6d0b96d3"])

SHORT_LIVED = ("crasher", "minutely", "leaving")
WORKLOADS = ("deployments.apps", "statefulsets.apps", "daemonsets.apps", "replicationcontrollers", "jobs.batch")
HISTORY = ("replicasets.apps", "controllerrevisions.apps")


def touch(world, resource):
    """Write to every object, which makes the API server decode and default it again."""
    for name in names(world, resource):
        world.patch(resource, "default", name, {"metadata": {"annotations": {"touched": "yes"}}})


@each_release
def test_workloads_keep_running_through_upgrade_writes_export_and_import():
    world = resume("shop")
    before, history = containers(world, without=SHORT_LIVED), [names(world, resource) for resource in HISTORY]
    ticks = log(world, "counter")
    assert len(before) >= 22
    assert log(world, "shared", "writer") == ["Grüße from shared"]

    run(world, 30)
    for resource in (*WORKLOADS, "pods", "services", "persistentvolumeclaims"):
        touch(world, resource)
    run(world, 60)

    assert containers(world).items() >= before.items()
    assert [names(world, resource) for resource in HISTORY] == history
    assert log(world, "counter")[: len(ticks) + 1] == [*ticks, f"tick {len(ticks)}"]
    assert world.get("jobs.batch", "default", "slow")["status"]["succeeded"] == 1
    phases = {pod["metadata"]["name"]: pod["status"]["phase"] for pod in world.all("pods")}
    assert [name for name, phase in phases.items() if phase not in ("Running", "Succeeded")] == [
        "misspelt",
        "oversized",
    ]
    assert world.cluster.members.get(name="etcd-2").state == "stopped"

    copy = reimport(world, "copy")
    run(copy, 20)
    assert containers(copy).items() >= before.items()


@each_release
def test_pulls_and_back_offs_continue():
    world = resume("shop")
    seen = {event["metadata"]["name"]: event.get("count") for event in world.all("events")}
    crashes = containers(world)["crasher", "main"]
    run(world, 1)
    new = [event for event in world.all("events") if seen.get(event["metadata"]["name"]) != event.get("count")]
    assert [event["message"] for event in new if event["reason"] in ("Pulling", "Killing")] == []
    assert containers(world)["crasher", "main"] == crashes


@each_release
def test_faults_stay():
    world = resume("broken")
    before = containers(world, without=SHORT_LIVED)
    reimport(world, "before-it-ran")
    run(world, 60)
    assert containers(world) == before
    ready = {
        node["metadata"]["name"]: condition["status"]
        for node in world.all("nodes")
        for condition in node["status"]["conditions"]
        if condition["type"] == "Ready"
    }
    assert ready == {"worker-1": "True", "worker-2": "Unknown", "worker-3": "Unknown"}
    assert reimport(world, "copy").cluster.faults.filter(healed=None).count() == 1


@each_release
def test_journal_and_pages_show_the_history():
    cluster = Cluster.objects.get(name="shop")
    for kind in (RequestAnswered, Reconciled, Decided):
        stored = JournalEntry.objects.filter(cluster=cluster, kind=kind.kind).count()
        assert len(reading.newest(cluster.pk, [kind], stored)) == stored > 0
    (decision,) = reading.newest(cluster.pk, [Decided], 1, pod="default/counter")
    assert decision.event.nodes[0].name == decision.event.winner
    panels = ("pod/default/shared", "pod/default/misspelt", "node/worker-1", "scheduler/", "apiserver/")
    for path in ("", "text/", "snapshot.json", "snapshot.json?at=30", *(f"inspect/{panel}" for panel in panels)):
        assert Client().get(f"/clusters/shop/{path}").status_code == 200, path


@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_checkpoints_can_be_restored():
    for saved in SavedCheckpoint.objects.all():
        examine(checkpoints.opened(saved))
    cluster = Cluster.objects.get(name="broken")
    forks.go_back(cluster, cluster.checkpoints.latest("id").pk)
    world = resume("broken")
    before = containers(world, without=SHORT_LIVED)
    run(world, 10)
    assert len(before) == 6
    assert containers(world).items() >= before.items()


@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_a_student_returns_to_the_same_step():
    student = AssignmentWork.objects.get()
    assert roster.join(Assignment.objects.get(), "Student 1", student.word) == student
    lab = lab_named("why-three")
    sitting = LabSession(LabRun.objects.get(cluster=student.cluster), lab)
    assert sitting.run.step == 2
    assert sitting.record(lab.steps[1]).given == "waits"
    assert sitting.record(lab.steps[1]).passed is not None
    assert student.cluster.members.filter(state="stopped").count() == 1


@pytest.mark.parametrize("release", ["6d0b96d3"])
def test_an_old_class_is_a_class_with_one_assignment():
    with closing(sqlite3.connect(":memory:")) as original:
        original.executescript(lzma.decompress((FIXTURES / "6d0b96d3.sql.xz").read_bytes()).decode())
        query = "SELECT s.id, s.word, c.code FROM core_student s JOIN core_classroom c ON c.id = s.classroom_id"
        number, word, code = original.execute(query).fetchone()
    page, teacher, returning = f"/clusters/{AssignmentWork.objects.get().cluster.name}/lab/", Client(), Client()
    session = returning.session
    session["student"] = number
    session.save()
    assert returning.get("/").headers["Location"] == page
    assert Client().post("/join/", {"code": code, "name": "Student 1", "word": word}).headers["Location"] == page
    assert word in teacher.post(f"/class/{code}/students/{number}/", {"action": "show"}).text
    assert "Student 1" in teacher.get(f"/class/{code}/").text
    assert "\r\nStudent 1," in teacher.get(f"/class/{code}/results.csv").text
    teacher.post(f"/class/{code}/assignments/{Assignment.objects.get().pk}/", {"action": "collect"})
    (row,) = csv.DictReader(io.StringIO(teacher.get(f"/class/{code}/gradebook.csv?format=plain").text))
    assert (row["Name"], float(row["Total points"]) > 0) == ("Student 1", True)
    assert roster.join(Assignment.objects.get(), "Student 2").enrollment_id > number


@pytest.mark.parametrize("release", ["c56fe23"])
def test_a_file_with_unconverted_rows_is_imported(monkeypatch):
    """6d0b96d3 left the objects and the journal of a c56fe23 folder as they were, and exported them so."""
    cluster = Cluster.objects.get(name="shop")
    checkpoint = take(cluster)
    with closing(sqlite3.connect(":memory:")) as original:
        original.executescript(lzma.decompress((FIXTURES / "c56fe23.sql.xz").read_bytes()).decode())
        for model in (ClusterObject, Revision, JournalEntry):
            rows = original.execute(f"SELECT * FROM {model._meta.db_table} WHERE cluster_id = ?", [cluster.pk])
            checkpoint.parts[model] = Table(tuple(column[0] for column in rows.description), tuple(rows))
    monkeypatch.setattr("core.simulator.engine.history.clusterfile.writing.VERSION", 1)
    file = write(checkpoint, Header("shop"))
    with pytest.raises(BadFile):
        examine(read(io.BytesIO(file))[1])

    copy = forks.unpack(io.BytesIO(file), "copy")

    imported, migrated = (
        {row.key: json.loads(row.value) for row in each.objects_now.all()} for each in (copy, cluster)
    )
    assert imported == migrated
