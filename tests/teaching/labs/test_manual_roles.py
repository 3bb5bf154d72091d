"""A lab can give the student the job of a control loop. Drills, tasks and game days cannot."""

import io
import re
import shutil

import pytest

from core.journal.actors import TEACHER
from core.models import Cluster
from core.simulator.faults import act
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import DRILLS, GAME_DAYS
from core.teaching.game_days.proofs import read_claims
from core.teaching.labs.views import column_context
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.grading import grade
from core.teaching.runs.submissions import create_submission
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

DRILL, GAME_DAY = DRILLS / "37-service-unreachable", GAME_DAYS / "1-losing-a-node"
TAKE_OVER = "> take-over scheduler\n"
HANDED_BACK = "manual_roles.size() == 0"
PLACED = "history.exists(h, h.resource == 'pods' && has(h.object.spec.nodeName) && !h.by.startsWith('system:'))"
WAITING_POD = f"{TAKE_OVER}> kubectl run web --image=nginx\n"


def test_a_goal_reads_the_roles_without_polling(tmp_path):
    with played(write_steps(tmp_path, task(HANDED_BACK, setup=TAKE_OVER))) as player:
        assert shown(player).startswith("open")
        assert "fault" in column_context(player.session)["triggers"].split()
        assert shown(player, "hand-back scheduler") == "passed"


def test_a_set_up_works_whichever_roles_the_student_has(tmp_path):
    setup = f"{TAKE_OVER}> hand-back controller/node\n"
    steps = {"kind": "explain"}, task("manual_roles == ['scheduler']", setup=setup)
    with played(write_steps(tmp_path, *steps)) as player:
        assert shown(player, "take-over scheduler", "next") == "passed"


def test_an_instructor_who_hands_a_role_back_passes_no_step(tmp_path):
    with played(write_steps(tmp_path, task(HANDED_BACK, setup=TAKE_OVER))) as player:
        act(player.cluster.cluster, "hand-back", "scheduler", by=TEACHER, now=lambda _: player.cluster.now())
        player.session.run.has_teacher_faults = True
        assert shown(player, "run 1s").startswith("open")


@pytest.mark.parametrize(
    ("command", "is_passed"), [("by-hand bind default/web worker-1", True), ("hand-back scheduler", False)]
)
def test_the_page_and_a_submission_credit_only_a_request_by_hand(tmp_path, settings, command, is_passed):
    settings.LABS = [tmp_path]
    (folder := tmp_path / "mine").mkdir()
    steps = task(PLACED, setup=WAITING_POD), task(HANDED_BACK, after="Step 1")
    with played(write_steps(folder, *steps)) as player:
        assert (shown(player, command, "run 2s") == "passed") is is_passed
        player.session.go_on()
        shown(player, "hand-back scheduler")
        Cluster.objects.update(clock_base=player.cluster.now(), paused=True)
        report = grade(io.BytesIO(create_submission(player.session)))
    assert [bool(row.passed) for row in report.rows] == [is_passed, is_passed]


@pytest.mark.parametrize(
    ("fields", "is_hidden"), [({}, True), ({"controls": ["by-hand"]}, False), ({"hints": ["*Take over*"]}, False)]
)
def test_take_over_appears_if_the_step_lists_or_names_it(tmp_path, fields, is_hidden):
    with played(write_steps(tmp_path, task(HANDED_BACK, **fields))) as player:
        assert ("by-hand" in column_context(player.session)["hidden_controls"]) is is_hidden


@pytest.mark.parametrize(
    ("original", "file", "before", "line"),
    [
        (DRILL, "scripts.txt", "> ", "> take-over scheduler"),
        (DRILL, "lab.yaml", "title:", "controls: [by-hand]"),
        (DRILL, "lesson.md", "kind:", "highlight: [by-hand/]"),
        (GAME_DAY, "lesson.md", "kind:", "parts: [by-hand/scheduler]"),
        (GAME_DAY, "lesson.md", "kind:", "setup: '> take-over controller/node'"),
        (GAME_DAY, "lesson.md", "  at 30s", "  at 10s take-over scheduler"),
    ],
    ids=lambda value: getattr(value, "name", value),
)
def test_a_drill_or_game_day_cannot_have_a_role(tmp_path, original, file, before, line):
    path = shutil.copytree(original, tmp_path / "mine") / file
    path.write_text(re.sub(f"(?m)^{before}", f"{line}\n{before}", path.read_text(), count=1))
    with pytest.raises(BadLab, match="offers no role"):
        read_lab(path.parent)


def test_the_design_of_a_game_day_cannot_have_a_role():
    with pytest.raises(BadLab, match="offers no role"):
        read_claims(f"== meets: by hand\n{TAKE_OVER}")


def test_feedback_does_not_ask_the_student_to_start_the_scheduler(tmp_path):
    with played(write_steps(tmp_path, task(PLACED, setup=WAITING_POD))) as player:
        assert "Start it again" not in shown(player)


def test_work_that_is_half_done_on_the_card_gets_no_feedback(tmp_path):
    goal = "objects.pods.filter(p, has(p.spec.nodeName)).size() == 2"
    setup = f"{WAITING_POD}> kubectl run other --image=nginx\n"
    with played(write_steps(tmp_path, task(goal, setup=setup, parts=["by-hand/scheduler"]))) as player:
        assert shown(player, "by-hand bind default/web worker-1") == "open"
