"""The desk: a lab begun from the shelf, in a cluster of its own, with all that is done kept at once."""

from collections.abc import Callable
from functools import partial

import pytest
from django.test import Client

from core.models import Cluster, Component, LabRun
from core.simulator.engine.clock import WallClock
from core.simulator.faults import act
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.registry import lab_catalog, lab_named
from core.teaching.runs.lab_run import LabSession
from tests.support.teaching.labs.column import column

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def desk(client: Client) -> str:
    """The address of a desk at which the second lab was just begun."""
    return str(client.post("/labs/why-three/").headers["Location"])


@pytest.mark.quick
def test_every_lab_that_ships_is_on_the_shelf(client: Client) -> None:
    page = client.get("/labs/").content.decode()
    assert not lab_catalog().problems
    assert len(lab_catalog().labs) == len(ORDER)
    assert all(lab.title in page for lab in lab_catalog().labs.values())


def test_lab_is_begun_in_a_cluster_of_its_own(client: Client, desk: str) -> None:
    assert desk == "/clusters/why-three/lab/"
    assert Cluster.objects.get().members.count() == 3
    page = client.get(desk).content.decode()
    assert "How etcd replicates data" in page
    assert 'id="picture"' in page
    assert '<body class="stage desk"' in page


def test_what_was_answered_is_there_after_a_reload(client: Client, desk: str) -> None:
    column(client, desk, "on")
    assert "Save prediction" in column(client, desk)
    assert "Change answer" in column(client, desk, "answer", "lost")
    assert 'value="lost" checked' in column(client, desk)
    assert LabRun.objects.get().steps["One dies"]["given"] == "lost"


def test_answer_that_cannot_be_meant_is_said_and_not_kept(client: Client, desk: str) -> None:
    column(client, desk, "on")
    assert "choose one of: waits, lost, fails" in column(client, desk, "answer", "whatever")
    assert LabRun.objects.get().steps["One dies"]["tries"] == 0


def test_without_scripts_a_deed_is_a_form_and_its_answer_a_page(client: Client, desk: str) -> None:
    assert client.post(f"{desk}do/on", {"step": "0"}).headers["Location"] == desk
    refused = client.post(f"{desk}do/answer", {"step": "1", "answer": "whatever"})
    assert refused.status_code == 400
    assert "choose one of: waits, lost, fails" in refused.content.decode()
    assert 'id="picture"' in refused.content.decode()


def test_second_click_of_a_double_one_skips_nothing(client: Client, desk: str) -> None:
    for _ in range(2):
        assert "What if the leader fails?" in column(client, desk, "on", step=0)


def test_answer_is_not_lost_to_somebody_who_judged_meanwhile(client: Client, desk: str) -> None:
    column(client, desk, "on")
    run = LabRun.objects.get()
    slow = LabSession(run, lab_named("why-three"))
    column(client, desk, "answer", "lost")
    slow.hint()
    record = LabSession(LabRun.objects.get(), lab_named("why-three")).record(slow.step)
    assert record is not None
    assert (record.given, record.hints) == ("lost", 1)


def test_lab_that_is_begun_again_takes_another_course(client: Client, desk: str) -> None:
    client.post("/labs/why-three/")
    assert list(Cluster.objects.order_by("pk").values_list("seed", flat=True)) == [1, 2]


def test_hints_come_one_after_the_other(client: Client, desk: str) -> None:
    column(client, desk, "on")
    column(client, desk, "on")
    first, second = column(client, desk, "hint"), column(client, desk, "hint")
    assert "Which member sends them?" in first
    assert "The filled circle is the leader" not in first
    assert "The filled circle is the leader" in second


def test_step_can_be_started_over_with_the_cluster_as_it_was(desk: str) -> None:
    run = LabRun.objects.get()
    sitting = LabSession(run, lab_named("why-three"))
    sitting.go_on()
    sitting.answer("lost")
    Component.objects.filter(target="scheduler").delete()
    sitting.start_over()
    assert Component.objects.filter(target="scheduler").exists()
    record = sitting.record(sitting.step)
    assert record is not None
    assert record.given is None


def test_where_there_is_no_lab_that_is_said(client: Client, desk: str) -> None:
    assert client.post("/labs/nothing/").status_code == 404
    assert client.get("/clusters/other/lab/").status_code == 404
    assert client.post(f"{desk}do/dance").status_code == 404


def test_column_is_sent_again_only_when_it_is_another(client: Client, desk: str) -> None:
    def after(change: Callable[[], object]) -> int:
        known = client.get(f"{desk}step").headers["ETag"]
        change()
        return client.get(f"{desk}step", headers={"If-None-Match": known}).status_code

    client.get(desk)
    assert after(lambda: None) == 304
    for deed in (("on",), ("answer", "lost"), ("on",), ("hint",), ("to", "0"), ("to", "2")):
        assert after(partial(column, client, desk, *deed)) == 200, deed
    assert after(lambda: None) == 304
    assert after(lambda: act(Cluster.objects.get(), "kill", "etcd-0", now=WallClock().now)) == 200
    assert after(lambda: client.get("/?lang=de")) == 200
