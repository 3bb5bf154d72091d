"""The list of drills, and the timeline of a debrief."""

from dataclasses import replace

import pytest
from markdown_it import MarkdownIt

from core.lib.language import speaking
from core.models import Cluster, LabRun
from core.simulator.engine.clock import ManualClock
from core.teaching.drills import jobs, practice
from core.teaching.drills.timeline import read_timeline, timeline_of
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.attempts import Attempt
from core.teaching.runs.progress import Progress
from tests.support.teaching.labs.drills.runs import NAME, Learner, broken_cluster
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

SOLVED = {"cause": {"given": "1", "passed": 1}, "repair": {"passed": 1}}
GIVEN_UP = {"debrief": {}}
CARDS = {"a": ("storage", "hard"), "b": ("storage", "easy"), "c": ("design", "medium"), "d": ("networking", "hard")}


def progress(*runs):
    lab = lab_named(NAME)
    labs = [
        replace(lab, name=name, title=f"Title{name}", drill=replace(lab.drill, domain=domain, difficulty=difficulty))
        for name, (domain, difficulty) in CARDS.items()
    ]
    return practice.listed(labs, Progress(Attempt(LabRun(lab=name, steps=steps), name) for name, steps in runs))


@pytest.mark.parametrize(
    ("runs", "expected"),
    [
        ([], "b"),
        ([("a", {})], "a"),
        ([("a", SOLVED), ("a", {})], "c"),
        ([("b", GIVEN_UP), ("c", SOLVED), ("d", SOLVED)], "a"),
        ([(name, SOLVED) for name in CARDS], None),
    ],
)
def test_suggestion(runs, expected):
    found = practice.suggestion(progress(*runs))
    assert (found and found.lab.name) == expected


@pytest.mark.parametrize(
    ("filters", "expected"),
    [
        ({"exam": "", "domain": ""}, "abcd"),
        ({"exam": "ckad"}, "cd"),
        ({"domain": "storage", "difficulty": "hard"}, "a"),
        ({"status": "tried"}, "b"),
        ({"q": " TITLEC  pods"}, "c"),
        ({"domain": "nonsense"}, ""),
    ],
)
def test_filters(filters, expected):
    assert "".join(one.lab.name for one in practice.matching(progress(("b", GIVEN_UP)), filters)) == expected


@pytest.mark.django_db(transaction=True)
def test_link_starts_nothing_and_the_debrief_lists_what_the_learner_did(client, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    monkeypatch.setattr(jobs, "judge", lambda *_: Verdict())
    assert 'href="/drills/' in client.get("/learn/").text
    assert 'value="7"' in client.get(f"/drills/{NAME}/?seed=7").text
    assert client.get(f"/drills/{NAME}/?seed=x").status_code == 400
    assert not Cluster.objects.exists()

    learner, world = Learner(client), World.__new__(World)
    world._live_in(learner.run.cluster, ManualClock(learner.run.cluster.clock_base))
    markup = "echo '<b>[x](y)\n```\n# heading'"
    with learner_at(world) as shell:
        shell.run(markup)
        learner.repair()
        shell.run("true")
        learner.diagnose()
        client.post(f"/clusters/{NAME}/do/fault", {"verb": "pause", "target": "scheduler"})
        learner.check()
        page = learner.do("debrief")
        shell.run("false")
    entries = timeline_of(learner.run)
    kinds = ["injection", "reported", "command", "command", "write", "command", "button", "recovery"]
    assert [entry.kind for entry in entries] == kinds
    assert (entries[0].time, entries[3].text) == ("−0:30", markup)
    assert f"{learner.values['namespace']}/{learner.values['app']}" in entries[4].text
    assert "scheduler" in entries[6].text
    render = read_timeline(learner.run)
    with speaking("de"):
        assert render() == timeline_of(learner.run) != entries
    assert "&lt;b&gt;[x](y)" in page
    blocks = MarkdownIt().parse(client.get(f"{learner.url}post-mortem.md").text)
    assert [(block.type, block.content) for block in blocks if "heading" in block.content] == [("fence", f"{markup}\n")]
    assert NAME in client.get("/drills/?status=solved").text.partition('id="drill-list"')[2]
