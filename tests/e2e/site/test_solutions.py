"""The site is public, so the manual and the demos that it publishes must not solve a built-in exercise."""

import re

import pytest

from core.teaching.catalog import CATALOG
from core.web.dashboard.manual.files import attachment_names, page_names, path_of

pytestmark = pytest.mark.quick

REPAIR = r"^== repair.*((?:\n(?!==).*)*)"
NAMED_DRILLS = {
    # Before you add a drill, check that the page does not give its cause away.
    "docs/drills.md": {"service-unreachable"},
    "docs/reference/links.md": {"service-unreachable"},
    "docs/reference/drills.md": {"service-unreachable"},
    "docs/reference/site.md": {"service-unreachable"},
    "docs/reference/writing-drills.md": {"service-unreachable", "pod-stays-pending"},
}


@pytest.fixture(scope="module")
def published():
    names = [name for name in (page_names() | attachment_names()).values() if name.endswith((".md", ".yaml"))]
    paths = {name: path_of(name) for name in names} | {path.name: path for path in CATALOG.glob("demos/*.txt")}
    return {name: " ".join(path.read_text().split()) for name, path in paths.items()}


def matches(files, pattern):
    found = [match for path in CATALOG.glob(files) for match in re.findall(pattern, path.read_text(), re.MULTILINE)]
    assert found
    return found


def quoted(published, solutions):
    """Return the pages that contain every part of a solution."""
    return [
        (name, parts)
        for parts in solutions
        for name, text in published.items()
        if parts and all(part in text for part in parts)
    ]


@pytest.mark.parametrize(
    ("files", "section"),
    [
        ("drills/*/scripts.txt", REPAIR),
        ("game_days/*/designs.txt", r"^== meets.*((?:\n(?!==).*)*)"),
        ("labs/*/solution.txt", r"(?s).+"),
    ],
    ids=["drills", "game-days", "labs"],
)
def test_no_page_has_the_commands_of_a_solution(published, files, section):
    command = re.compile(r"^[>|] +(?!run |within )(.+)", re.MULTILINE)
    assert quoted(published, map(command.findall, matches(files, section))) == []


def changes_in(script):
    """Return the `kubectl set` and `kubectl patch` commands without their object's name, namespace and numbers."""
    script = re.sub(r" -n \S+", "", script)
    script = re.sub(r"{{\w+}}|\d+", "N", script)
    commands = re.findall(r"^> (?:\$ )?kubectl (set \w+|patch) (\w+)[ /]\S+ (.+)", script, re.MULTILINE)
    return {(verb, kind, arguments.replace(" ", "")) for verb, kind, arguments in commands}


def test_no_demo_makes_the_changes_of_a_repair_with_other_names_or_numbers():
    repairs = [changes for script in matches("drills/*/scripts.txt", REPAIR) if (changes := changes_in(script))]
    assert repairs
    demos = {path.stem: changes_in(path.read_text()) for path in CATALOG.glob("demos/*.txt")}
    assert [(name, repair) for name, changes in demos.items() for repair in repairs if repair <= changes] == []


def test_no_example_is_adapted_from_a_repair_or_a_design(published):
    headings = matches("*/*/*.txt", r"^== (?:repair|meets|cause)[^:]*(: .+)")
    assert quoted(published, [[f"{heading} > "] for heading in headings]) == []


def test_no_page_states_the_cause_of_a_drill(published):
    causes = matches("drills/*/lesson.md", r"^cause: (?:>-?\s+)?\"?(.+?)[.\"]*$")
    assert quoted(published, [re.split(r"{{\w+}}", cause) for cause in causes]) == []


def test_only_reviewed_pages_name_a_drill(published):
    cards = [path for path in CATALOG.glob("drills/*/lab.yaml") if "kind: task" not in path.read_text()]
    names = [path.parent.name.partition("-")[2] for path in cards]
    drill = re.compile("|".join([*names, r"[Dd]rills? \d\d\b"]))
    assert {name: found for name, text in published.items() if (found := set(drill.findall(text)))} == NAMED_DRILLS
