"""Finds the data files of tests, including those that a user has added to a folder that a released manual named."""

from pathlib import Path

TESTS = Path(__file__).parents[1]

EARLIER_FOLDERS = {
    "e2e/scenarios": "scenarios",
    "support/compare/nodes/cases": "compare/nodes/cases",
    "support/compare/nodes/recorded": "compare/nodes/recorded",
    "support/compare/resilience/designs": "compare/resilience/designs",
    "support/compare/sequences/recorded": "compare/sequences/recorded",
    "support/fields/cases": "fields/cases",
    "support/teaching/labs/drills/solutions/cases": "drills/solutions/cases",
}


def data_files(folder: Path, pattern: str) -> list[Path]:
    """Return the matches in a folder and in its earlier location. The current folder takes precedence."""
    earlier = [TESTS / old for new, old in EARLIER_FOLDERS.items() if TESTS / new == folder]
    found = {path.relative_to(home): path for home in (*earlier, folder) for path in home.glob(pattern)}
    return [found[name] for name in sorted(found)]


def read_data(folder: Path, name: str) -> str:
    """Return the text of a file, or an empty string if neither location has it."""
    paths = data_files(folder, name)
    return paths[0].read_text() if paths else ""
