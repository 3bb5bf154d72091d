from contextlib import closing

import pytest

from tests.support.terminal.workstation.docker.shell import Workstation
from tests.support.world import World


@pytest.fixture
def shell(db):
    with closing(Workstation(World(workers=1))) as workstation:
        yield workstation
