"""Selects the test files that CI runs after `make test`. As a program, it prints those that CI leaves out.

The selection depends only on the commit: its files, its history and its recorded costs.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache
from itertools import groupby
from pathlib import PurePosixPath

from tests.support.tools import durations, repository
from tests.support.tools.durations import ROOT, Durations

BUDGET_SECONDS = 3320
"""The total cost of the selected files."""

CHEAP_SECONDS = 2
"""A file that costs no more always runs. So do the other tests of a file in which only the system tests cost more."""

UNRECORDED_SECONDS = 10
"""A file without a record always runs, and counts as this much."""

NEAR_SHARE = 0.6
"""How much of the remaining budget the files near the newest commits may take. The draw gets the rest."""

COMMITS = 60

REQUIRED = {
    "upgrades": ("e2e/upgrade/*", "hosting/test_backup.py"),
    "permissions": (
        "e2e/access/test_permissions.py",
        "kubernetes/apiserver/access/*",
        "web/common/access/*",
        "web/dashboard/routes/test_policies.py",
        "web/common/test_security.py",
        "web/dashboard/test_admin.py",
        "teaching/classes/test_*access.py",
        "teaching/classes/test_doors.py",
        "teaching/classes/test_*policy.py",
        "teaching/classes/test_exam_isolation.py",
        "teaching/classes/test_staff.py",
        "teaching/classes/test_student_logins.py",
        "e2e/hostile/test_terminal.py",
        "*credentials.py",
        "*secrecy.py",
        "web/dashboard/test_read_only_secrets.py",
    ),
    "user journeys": (
        "e2e/system/test_readme.py",
        "web/dashboard/test_first_minutes.py",
        "web/dashboard/test_presenter.py",
        "teaching/labs/test_walk.py",
        "teaching/campus/test_exam_in_browser.py",
        "e2e/tutorials/*",
        "browser/test_lab_from_link.py",
    ),
    "rules for the whole source": ("structure/test_*", "structure/docs/test_docs.py"),
}
"""Patterns below `tests/` of the files that always run."""

NEVER = frozenset({"tests/browser/test_all_exercises.py"})
"""Files that would take most of the budget. Only `make check` runs them."""

IMPORT = re.compile(r"^\s*from ([\w.]+) import (\([^)]*\)|.*)", re.MULTILINE)


def is_required(file: str) -> bool:
    return any(fnmatchcase(file, f"tests/{pattern}") for patterns in REQUIRED.values() for pattern in patterns)


def imported_paths(source: str) -> set[str]:
    """Return the paths that the `from` imports of a test file may refer to."""
    modules = set()
    for module, names in IMPORT.findall(source):
        modules.add(module)
        modules.update(f"{module}.{name}" for name in ["__init__", *re.findall(r"\w+", names)])
    return {module.replace(".", "/") + ".py" for module in modules}


def near_files(sources: Mapping[str, str], changes: Sequence[str]) -> list[str]:
    """Return the test files that concern the changed paths, nearest first.

    Changed test files come first, then those that import a changed file or are named after one, then those of a
    changed package. Within each group, a newer change comes first.
    """
    ages: dict[str, int] = {}
    for age, change in enumerate(changes):
        path = PurePosixPath(change.replace("static/", "static/dashboard/"))
        packages = [f"{folder}/" for folder in path.parts[1:-1]]
        for key in (change, f"test_{path.stem.replace('-', '_')}", *packages):
            ages.setdefault(key, age)
    distances = {}
    for file, source in sources.items():
        path = PurePosixPath(file)
        groups = ({file}, {path.stem, *imported_paths(source)}, {f"{path.parent.name}/"})
        if matches := [(rank, ages[key]) for rank, keys in enumerate(groups) for key in keys if key in ages]:
            distances[file] = min(matches)
    return sorted(distances, key=lambda file: (distances[file], file))


def drawn_order(files: Iterable[str], seed: str) -> list[str]:
    return sorted(files, key=lambda file: hashlib.sha256(f"{seed} {file}".encode()).digest())


def select(costs: Durations, near: Sequence[str], seed: str, budget: float) -> dict[str, str]:
    """Return the files to run, each with its reason. Required and cheap files run even if they exceed the budget."""
    reasons = {file: "cheap" for file in costs if costs[file] <= CHEAP_SECONDS}
    reasons |= {file: "required" for file in costs if is_required(file)}
    tenths = {file: round(cost * 10) for file, cost in costs.items()}  # a sum of floats depends on the Python version
    groups = (("near the newest commits", near, NEAR_SHARE), ("drawn", drawn_order(costs, seed), 1))
    for reason, candidates, share in groups:
        remaining = (budget * 10 - sum(tenths[file] for file in reasons)) * share
        for file in candidates:
            if file not in reasons and tenths[file] <= remaining:
                reasons[file] = reason
                remaining -= tenths[file]
    return reasons


def costs_after_make_test() -> dict[str, float]:
    """Return what each recorded file costs in `make test-long` and `make test-system` together."""
    record = durations.read()
    quick = durations.files_of_make_test(record["python"])
    costs = Counter(record["system"])
    costs.update({file: cost for file, cost in record["python"].items() if file not in quick})
    return {file: costs[file] for file in sorted(costs) if (ROOT / file).exists() and file not in NEVER}


@cache
def selected() -> dict[str, str]:
    """Return the recorded files that CI runs at `HEAD`, each with its reason."""
    costs = costs_after_make_test()
    sources = {file: (ROOT / file).read_text() for file in costs}
    near = near_files(sources, repository.recent_changes(ROOT, COMMITS))
    budget = BUDGET_SECONDS - UNRECORDED_SECONDS * len(durations.unrecorded_files())
    return select(costs, near, repository.head(ROOT), budget)


@cache
def left_out() -> frozenset[str]:
    return NEVER.union(costs_after_make_test().keys() - selected().keys())


def main() -> None:
    costs = costs_after_make_test()
    print("CI leaves out these files, apart from cheap tests that need only Python. `make check` runs them.")
    paths = sorted(file.rpartition("/") for file in left_out())
    for folder, group in groupby(paths, key=lambda path: path[0]):
        print(f"  {folder}/:", *(path[2] for path in group))
    reasons = selected() | dict.fromkeys(left_out(), "left out")
    for reason in dict.fromkeys(reasons.values()):
        files = [file for file in reasons if reasons[file] == reason]
        print(f"{reason}: {len(files)} files, {sum(costs.get(file, 0) for file in files):.0f} s of recorded cost")


if __name__ == "__main__":
    main()
