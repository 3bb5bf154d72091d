"""The folder and the scripts of the built-in labs, and the pattern of a reference to a lab."""

import re

from core.teaching.catalog import CATALOG
from core.teaching.exercise_format.model.requirements import REQUIREMENTS, needs_server
from core.teaching.scripts.script import read_script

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
