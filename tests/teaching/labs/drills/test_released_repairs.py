"""A released model repair stays where a test grades it: in `scripts.txt`, or among the stored solutions."""

from core.teaching.labs.loading.registry import DRILLS
from tests.support.teaching.labs.drills.released_repairs import LIST, sections
from tests.support.teaching.labs.drills.solutions.parsing import CASES

WRONG = {
    # Kubernetes requires a drain before a kubelet moves to another minor version.
    ("104-upgrade-the-control-plane", "install all packages at once"),
    # The shipper prints only the lines with the word "Exported", so it would drop every error.
    ("27-job-never-completes", "let the helper end"),
    # The whole cluster loses reverse lookups, the names of Pods, the DNS cache and its metrics.
    ("45-no-name-resolves", "write a new Corefile"),
}


def test_released_repair_is_still_graded():
    refused, missing = set(), []
    for folder, digest, name in (line.split(" ", 2) for line in LIST.read_text().splitlines()):
        if digest in sections((DRILLS / folder / "scripts.txt").read_text(), "repair"):
            continue
        stored = (CASES / f"{folder}.txt").read_text()
        if digest in sections(stored, "false"):
            refused.add((folder, name))
        elif digest not in sections(stored, "correct"):
            missing.append((folder, name))
    assert not missing, f"Keep the released text of each repair as a `correct` solution in {CASES}."
    assert refused == WRONG
