"""Lists the model repairs of releases. To add a release, run this module with its commit."""

import re
import sys
from hashlib import sha256
from pathlib import Path

from tests.support.upgrade.exercises import git

LIST = Path(__file__).with_suffix(".txt")


def sections(text, kind):
    """Return the name of each section of one kind, by the digest of its script."""
    found = re.findall(rf"(?ms)^== {kind}[ \d]*: ([^\n]*)\n(.*?)(?=^== |\Z)", text)
    return {sha256(script.strip().encode()).hexdigest()[:10]: name for name, script in found}


def add_release(commit):
    lines = set(LIST.read_text().splitlines())
    for path in map(Path, git("ls-tree", "-r", "--name-only", commit, "core").decode().splitlines()):
        if path.name == "scripts.txt" and "drills" in path.parts and path.parent.name[0].isdigit():
            repairs = sections(git("show", f"{commit}:{path}").decode(), "repair")
            lines |= {f"{path.parent.name} {digest} {name}" for digest, name in repairs.items()}
    LIST.write_text("".join(f"{line}\n" for line in sorted(lines)))


if __name__ == "__main__":
    add_release(sys.argv[1])
