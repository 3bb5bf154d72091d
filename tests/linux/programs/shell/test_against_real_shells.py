"""The scripts of `scripts.txt` give the same results as with BusyBox's ash, dash and bash."""

from pathlib import Path

import pytest

from tests.support.linux.programs.shell.real import SHELLS, real, simulated
from tests.support.soak import in_soak


def read_sections():
    sections, scripts = {}, []
    for line in (Path(__file__).parent / "scripts.txt").read_text().split("\n"):
        if line.startswith("[") and line[1].isalpha():
            title, _, marks = line[1:-1].partition(": ")
            sections[title] = marks.split(), (scripts := [])
        elif line.startswith("|"):
            scripts[-1] += "\n" + line[1:]
        elif line and not line.startswith("#"):
            scripts.append(line)
    return sections


SECTIONS = read_sections()


def differences(title, flavor):
    marks, scripts = SECTIONS[title]
    for script in scripts:
        results = simulated(flavor, script), real(flavor, script)
        ours, theirs = (each._replace(err="") if "quiet" in marks else each for each in results)
        if ours != theirs:
            yield f"{script}\n  simulated: {tuple(ours)}\n  real:      {tuple(theirs)}"


def comparisons():
    """`make check` compares each section with the first of its shells, and `make soak` with the others."""
    for title, (marks, _) in SECTIONS.items():
        first, *others = (mark for mark in marks if mark in SHELLS)
        yield title, first
        yield from (in_soak(title, flavor) for flavor in others)


@pytest.mark.parametrize(("title", "flavor"), list(comparisons()))
@pytest.mark.system
def test_scripts_behave_as_with_the_real_shell(title, flavor):
    assert not "\n".join(differences(title, flavor))


def test_the_file_has_at_least_300_scripts():
    assert len({script for _, scripts in SECTIONS.values() for script in scripts}) >= 300
