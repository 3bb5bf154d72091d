"""A failure that a lab declares is no incident, and everything else that the student breaks still is one."""

import re
import shutil
from contextlib import closing, contextmanager

import pytest

from core.teaching.authoring.solutions import proofs
from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.exercise_format.loading.loader import read_lab, read_steps
from core.teaching.exercise_format.loading.registry import DRILLS, GAME_DAYS
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.scenario import Exchange
from core.web.dashboard.outlook import report_of
from tests.support.teaching.labs.words import PlayedWorld
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db(transaction=True)

CARD = """\
title: Failures
about: Break something.
minutes: 5
concepts: [Pod]
release: 0.5.0
members: 1
workers: 2
{fields}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web}}
spec:
  replicas: 2
  strategy: {{type: Recreate}}
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      containers: [{{name: web, image: "nginx:1.27"}}]
"""
WEB, SERVICE = "object/deployments.apps/default/web", "service/default/web"
BREAK, REPAIR = (f"kubectl set image deployment/web web={image}" for image in ("ngnix", "nginx:1.28"))
EXPOSE, UNRELATED = "kubectl expose deployment web --port=80", "kubectl create configmap other"


@pytest.fixture
def write(tmp_path, settings):
    """Write a lab with three steps, whose first ones have these fields."""
    settings.LABS = [tmp_path]

    def write(*fields, card=""):
        (folder := tmp_path / "failures").mkdir()
        steps = zip(("One", "Two", "Three"), (*fields, "", "", ""), strict=False)
        lesson = "".join(f"---\nkind: explain\ntitle: {title}\n{own}\n---\nText.\n\n" for title, own in steps)
        (folder / "lab.yaml").write_text(CARD.format(fields=card))
        (folder / "lesson.md").write_text(lesson)
        return folder

    return write


@contextmanager
def playing(folder):
    lab = read_lab(folder)
    with closing(Player(lab, create_cluster(lab, "test"))) as player:
        yield player


def report_after(player, *commands, **options):
    for command in commands:
        result = player.execute(Exchange(1, command, [], []))
        assert result.status == 0, result.output
    return report_of(view_of(PlayedWorld(player.cluster)), may_work=True, **options)


def incidents_after(player, *commands):
    """Return the subjects that are reported, after checking that the line, the pane and the count agree."""
    report = report_after(player, *commands)
    subjects = {problem["subject"] for problem in report.get("problems", ())} - set(report.get("expected", ()))
    assert [bool(report.get(name)) for name in ("headline", "pane", "incidents")] == [bool(subjects)] * 3
    return subjects


@pytest.mark.parametrize("subject", [WEB, "pod/default/web-*", "workloads/"])
def test_a_declared_failure_is_drawn_but_not_reported(write, subject):
    with playing(write(f"expected_failures: [{subject}]")) as player:
        assert incidents_after(player, BREAK, "run 20s") == set()
        report = report_after(player)
    assert report["tones"][WEB] == report["marked"][WEB] == "bad"
    assert report["expected"] == [WEB]


def test_another_failure_with_the_same_cause_is_reported(write):
    with playing(write(f"expected_failures: [{WEB}]")) as player:
        assert incidents_after(player, EXPOSE, "run 15s", BREAK, "run 20s") == {SERVICE}


def test_a_later_step_declares_nothing_yet(write):
    with playing(write("", f"expected_failures: [{WEB}]")) as player:
        assert incidents_after(player, BREAK, "run 20s") == {WEB}
        assert incidents_after(player, "next") == set()


def test_a_failure_stays_expected_until_it_ends_and_is_reported_if_it_is_caused_again(write):
    with playing(write(f"expected_failures: [{WEB}]")) as player:
        assert incidents_after(player, BREAK, "run 20s", "next", UNRELATED, "run 30s", "next", REPAIR) == set()
        for _ in range(20):
            assert incidents_after(player, "run 1s") == set()
        assert "problems" not in report_after(player)
        assert incidents_after(player, BREAK, "run 5s") == {WEB}


def test_a_failure_that_is_caused_at_the_start_of_the_next_step_is_reported(write):
    with playing(write(f"expected_failures: [{WEB}]")) as player:
        assert incidents_after(player, BREAK, "run 20s", REPAIR, "run 20s", "next", BREAK, "run 5s") == {WEB}


def test_a_late_effect_of_the_step_is_expected(write):
    with playing(write(f"expected_failures: [node/worker-1, {WEB}]")) as player:
        report = report_after(player, "kill node/worker-1", "next", "run 5s", UNRELATED, "run 70s")
    assert (report["incidents"], set(report["expected"])) == (0, {"node/worker-1", WEB})


def test_a_component_that_is_stopped_again_is_reported(write):
    with playing(write("expected_failures: [scheduler/]")) as player:
        assert incidents_after(player, "kill scheduler", "next", "run 5s") == set()
        assert incidents_after(player, "restart scheduler", "kill scheduler", "run 1s") == {"scheduler/"}


def test_going_back_does_not_report_the_failure_of_a_later_step(write):
    with playing(write("", f"expected_failures: [{WEB}]")) as player:
        report_after(player, "next", BREAK, "run 20s", "next")
        player.session.go_to(0)
        assert incidents_after(player) == set()


def begin_again(player, place):
    """Go back to a step, and start it over. The later steps keep their records."""
    report_after(player, UNRELATED, "run 5s")
    player.session.go_to(place)
    player.session.refresh()
    player.session.reopen()


def test_a_failure_stays_expected_after_its_step_was_started_over(write):
    with playing(write(f"expected_failures: [{WEB}]")) as player:
        report_after(player, "next")
        begin_again(player, 0)
        assert incidents_after(player, BREAK, "run 20s", "next", "run 5s") == set()


def test_starting_over_withdraws_the_declarations_of_later_steps(write):
    with playing(write("", f"expected_failures: [{WEB}]")) as player:
        report_after(player, "next")
        begin_again(player, 0)
        assert incidents_after(player, BREAK, "run 20s") == {WEB}
        assert incidents_after(player, "next") == set()


@pytest.mark.parametrize("original", [DRILLS / "37-service-unreachable", GAME_DAYS / "1-losing-a-node"])
@pytest.mark.parametrize(
    ("file", "name"),
    [("lab.yaml", "expected_failures"), ("lesson.md", "expected_failures"), ("lesson.md", "expected_incidents")],
)
def test_only_a_lab_can_declare_failures(tmp_path, original, file, name):
    path = shutil.copytree(original, tmp_path / "mine") / file
    first = "title:" if file == "lab.yaml" else "kind:"
    path.write_text(re.sub(f"(?m)^{first}", f"{name}: [{WEB}]\n{first}", path.read_text(), count=1))
    with pytest.raises(BadLab, match=f"only a lab can have '{name}'"):
        read_lab(path.parent)


def test_a_step_can_ask_for_the_incident_of_a_failure_that_the_lab_expects(write):
    with playing(write("", f"expected_incidents: [{WEB}]", card=f"expected_failures: [{WEB}]")) as player:
        assert incidents_after(player, BREAK, "run 20s") == set()
        assert incidents_after(player, "next") == {WEB}
        assert incidents_after(player, "next") == set()


@pytest.mark.soak
@pytest.mark.parametrize(("fields", "has_advice"), [("", True), ("expected_failures: [node/worker-*]", False)])
def test_the_line_advises_no_repair_for_a_subject_in_both_lists(fields, has_advice, write):
    with playing(write(f"expected_incidents: [node/worker-1]\n{fields}")) as player:
        assert "skip_to" in report_after(player, "run 30s", "kill node/worker-1", "run 20s")
        report = report_after(player, "run 400s")
    assert "worker-1 is stopped" in report["headline"]
    assert ("next" in report) == has_advice


@pytest.mark.soak
@pytest.mark.parametrize(("fields", "has_report"), [("", True), (f"expected_failures: [{WEB}]", False)])
def test_an_expected_failure_leaves_no_impact_report(write, fields, has_report):
    with playing(write(fields)) as player:
        report_after(player, BREAK, "run 20s")
        seen = [player.cluster.now() - 1]
        assert ("pane" in report_after(player, "next", REPAIR, "run 20s", seen=seen)) == has_report


@pytest.mark.soak
@pytest.mark.parametrize(("fields", "is_reported"), [("", True), (f"expected_failures: [{WEB}]", False)])
def test_the_text_view_agrees(write, admin_client, fields, is_reported):
    with playing(write(fields)) as player:
        report_after(player, BREAK, "run 20s")
        with in_virtual_time(PlayedWorld(player.cluster)):
            page = admin_client.get("/clusters/test/text/").text
    assert ("Problems and their causes" in page) == is_reported
    assert "Deployment default/web" in page


@pytest.mark.parametrize(
    ("subject", "message"),
    [('"*"', "unknown kind"), ("deployment/web", "unknown kind"), ("pod/default/web#image", "fails as a whole")],
)
def test_an_invalid_subject_is_refused(subject, message):
    with pytest.raises(BadLab, match=f"'expected_failures': .*{message}"):
        read_steps(f"---\nkind: explain\ntitle: One\nexpected_failures: [{subject}]\n---\nText.\n")


def test_the_check_finds_a_brief_incident_and_a_declaration_without_a_failure(write):
    folder = write("expected_failures: [pod/default/db]")
    script = "sleep 20; [ -e /dev/shm/ran ] || { touch /dev/shm/ran; exit 1; }; sleep 99"
    restart = f"kubectl run once --image=busybox -- sh -c '{script}'"
    (folder / "solution.txt").write_text(f"> next\n> {restart}\n> run 60s\n> next\n")
    notes = [note for note in proofs.prove(folder) if "'expected_failures'" in note.text]
    assert [note.is_problem for note in notes] == [False, False]
    assert "incident in “Two” (Pod default/once: Error); if that is intended, add pod/default/once" in notes[0].text
    assert notes[1].text == "lesson.md:4: 'expected_failures' lists pod/default/db, which does not fail in the solution"
