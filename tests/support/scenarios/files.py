"""Lists the transcripts of the scenarios."""

from pathlib import Path

SCENARIOS = Path(__file__).parents[2] / "e2e/scenarios"


def scenario_files(pattern: str) -> list[Path]:
    return sorted(SCENARIOS.glob(pattern))
