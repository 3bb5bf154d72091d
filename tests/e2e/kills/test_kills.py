"""`kill -9` of any process loses no acknowledged write, and changes nothing that a client has seen."""

import tempfile
from pathlib import Path

import pytest

from core.simulator.processes.sizing import CAN_SHARE_PORTS
from tests.support.kills.cycles import run_kills
from tests.support.machine import Machine
from tests.support.scaleout import migrate, postgres
from tests.support.soak import in_soak

pytestmark = [
    pytest.mark.timeout(3600),  # each wait has its own, shorter limit
    pytest.mark.filterwarnings("ignore::ResourceWarning"),  # `ssl` can leak a socket that is reset before its handshake
]

OPTIONS = "--no-demo", "--web-processes", "2" if CAN_SHARE_PORTS else "1"


@pytest.mark.parametrize("kills", [5, in_soak(100)])
def test_kills_lose_nothing_on_sqlite(kills):
    with Machine(*OPTIONS) as machine:
        run_kills(machine, kills)


@pytest.mark.system
@pytest.mark.soak
@pytest.mark.parametrize("kills", [5, 100])
def test_kills_lose_nothing_on_postgresql(kills):
    with tempfile.TemporaryDirectory() as folder, postgres(Path(folder)) as url:
        migrate(url)
        with Machine(*OPTIONS, environment={"DATABASE_URL": url}) as machine:
            run_kills(machine, kills)
