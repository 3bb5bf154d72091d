"""Finds the programs of a grader's commands, which a user's files and PATH must not replace."""

from collections.abc import Container, Sequence
from dataclasses import dataclass

from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import EXECUTABLE, FILE
from core.linux.kernel.processes import DEFAULT_PATH, find_executable, locate
from core.linux.kernel.spec import Spec

DIRECTORIES = DEFAULT_PATH.split(":")


@dataclass(frozen=True, slots=True)
class TrustedPrograms:
    """`names` are the simulator's programs. `scripts` are the name and content of each file that may replace one."""

    names: Container[str]
    scripts: Container[tuple[str, str]] = ()

    def locate(self, files: FileSystem, argv: Sequence[str], search_path: str) -> tuple[str, list[str]]:
        """As `processes.locate`. A command that neither the published image nor the simulator has is the user's own."""
        spec, (directory, _, name) = files.overlay.spec, argv[0].rpartition("/")
        try:
            found = find_executable(files, argv[0], search_path)[1]
        except SystemCallError:
            found = None
        if not spec.published_layers or directory not in ("", *DIRECTORIES) or (name, found) in self.scripts:
            return locate(files, argv, search_path)
        path, published = _published_file(spec, name)
        if program := _program_in(published):
            return program, list(argv)
        if path:
            return locate(files, [path, *argv[1:]], search_path)
        if found is not None and (program := self._installed_program(spec, name, _program_in(found))):
            return program, list(argv)
        return locate(files, argv, search_path)

    def _installed_program(self, spec: Spec, name: str, found: str) -> str:
        """A package can install a variant of a program, such as `wget/gnu`."""
        if name in found.split("/"):
            return found
        if name in self.names:
            return spec.fallback(name) or name
        return f"node/{name}" if spec.root and f"node/{name}" in self.names else ""


def _published_file(spec: Spec, name: str) -> tuple[str, str]:
    """Return the path and the content of a command in the published image, or empty strings."""
    for path in (f"{directory}/{name}" for directory in DIRECTORIES):
        for layer in reversed(spec.published_layers):
            if (inode := layer.tree.get(path)) is not None and inode.kind == FILE:
                return path, inode.data
    return "", ""


def _program_in(content: str) -> str:
    return content.removeprefix(EXECUTABLE).partition("\n")[0] if content.startswith(EXECUTABLE) else ""
