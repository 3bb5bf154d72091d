"""The sequences in `recorded/`, with what the real kubectl printed on a real control plane."""

from collections.abc import Iterable
from pathlib import Path

from tests.support.compare.sequences.commands import Step
from tests.support.compare.sequences.outcomes import output_of
from tests.support.compare.sequences.sides import Outcome
from tests.support.scenarios import transcript
from tests.support.terminal.kubectl.cli.recording import format_result

TRANSCRIPTS = sorted(Path(__file__).with_name("recorded").glob("*.txt"))


def steps_of(path: Path) -> list[Step]:
    exchanges = (each for each in transcript.parse(path.read_text()) if each.command)
    return [Step(each.command, "".join(f"{line}\n" for line in each.given)) for each in exchanges]


def check(path: Path, outcomes: Iterable[Outcome], *, rewrite: bool = False) -> None:
    """Assert that the file has these outcomes, or write them to it."""
    results = (format_result(output_of(each.stdout), output_of(each.stderr), each.status) for each in outcomes)
    transcript.run(path, lambda words, given: next(results), rewrite=rewrite)
