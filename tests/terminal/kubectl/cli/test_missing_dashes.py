"""A refused flag may have been meant for the container."""

import pytest

from core.terminal.kubectl.cli.arguments import AFTER_DASHES
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World

pytestmark = pytest.mark.quick

HAS_ADVICE = {
    "exec web nginx -s stop": True,
    "-n shop exec web tail -f log": True,
    "run web --image=nginx nginx -s stop": True,
    "debug web pip --cache-dir=cache": True,
    "exec web -s stop -- ls": False,
    "exec web -f log -- ls": False,
    "exec web ls --color": False,
    "get pods -s stop": False,
}


@pytest.mark.django_db(transaction=True)
def test_only_the_terminals_own_refusal_says_where_the_command_goes() -> None:
    world = World("lab", workers=0)
    for line, has_advice in HAS_ADVICE.items():
        result = run_kubectl(world, line.split())
        assert (result.status, AFTER_DASHES in result.stderr) == (1, has_advice), (line, result.stderr)
        assert AFTER_DASHES not in result.stderr.partition("\n")[2], "the advice comes first"
