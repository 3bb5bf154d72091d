"""The introductory lab is short, needs no terminal, and offers a way back after the learner has broken something."""

import re
from html import unescape

import pytest
from django.contrib.auth.models import AnonymousUser
from django.test import RequestFactory
from django.urls import reverse

from core.analysis.by_hand import preview
from core.analysis.by_hand.patterns import matching_action
from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.views import column
from core.teaching.parsing.commands import commands_in
from core.teaching.runs.lab_run import LabSession
from core.teaching.topics.topics import INTRODUCTION
from core.web.dashboard.outlook import report_of
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.preparing import prepare_now
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps
from tests.support.teaching.labs.words import PlayedWorld
from tests.support.traffic.clusters import view_of

FOLDER = CATALOGUE / INTRODUCTION
WORDS_MAX = 1200
OUT_OF_SIGHT = re.compile(r"(?<=</summary>).*?</details>|<svg.*?</svg>|<div[^>]* popover .*?</div>", re.DOTALL)
BLOCK_END = re.compile(r"</(?:p|li|h\d|button|label|legend|dt|dd|div|summary)>|<div[^>]*>")
GENERATED_NAME = re.compile(r"web[- ]\w*\d[\w-]*|web [b-z]{5}\b|worker-\d|\d+")


def passages(html):
    """Return the text of each block that is in sight, without the names and numbers that vary."""
    blocks = BLOCK_END.split(OUT_OF_SIGHT.sub("", html))
    texts = (GENERATED_NAME.sub("N", " ".join(unescape(re.sub(r"<[^>]*>", " ", each)).split())) for each in blocks)
    return set(filter(None, texts))


def lesson_of(session):
    request = RequestFactory().get("/")
    request.user = AnonymousUser()
    return re.search(r"<article.*</article>", column(request, session).text, re.DOTALL)[0]


def passages_on_screen(client, player):
    """Return those of the lesson pane, and of the card of the step's role."""
    url = f"/clusters/{player.cluster.cluster.name}/part"
    cards = [name for name in player.session.step.presentation.parts if name.startswith("by-hand/")]
    return passages(lesson_of(player.session) + "".join(client.get(url, {"name": name}).text for name in cards))


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_a_learner_reads_at_most_1200_words(client):
    """It counts each passage once: the steps, goals, results and ending, the card, and the line below the diagram."""
    read = set()
    with played(FOLDER) as player:
        for exchange in read_solution(FOLDER).commands:
            word, _, pattern = exchange.command.partition(" ")
            if word == "by-hand":
                view = player.cluster.look()
                offered = preview(view, matching_action(view, pattern))
                read |= passages(f"You would send {offered.lines[-1]} {offered.change}</p>{offered.consequence}")
            output = player.execute(exchange).output
            read |= passages(output) if word == "by-hand" else set()
            read |= passages_on_screen(client, player)
        ending = lesson_of(player.session)
    assert {"You are the scheduler", "✓ You have finished this lab."} <= read
    assert sum(len(re.findall(r"\S*\w\S*", passage)) for passage in read) <= WORDS_MAX
    assert f'href="{reverse("challenge")}"' in ending
    assert "Next: Pods" in ending


def test_no_step_has_a_command_a_manifest_or_a_terminal():
    for step in lab_named(INTRODUCTION).steps:
        texts = "\n\n".join([step.text, *step.hints, step.result])
        assert (commands_in(texts), "```" in texts, step.presentation.layout) == ((), False, "diagram"), step.id


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("component", ["apiserver", "controller-manager"])
def test_each_set_up_restarts_a_component_that_the_learner_killed(component):
    with played(FOLDER) as player:
        for step in (each for each in player.lab.steps if each.setup):
            shown(player, f"kill {component}", "run 5s", f"open {step.id}")
            assert "could not prepare your cluster" not in lesson_of(player.session), step.id
            assert player.cluster.look().parts[component].runs, step.id


@pytest.mark.django_db(transaction=True)
def test_a_learner_who_stopped_etcd_can_get_a_working_cluster():
    with played(FOLDER) as player:
        shown(player, "kill etcd-0", "kill etcd-1")
        session = LabSession(player.session.run, player.lab)
        session.go_on()
        assert "could not prepare your cluster" in lesson_of(session)
        prepare_now(session)
        assert "could not prepare your cluster" not in lesson_of(session)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("layout", "has_files"), [("diagram", False), ("terminal", True)])
def test_only_a_lab_with_a_terminal_mentions_files_before_it_starts_over(layout, has_files, tmp_path):
    (tmp_path / "solution.txt").write_text("> begin\nStep 1\n")
    folder = write_steps(tmp_path, task("objects.pods.size() == 1"), layout=layout, prepare=True)
    with played(folder) as player:
        dialogs = re.findall(r'<div class="preparation-dialog".*?</div>', lesson_of(player.session), re.DOTALL)
    assert len(dialogs) == 2
    for dialog in dialogs:
        assert "replaces yours" in dialog
        assert [word in dialog.lower() for word in ("files", "checkpoint")] == [has_files] * 2


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_the_line_counts_down_and_never_advises_repairing_the_node():
    def report_after(*commands):
        shown(player, *commands)
        return report_of(view_of(PlayedWorld(player.cluster)), may_work=True)

    with played(FOLDER) as player:
        assert "skip_to" in report_after("open node", "kill node/worker-2", "run 5s")
        report = report_after("run 80s")
        assert "was evicted" in report["detail"]
        assert "next" not in report
        assert "headline" not in report_after("next")
