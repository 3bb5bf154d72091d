"""The recorded sequences on the simulator, and the parts of the comparison that need no peer."""

from pathlib import Path

import pytest

from tests.support.compare.differences import Difference
from tests.support.compare.sequences import kubelet, transcripts
from tests.support.compare.sequences.commands import generate
from tests.support.compare.sequences.comparison import play_simulated
from tests.support.compare.sequences.outcomes import compare
from tests.support.compare.sequences.sides import Outcome

RUN = "compare-000000"


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("path", transcripts.TRANSCRIPTS, ids=lambda path: path.stem)
def test_a_sequence_has_the_output_of_a_real_control_plane(path: Path) -> None:
    transcripts.check(path, play_simulated(RUN, kubelet.node_names(RUN), transcripts.steps_of(path)))


def test_the_seed_decides_the_sequence() -> None:
    assert list(generate(1, 30)) == list(generate(1, 30)) != list(generate(2, 30))


def test_a_lasting_difference_is_reported_once_and_a_generated_name_never() -> None:
    def outcome(name: str, phase: str) -> Outcome:
        return Outcome(name, "", 0, [{"kind": "Pod", "metadata": {"name": name}, "status": {"phase": phase}}])

    peer = [outcome("a-bcdfg", phase) for phase in ("Pending", "Running", "Running")]
    ours = [outcome("a-24567", "Pending")] * 3
    assert list(compare(peer, ours)) == [(1, Difference("Pod/a-XXXXX .status.phase", "Running", "Pending"))]
