"""The folder and the scripts of the built-in labs, and the pattern of a reference to a lab."""

import re
from functools import cache
from pathlib import Path

from _pytest.mark import ParameterSet

from core.teaching.catalog import CATALOG
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import REQUIREMENTS, needs_server
from core.teaching.scripts.script import read_script
from tests.support.soak import sweep

CATALOGUE = CATALOG / "labs"
ALL_SCRIPTS = sorted(CATALOGUE.glob("*/*.txt"))
SERVER_SCRIPTS = [
    path
    for path in ALL_SCRIPTS
    if "\nrequires:" in path.with_name("lab.yaml").read_text()
    and needs_server(read_script(path.name, path.read_text()), list(REQUIREMENTS))
]
"""These run a real program, so `tests/e2e/system/test_labs.py` plays them."""

TESTED_BY_THE_LAB = {("one-packet", "Who answers?")}
"""The predictions whose `when` does the experiment itself, with `connect`."""

REFERENCE = re.compile(r"\blabs? (\d+(?:(?:,| and| or| to) \d+)*)", re.IGNORECASE)


@cache
def shared_lab(folder: Path) -> Lab:
    """Read a built-in lab once in each process. Do not change the result."""
    return read_lab(folder)


def sweep_of_labs(*checked: str) -> list[ParameterSet]:
    """Return a case for the folder of each built-in lab. `make check` runs the folders with these names."""
    return sweep(builtin_folders(), [CATALOGUE / name for name in checked])
