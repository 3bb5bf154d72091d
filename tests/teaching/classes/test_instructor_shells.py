"""An instructor gets no shell where a check could see the changed files."""

import pytest

from core.journal.actors import STUDENT
from core.kubernetes.apiserver.access.shells import record_shell
from core.lib.kube.errors import Forbidden
from core.models import AssignmentWork
from core.simulator.engine.clock import WallClock
from tests.support.teaching.classroom.assignments import GOAL, Assigned, folder
from tests.support.teaching.labs.custom_lab import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)

STEP = "---\nkind: act\ntitle: Write the file\nwants: [{goal}]\n---\n"
COMMAND = STEP.format(goal="{run: kubectl exec web -- test -f /data/done, say: It exists.}")
SNAPSHOT = STEP.format(goal='{that: "size(snapshots) > 0", say: It is saved.}')


def open_shell(activity, by):
    Assigned(activity).open()
    cluster = AssignmentWork.objects.get().cluster
    record_shell(cluster, STUDENT, "node/worker-1", WallClock().now)
    record_shell(cluster, by, "node/worker-1", WallClock().now)


def test_a_game_day_refuses_it():
    with pytest.raises(Forbidden, match="fork the cluster"):
        open_shell("game-day/losing-a-node", "grace")


@pytest.mark.parametrize("later_step", [COMMAND, SNAPSHOT], ids=["command", "snapshot"])
def test_a_lab_refuses_it_if_any_step_can_read_files(home, later_step):
    write_lab(home, GOAL + later_step)
    with pytest.raises(Forbidden, match="fork the cluster"):
        open_shell("lab/mine", "grace")


def test_another_lab_allows_it():
    open_shell("lab/mine", "grace")
    assert AssignmentWork.objects.get().cluster.run.has_teacher_faults
