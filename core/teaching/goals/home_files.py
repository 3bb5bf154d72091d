"""Selects the files of a home directory that a set-up provides, and those that a check may read. Pure."""

import posixpath
import re
from collections.abc import Iterable

from core.linux.kernel.inodes import SYMLINK, Tree
from core.teaching.exercise_format.clauses import CommandGoal

KUBECONFIGS = ".kube"


def provided_files(home: Tree) -> Tree:
    """Return what a set-up leaves for the learner. It must not replace the learner's own settings."""
    return {path: inode for path, inode in home.items() if path != "/" and not path.startswith("/.")}


def mentioned_files(home: Tree, text: str) -> Tree:
    """Return the entries of the home directory that a text names as `~/NAME`, with everything below them."""
    names = {name.rstrip(".") for name in re.findall(r"~/([\w.-]+)", text)}
    return {path: inode for path, inode in home.items() if _entry_of(path) in names}


def checked_files(home: Tree, goals: Iterable[CommandGoal]) -> Tree:
    """Return the entries of the home directory that a goal names, with everything below them.

    A kubeconfig would redirect the goal's kubectl, and a link to /dev/stdin would equal any expected answer.
    """
    commands = "\n".join(goal.commands for goal in goals)
    entries = {_entry_of(path) for path in home} - {"", KUBECONFIGS}
    named = {name for name in entries if re.search(rf"(?<![\w.-]){re.escape(name)}(?![\w.-])", commands)}
    resolved = {path: home.get(_target_of(path, home)) for path in home if _entry_of(path) in named}
    return {path: inode for path, inode in resolved.items() if inode is not None and inode.kind != SYMLINK}


def _entry_of(path: str) -> str:
    return path.split("/")[1]


def _target_of(path: str, home: Tree) -> str:
    """Follow one relative link."""
    inode = home[path]
    if inode.kind != SYMLINK or posixpath.isabs(inode.data):
        return path
    return posixpath.normpath(posixpath.join(posixpath.dirname(path), inode.data))
