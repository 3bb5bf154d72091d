"""A hands-on task with its cached cluster and its answer file."""

from functools import cache

from core.linux.kernel.inodes import FILE, Inode
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.verdict import Failure, Verdict
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.expressions.mismatch import Mismatch
from core.terminal.workstation.home import HomeDirectory, home_of_user
from tests.support.teaching.labs.drills.runs import SEED, set_up

NAME, ANSWER = "publish-a-web-server", "/publish/address.txt"
FAILURE = Failure(2, "now", Mismatch(".operand", "1", "2"), reason="<b>mine is not the-answer.")
PARTIAL = Verdict("now", (), (True, True, False), 3, 4, (FAILURE,))


@cache
def prepared_cluster():
    return set_up(DrillLab(lab_named(NAME, SEED)))


def write(path, text, home_id=None):
    home = HomeDirectory(home_id or home_of_user(None))
    home.reload()
    home.add({path: Inode(FILE, text)})
    home.save()
