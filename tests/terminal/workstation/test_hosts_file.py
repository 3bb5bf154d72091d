"""Lines in /etc/hosts outlast the last tab."""

import pytest

from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.quick


@pytest.mark.django_db(transaction=True)
def test_added_lines_are_restored():
    world = World(workers=0)
    with learner_at(world) as shell:
        shell.run(r"printf '198.51.100.1 shop\n198.51.100.1 old\n' >> /etc/hosts")
        before = shell.run("sudo sed -i /old/d /etc/hosts; cat /etc/hosts").out
    assert before.endswith("shop\n")
    with learner_at(world) as shell:
        assert shell.run("cat /etc/hosts").out == before
