"""Reads a lab's `solution.txt`."""

import re
from pathlib import Path

from core.teaching.parsing.fields import find_file, text_of
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.scripts.script import Script, read_script

SOLUTION = "solution.txt"


def has_solution(folder: Path) -> bool:
    """Return whether a lab's folder has a solution."""
    return find_file(folder, SOLUTION).exists()


def read_solution(folder: Path, end: int | None = None) -> Script:
    """Parse the solution of a lab, or its first `end` lines. Raises BadLab."""
    text = "\n".join(line.rstrip() for line in text_of(folder / SOLUTION).splitlines()[:end])
    script, problems = read_script(SOLUTION, text), Problems()
    for number, line in enumerate(text.splitlines(), 1):
        if re.match(r">\S", line):
            problems.append(BadLab(SOLUTION, number, "a command must start with `>` and a space"))
    problems.raise_any()
    return script
