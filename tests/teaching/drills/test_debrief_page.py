"""An exercise with users shows what they get, and its debrief starts with the chain, its diagrams and the repair."""

import re
import shutil
import zlib
from base64 import b64decode

import orjson
import pytest

from core.models import Cluster, LabRun
from core.teaching.drills import outage_debrief
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import prove_chain
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from core.teaching.exercise_format.loading.registry import DRILLS, lab_named
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts import checks
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from core.web.dashboard.inspect.text_view.users import user_statuses
from tests.support.soak import sweep
from tests.support.teaching.labs.drills.outages import NAME, cached_untouched_run, learner, untouched_run
from tests.support.teaching.labs.drills.proving import OUTAGES, folder_named
from tests.support.teaching.labs.drills.runs import SEED, Learner

__all__ = ["cached_untouched_run", "learner"]  # fixtures
pytestmark = pytest.mark.django_db(transaction=True)

FIRST_LINK = "  - say: A customer asks for a session that starts slowly.\n"
TABLES = {"pod": "pods", "node": "nodes", "service": "services"}
CHECKED = [folder_named(NAME)]


def unpacked(packed):
    return orjson.loads(zlib.decompress(b64decode(packed)))


def drawn_subjects(diagram):
    """Return the subjects that the browser gets for the diagram's level."""
    if diagram["level"] == "application":
        return [subject for card in diagram["texts"]["de"]["application"]["cards"] for subject in card["subjects"]]
    prefixes = {resource: word for word, resource in TABLES.items()}
    tables = diagram["snapshot"]["objects"].items()
    return [f"{prefixes.get(name, f'object/{name}')}/{key}" for name, table in tables for key in table.get("key", ())]


def edited_outage(tmp_path, old, new):
    lesson = shutil.copytree(DRILLS / f"203-{NAME}", tmp_path / "mine") / "lesson.md"
    lesson.write_text(lesson.read_text().replace(old, new))
    return DrillLab(read_lab(lesson.parent))


def let_run(learner, seconds, *lines):
    cluster = learner.run.cluster
    with VirtualCluster(cluster, cluster.clock_base) as virtual:
        for line in lines:
            assert virtual.shell(f"{line} -n {learner.values['namespace']}").status == 0
        virtual.run(seconds)
        virtual.save()
        Cluster.objects.update(paused=True, clock_base=virtual.now())
        return user_statuses(virtual.look())


@pytest.mark.parametrize("folder", sweep(OUTAGES, CHECKED), ids=lab_name)
def test_outage_opens_with_failures_and_each_link_has_a_time_and_a_drawn_subject(folder):
    drill = DrillLab(read_lab(folder))
    *_, result = outage_debrief.do_nothing(drill, START, 10)
    assert drill.lab.has_users
    assert result["untouched"][1] > 0, "no request fails in the first ten seconds"
    for link in drill.debrief.chain:
        diagram = unpacked(result["links"][link.say][1])
        drawn = drawn_subjects(diagram)
        assert diagram["highlight"]
        assert not link.highlight or diagram["highlight"] == list(link.highlight)
        for subject in diagram["highlight"]:
            pattern = re.escape(subject.partition("#")[0]).replace(r"\*", ".*")
            assert any(re.fullmatch(pattern, each) for each in drawn), f"{link.say} {subject}"


@pytest.mark.soak
def test_link_without_highlights_shows_the_objects_that_make_it_true():
    drill = DrillLab(lab_named(NAME, SEED))
    first_progress = untouched_run()[0]
    seconds, packed = first_progress["links"][drill.debrief.chain[3].say]
    diagram = unpacked(packed)
    assert seconds < 0
    assert len(diagram["highlight"]) == 5
    assert all("/session-" in subject for subject in diagram["highlight"])
    assert sum("/session-" in subject for subject in drawn_subjects(diagram)) > 5


@pytest.mark.parametrize(
    ("field", "error"), [("level: permissions", "'level' must be one of"), ("highlight: [pods/web]", "unknown kind")]
)
def test_mistake_in_a_link_is_reported(tmp_path, field, error):
    with pytest.raises(BadLab) as raised:
        edited_outage(tmp_path, FIRST_LINK, f"{FIRST_LINK}    {field}\n")
    assert any(error in str(each) for each in raised.value.problems)


@pytest.mark.soak
def test_proof_rejects_a_highlight_that_is_not_drawn_at_that_time(tmp_path):
    drill = edited_outage(tmp_path, FIRST_LINK, f"{FIRST_LINK}    highlight: [node/worker-9]\n")
    (problem,) = (note.text for note in prove_chain(drill) if note.is_problem)
    assert "cannot highlight 'node/worker-9'" in problem


def test_users_fail_until_the_repair_and_the_cause_stays_hidden(learner, client):
    (failing,) = let_run(learner, 20)
    assert (failing.name, failing.figure, failing.tone) == ("designer", "100 % fail", "bad")
    page = client.get(learner.url).text
    assert 'id="users"' in page
    assert "data-diagram" not in page
    text_view = client.get(f"/clusters/{NAME}/text/").text
    assert re.search(r'id="user-statuses">.*?Requests to designer.*?100 % fail', text_view, re.DOTALL)

    repair = ("kubectl set env deployment/launcher LAUNCH_TIMEOUT=1m", "kubectl delete pods -l app=designer")
    (repaired,) = let_run(learner, 50, *repair)
    assert (repaired.figure, repaired.tone) == ("all succeed", "ok")
    assert "fail" in repaired.course[0]


def test_only_an_exercise_with_users_opens_with_their_bar(tmp_path):
    assert lab_named("slow-without-a-change").has_users
    assert lab_named("traffic-spike").has_users
    assert not lab_named("service-unreachable").has_users
    assert not lab_named("operations-cascading-failures").has_users  # a lab presents its own steps
    scripts = shutil.copytree(DRILLS / "37-service-unreachable", tmp_path / "mine") / "scripts.txt"
    text = scripts.read_text()
    text = text if "== setup" in text else f"== setup\n\n{text}"
    scripts.write_text(text.replace("== setup\n", "== setup\n> load service/{{namespace}}/{{app}} 5\n"))
    assert read_lab(scripts.parent).has_users


@pytest.mark.soak
@pytest.mark.usefixtures("cached_untouched_run")
def test_debrief_starts_with_the_chain_and_the_repair(learner, client):
    learner.do("debrief")
    learner.column()
    checks.wait(f"comparison-{learner.run.pk}")
    column = learner.column()
    unfolded = column.partition("<details")[0]
    assert 'data-layout="debrief"' in unfolded
    assert unfolded.count("data-diagram=") == len(learner.drill.debrief.chain)
    assert unfolded.index("outage-chain") < unfolded.index("LAUNCH_TIMEOUT=60s")
    assert "drill-timeline" in column.removeprefix(unfolded)

    run = learner.run
    del run.steps["debrief"]["comparison"]["links"]  # as an earlier release stored it
    LabRun.objects.update(steps=run.steps)
    earlier = client.get(learner.url).text
    assert "data-diagram=" not in earlier
    assert "<b>−1:" in earlier


def test_debrief_without_a_chain_starts_with_the_cause_and_the_repair(client):
    learner = Learner(client)
    unfolded = learner.do("debrief").partition("<details")[0]
    assert unfolded.index("lab-notice") < unfolded.index("worked-repair")
    assert "drill-timeline" not in unfolded
