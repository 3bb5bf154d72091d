"""A clone in the workstation, and its differences from the kit. Paths and text are byte strings."""

import difflib
import posixpath
from collections.abc import Sequence
from dataclasses import dataclass

from core.kubernetes.runtime.trees import is_within
from core.linux.kernel.encoding import to_text
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import DIRECTORY, Inode, Tree, parent_of
from core.linux.programs.text.inputs import split_lines
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.workstation.kit_files import KitData, original_files

FATAL = 128
DIFF_LINES_MAX = 2000  # of a file, because difflib takes quadratic time
DIFF_TOTAL_MAX = 20_000  # lines of both versions of all files
NO_REPOSITORY = "fatal: not a git repository (or any of the parent directories): .git"
OVERWRITTEN = "error: Your local changes to the following files would be overwritten by merge:\n{paths}Aborting"

Changes = dict[str, Inode | None]


@dataclass(frozen=True, slots=True)
class Worktree:
    """`source` is the kit's directory that was cloned to `root`. Both trees are by absolute path."""

    root: str
    cwd: str
    source: KitData
    original: Tree
    current: Tree

    @classmethod
    def find(cls, files: FileSystem) -> Worktree:
        """Return the clone that holds the working directory. Raises Failed."""
        found, path = None, files.cwd
        while path != "/":
            inode = files.overlay.get(path)
            if inode and isinstance(inode.data, KitData) and (found is None or inode.data.path == _above(found[2])):
                found = path, inode, inode.data
            path = parent_of(path)
        mount = files.overlay.mount_of(files.cwd)
        if found is None or files.overlay.is_read_only(files.cwd):
            raise Failed(NO_REPOSITORY, FATAL)
        root, inode, source = found
        tree, prefix = (mount.tree(), mount.path) if mount else (files.overlay.upper, "")
        current = {prefix + path: each for path, each in tree.items() if is_within(prefix + path, root)}
        return cls(root, files.cwd, source, dict(original_files(root, inode)), current)

    def changed(self, pathspecs: Sequence[str] = ()) -> list[str]:
        """Return the kit's files that are modified or deleted, in the whole clone or at these paths. Raises Failed."""
        scopes = [self._tracked(pathspec) for pathspec in pathspecs] or [self.root]
        paths = (path for path, inode in self.original.items() if inode.kind != DIRECTORY and self._is_changed(path))
        return sorted(path for path in paths if any(is_within(path, scope) for scope in scopes))

    def status(self, *, is_short: bool) -> str:
        """Return the output of `git status`."""
        changed = [("modified:" if path in self.current else "deleted:", self._shown(path)) for path in self.changed()]
        new = [
            self._shown(path)
            for path in sorted(self.current.keys() - self.original.keys())
            if parent_of(path) in self.original
        ]
        if is_short:
            lines = [f" {state[0].upper()} {path}" for state, path in changed] + [f"?? {path}" for path in new]
            return "".join(f"{line}\n" for line in lines)
        sections = {
            "Changes not staged for commit:\n": "".join(f"\t{state:12}{path}\n" for state, path in changed),
            "Untracked files:\n": "".join(f"\t{path}\n" for path in new),
        }
        return (
            "\n".join(title + text for title, text in sections.items() if text)
            or "nothing to commit, working tree clean\n"
        )

    def diff(self, pathspecs: Sequence[str]) -> str:
        """Return the output of `git diff`."""
        lines, left = [], DIFF_TOTAL_MAX
        for path in self.changed(pathspecs):
            if left <= 0:
                lines.append(f"cluster-viz: git diff compares up to {DIFF_TOTAL_MAX} lines; name fewer files")
                break
            name, now = path.removeprefix(self.root), self.current.get(path)
            old, new = split_lines(self.original[path].data), split_lines(now.data if now else "")
            left -= len(old) + len(new) + self.original[path].size // 100
            lines.append(f"diff --git a{name} b{name}")
            if "\0" in self.original[path].data:
                lines.append(f"Binary files a{name} and b{name} differ")
            elif max(len(old), len(new)) > DIFF_LINES_MAX:
                lines.append(f"cluster-viz: git diff shows the changes in files of up to {DIFF_LINES_MAX} lines")
            else:
                lines += difflib.unified_diff(old, new, f"a{name}", f"b{name}" if now else "/dev/null", lineterm="")
        return "".join(f"{line}\n" for line in lines)

    def restored(self, pathspecs: Sequence[str]) -> Changes:
        """Return the changes that undo the learner's at these paths. Raises Failed."""
        changes: Changes = {path: self.original[path] for path in self.changed(pathspecs)}
        return self._completed(changes, self.original)

    def merged(self, upstream: Inode) -> tuple[Changes, list[str]]:
        """Return the changes that lead to another version of the kit, and the names of the updated files. Raises Failed."""
        new = dict(original_files(self.root, upstream))
        paths = sorted(self.original.keys() | new.keys())
        updated = [path for path in paths if not _is_same(self.original.get(path), new.get(path))]
        edited = (path for path in updated if path in self.current and self._is_changed(path))
        if conflicts := [path for path in edited if not _is_same(self.current[path], new.get(path))]:
            raise Failed(OVERWRITTEN.format(paths="".join(f"\t{to_text(self._shown(path))}\n" for path in conflicts)))
        changes: Changes = {
            path: new.get(path) for path in (*updated, *(path for path in paths if not self._is_changed(path)))
        }
        names = [
            path[len(self.root) + 1 :] for path in updated if (new.get(path) or self.original[path]).kind != DIRECTORY
        ]
        return self._completed(changes, self.current | new), names

    def _completed(self, changes: Changes, directories: Tree) -> Changes:
        """Add or keep the directory of each file that remains. Raises Failed if a file is in its place."""
        result = {**self.current, **changes}
        for path in [path for path, inode in result.items() if inode is not None and path != self.root]:
            while (parent := result.get(path := parent_of(path))) is None:
                changes[path] = result[path] = directories[path]
            if parent.kind != DIRECTORY:
                raise Failed(OVERWRITTEN.format(paths=f"\t{to_text(self._shown(path))}\n"))
        return changes

    def _is_changed(self, path: str) -> bool:
        return not _is_same(self.original.get(path), self.current.get(path))

    def _tracked(self, pathspec: str) -> str:
        if (path := posixpath.normpath(posixpath.join(self.cwd, pathspec))) not in self.original:
            raise Failed(f"error: pathspec '{to_text(pathspec)}' did not match any file(s) known to git")
        return path

    def _shown(self, path: str) -> str:
        return posixpath.relpath(path, self.cwd) + "/" * (path in self.current and self.current[path].kind == DIRECTORY)


def _above(directory: KitData) -> str | None:
    return None if directory.path == "/" else parent_of(directory.path)


def _is_same(one: Inode | None, other: Inode | None) -> bool:
    if one is None or other is None:
        return one is other
    return (one.kind, one.data, one.zeros) == (other.kind, other.data, other.zeros)
