"""What Git knows about the checkout. Outside a repository, each function returns an empty result."""

import hashlib
import subprocess
from pathlib import Path

from tests.support.tools.durations import RECORD, ROOT

WITHOUT_RECORD = f":!{RECORD.relative_to(ROOT)}"
"""`make check` rewrites the record, which must not count as a change."""


def git(root: Path, *arguments: str) -> str:
    if not (root / ".git").exists():
        return ""
    return subprocess.check_output(["git", *arguments], cwd=root, text=True, errors="surrogateescape")


def head(root: Path) -> str:
    return git(root, "rev-parse", "HEAD").strip()


def recent_changes(root: Path, commits: int) -> list[str]:
    """Return the paths that the newest commits changed, newest first."""
    log = git(root, "log", f"-{commits}", "--no-show-signature", "--no-renames", "--name-only", "--format=", "-z")
    return list(dict.fromkeys(filter(None, log.split("\0"))))


def uncommitted_changes(root: Path) -> dict[str, str]:
    """Return a digest of each file that differs from `HEAD`. That of a deleted file is empty."""
    changed = git(root, "diff", "HEAD", "--no-renames", "--name-only", "-z", "--", WITHOUT_RECORD)
    untracked = git(root, "ls-files", "--others", "--exclude-standard", "-z", "--", WITHOUT_RECORD)
    names = sorted(filter(None, (changed + untracked).split("\0")))
    return {name: digest_of(root / name) for name in names}


def digest_of(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest() if path.is_file() else ""
