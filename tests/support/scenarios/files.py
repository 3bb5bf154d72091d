"""Lists the transcripts of the scenarios."""

from pathlib import Path

from core.lib.instance.paths import ROOT

FOLDERS = ("tests/e2e/scenarios", "tests/scenarios")  # the manuals up to 0.3.0 name the second


def scenario_files(pattern: str) -> list[Path]:
    return sorted(path for folder in FOLDERS for path in (ROOT / folder).glob(pattern))
