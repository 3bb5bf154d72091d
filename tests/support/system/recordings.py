"""Where the recorded responses of a real API server are. They are not part of this repository.

`make soak` starts by running this module, so that a passing run does not seem to include a replay that it left out.
"""

import os
import sys
from pathlib import Path

from tests.support.machine import ROOT

FOLDER = Path(os.environ.get("RECORDINGS") or ROOT.parent / "shared")
TOOL, FILES = FOLDER / "tools" / "replay_answers.py", FOLDER / "reference"
REPLAY = ROOT / "tests/e2e/system/replay.py"


def are_there() -> bool:
    return TOOL.is_file() and FILES.is_dir()


def is_selected(paths: list[str]) -> bool:
    return not paths or any(REPLAY.is_relative_to(ROOT / path) for path in paths)


if __name__ == "__main__" and is_selected(sys.argv[1:]) and not are_there():
    print(
        "Not run: tests/e2e/system/replay.py. It needs recordings of a real API server: see docs/internals/comparisons.md."
    )
