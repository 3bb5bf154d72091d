"""Lists the transcripts of the scenarios."""

from pathlib import Path

from tests.support.data_files import TESTS, data_files


def scenario_files(pattern: str) -> list[Path]:
    return data_files(TESTS / "e2e/scenarios", pattern)
