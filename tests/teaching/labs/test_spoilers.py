"""Neither a result, the order of the choices nor an incident gives an answer away."""

import re
from contextlib import closing
from dataclasses import replace

import pytest
from django.template.loader import render_to_string
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import Assignment, Cluster, LabRun
from core.teaching.authoring.concepts import concept_problems
from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.loader import read_lab, read_steps
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.views import column_context
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.shuffling import shuffled
from core.teaching.scripts.scenario import Exchange
from core.web.dashboard.outlook import report_of
from tests.support.teaching.labs.small_lessons import played, task, write_steps
from tests.support.teaching.labs.solved_lab import CARD, write_lab
from tests.support.teaching.labs.words import PlayedWorld
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

KEYS = list("abcdefghij")
QUESTION = f"""---
kind: observe
title: Pick
ask: Which one?
choices: {{{", ".join(f"{key}: option-{key}" for key in KEYS)}}}
truth: "'a'"
result: The timeline shows a rollout.
---
Pick one.
"""
PUZZLE = """---
kind: explain
title: Before
{fields}
---
Read this.

---
kind: explain
title: Puzzle
focus: [pod/default/docs]
---
Find the mistake.
"""
BROKEN_POD = """
---
{apiVersion: v1, kind: Pod, metadata: {name: docs}, spec: {containers: [{name: docs, image: ngnix}]}}
"""
FOCUS = "focus: [service/default/hello]"


@pytest.fixture
def add_lab(tmp_path, settings):
    def add(lesson, card=""):
        (folder := tmp_path / "spoilers").mkdir()
        write_lab(folder, "", lesson)
        (folder / "lab.yaml").write_text(f"{CARD}release: 0.5.0\n{card}")
        settings.LABS = [tmp_path]
        return lab_named(read_lab(folder).name)

    return add


def play(player, *commands):
    for command in commands:
        player.execute(Exchange(1, command, [], []))


def test_a_result_and_its_controls_appear_with_the_pass(add_lab):
    lab = add_lab(QUESTION)
    with closing(Player(lab, create_cluster(lab, "test"))) as player:
        for answer, is_shown in (("b", False), ("a", True)):
            play(player, f"answer {answer}")
            context = column_context(player.session) | {"csrf_token": "token"}
            assert ("shows a rollout" in render_to_string("labs/step.html", context)) == is_shown
            assert ("timeline" not in context["hidden_controls"]) == is_shown
    assert concept_problems(replace(lab, concepts=("rollout",))) == []


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ("kind: ticket\nresult: Done.", "a ticket step has no field 'result'"),
        ("kind: explain\ntitle: A\nresult: <b>Done</b>", "HTML is not supported"),
        ("kind: observe\ntitle: A\nask: B\nclick: pod/\ntruth: \"'a'\"\nshuffle: false", "'shuffle' applies only"),
    ],
)
def test_a_field_that_would_not_work_is_rejected(fields, error):
    with pytest.raises(BadLab, match=error):
        read_steps(f"---\n{fields}\n---\nText.")


@pytest.mark.parametrize(("field", "count"), [("", 5), ("shuffle: false\n", 1), ("shuffle: true\n", 5)])
def test_each_practice_run_has_its_own_order(add_lab, field, count):
    lab = add_lab(QUESTION.replace("ask:", f"{field}ask:"))
    runs = [LabRun(pk=number, cluster_id=number) for number in range(1, 6)]
    orders = {tuple(shuffled(lab.steps[0].question, run).answer.choices) for run in runs * 2}
    assert len(orders) == count
    assert (tuple(KEYS) in orders) == (count == 1)


def test_a_class_has_one_order_on_every_page(add_lab, client):
    code, pages = roster.open_class(add_lab(QUESTION)).code, []
    for language in ("en", "de"):
        student = Client(headers={"Accept-Language": language})
        url = student.post("/join/", {"code": code, "name": f"Student {language}"}).headers["Location"]
        pages += [student.get(url), student.post(f"{url}do/over", follow=True)]
        student.post(f"{url}do/answer", {"answer": "b"})
    Assignment.objects.update(projected_step="Pick", told={"Pick": "guesses"})
    pages += [client.get(f"/class/{code}/{path}") for path in ("", "room/")]
    order, *others = ("".join(dict.fromkeys(re.findall(r"option-([a-j])\b", page.text))) for page in pages)
    assert others == [order] * len(others)
    assert list(order) != sorted(order) == KEYS


@pytest.mark.parametrize(
    ("fields", "card"),
    [(FOCUS, BROKEN_POD), ("id: before", BROKEN_POD), (f"{FOCUS}\nsetup: '> kubectl run docs --image=ngnix'", "")],
    ids=["initial object", "no subjects", "set-up"],
)
def test_an_incident_of_the_lab_waits_for_its_step(add_lab, fields, card):
    lab = add_lab(PUZZLE.format(fields=fields), card)
    with closing(Player(lab, create_cluster(lab, "test"))) as player:

        def explained(*commands):
            play(player, *commands)
            report = report_of(view_of(PlayedWorld(player.cluster)), may_work=True)
            assert "pod/default/docs" in str(report["problems"])
            return report.get("subject"), re.findall(r'<h3><a href="#pod/default/(\w+)', report.get("pane", ""))

        assert explained("run 60s") == (None, [])
        assert explained("kubectl run mine --image=reddis", "run 60s") == ("pod/default/mine", ["mine"])
        assert explained("next") == ("pod/default/docs", ["docs", "mine"])


def test_a_wrong_selector_waits_for_its_step(add_lab):
    objects = """---
{apiVersion: v1, kind: Pod, metadata: {name: a, labels: {app: docs}}, spec: {containers: [{name: a, image: nginx}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: docs}, spec: {selector: {app: doc}, ports: [{port: 80}]}}
"""
    lab = add_lab(PUZZLE.format(fields=FOCUS).replace("pod/", "service/"), objects)
    with closing(Player(lab, create_cluster(lab, "test"))) as player:
        for command, is_shown in (("run 60s", False), ("next", True)):
            play(player, command)
            assert ("app=doc" in str(report_of(view_of(PlayedWorld(player.cluster)), may_work=True))) == is_shown


def column(player):
    return render_to_string("labs/step.html", column_context(player.session) | {"csrf_token": "token"})


def test_a_lab_leaves_its_manifest_to_the_editor(tmp_path):
    step = task("objects.secrets.size() > 9", kind="make", manifest="a: <b>")
    with played(write_steps(tmp_path, step)) as player:
        assert 'data-manifest="a: &lt;b&gt;"' in column(player)
        assert "<code>a: &lt;b&gt;" not in column(player)


def test_a_puzzle_lists_its_set_up_after_the_pass(tmp_path):
    step = task("objects.secrets.size() > 0", setup="> kubectl create configmap culprit", hide_cause=True)
    with played(write_steps(tmp_path, step)) as player:
        player.session.run.steps["Step 1"]["setup"] = 1
        player.session.run.save()
        assert "culprit" not in column(player)
        play(player, "kubectl create secret generic key")
        assert "culprit" in column(player)


def test_a_never_goal_is_true_so_far_until_it_is_violated(tmp_path):
    step = task("objects.secrets.size() > 9", {"never": "history.filter(h, h.name == 'web')"})
    with played(write_steps(tmp_path, step)) as player:
        assert column(player).count("true so far") == 1
        play(player, "kubectl create configmap web")
        assert "true so far" not in column(player)


def test_a_later_set_up_does_not_hide_what_the_learner_broke(tmp_path, settings):
    settings.LABS = [tmp_path]
    (folder := tmp_path / "later").mkdir()
    step = {"kind": "explain", "focus": ["service/default/hello"]}
    with played(write_steps(folder, step, step | {"setup": "> kubectl run docs --image=ngnix\n> run 60s"})) as player:
        play(player, "kubectl run mine --image=reddis")
        player.cluster.save()
        Cluster.objects.update(paused=True, clock_base=player.cluster.now())
        LabSession(LabRun.objects.get(), player.session.lab).go_on()  # the player does not journal a set-up
        report = report_of(ClusterView.for_judging(LabRun.objects.get().cluster), may_work=True)
        pane = report.get("pane", "")
        assert "pod/default/docs" in str(report["problems"])
        assert re.findall(r'<h3><a href="#pod/default/(\w+)', pane) == ["mine"]
