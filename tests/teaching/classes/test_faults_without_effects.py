"""The journals of 0.1.0 name an instructor's faults without their effects. The same rules attribute them."""

import pytest

from core.journal.actors import TEACHER
from core.journal.events import Intervened
from core.models import JournalEntry
from core.teaching.attribution.authors import teacher_faults
from core.teaching.runs.grading import NO_EFFECTS, NOT_SHOWN
from tests.support.teaching.classroom.graded_labs import begun, goals, graded, play

pytestmark = pytest.mark.django_db


def change_faults(change):
    for row in JournalEntry.objects.filter(kind=Intervened.kind):
        row.data = change(row.data)
        row.save()


def remove_effects():
    change_faults(lambda data: {key: value for key, value in data.items() if key != "effects"})


def test_instructors_fault_meets_no_goal_and_the_students_own_does():
    page = begun(10, "push kill node/worker-2", "open Pull the plug", "run 70s")
    remove_effects()
    assert goals(page) == ([False, False], False)
    play(page, "restart node/worker-2", "run 15s", "kill node/worker-2", "run 70s")
    assert goals(page) == ([True, True], False)


@pytest.mark.parametrize("repair", ["heal etcd", "heal etcd-0"])
def test_instructors_split_ends_with_the_repair(repair):
    page = begun(3, "push split etcd etcd-0", "run 1s")
    remove_effects()
    assert teacher_faults(page.at.cluster_view).faults.active
    play(page, repair, "run 1s")
    remove_effects()
    assert not teacher_faults(page.at.cluster_view).faults.active


@pytest.mark.parametrize(("has_effects", "note"), [(True, NOT_SHOWN), (False, NO_EFFECTS)])
def test_recorded_pass_that_the_history_contradicts_counts_only_without_effects(has_effects, note):
    page = begun(2, "open Kill the leader, and write", "kill LEADER", "run 3s", "kubectl create configmap one", "next")
    change_faults(lambda data: data | {"by": TEACHER})
    if not has_effects:
        remove_effects()
    row = graded(page).rows[2]
    assert (row.passed, row.note) == (not has_effects, note.format(title=row.title))
    assert row.points == (0 if has_effects else row.maximum)
