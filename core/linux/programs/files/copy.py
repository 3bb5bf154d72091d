"""cp, mv and install: copy and move files."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from posixpath import dirname

from core.linux.kernel.calls import System
from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.filesystem import WRITE
from core.linux.kernel.inodes import DEVICE, DIRECTORY, EXECUTABLE, FILE, SYMLINK
from core.linux.programs.assumptions import COPY_MARKER, assume_in_image
from core.linux.programs.files.create import make_parents
from core.linux.programs.files.modes import apply_mode
from core.linux.programs.files.owners import parse_owner
from core.linux.programs.files.paths import base_name, directory_name, join
from core.linux.programs.files.remove import remove_tree
from core.linux.programs.files.walk import ANY_DEPTH, NEVER, OPERANDS, Entry, walk
from core.linux.programs.options import Options, parse
from core.linux.programs.servers import OWN_BINARY
from core.linux.programs.tool import Tool, program

SHARED_OPTIONS = {"force": "f", "no-clobber": "n", "update": "u", "verbose": "v", "target-directory": "t:"}
COPY_OPTIONS = {"recursive": "r", "archive": "a", "dereference": "L", "no-dereference": "P", "preserve": "p"}
FOLLOWING = {"L": ANY_DEPTH, "H": OPERANDS, "P": NEVER, "d": NEVER, "a": NEVER}
SYNOPSIS = "[OPTIONS] SOURCE... DEST"
OWNER_MAY_FILL = 0o700


@dataclass(slots=True)
class Copier:
    """Copies as the options of cp say."""

    tool: Tool
    options: Options

    def copy(self, source: str, target: str) -> None:
        """Copy a file or a tree."""
        tool, system, options = self.tool, self.tool.system, self.options
        is_recursive = any(name in options for name in "rRa")
        chosen = (FOLLOWING[name] for name, _ in reversed(options.given) if name in FOLLOWING)
        if assume_in_image(system, source):
            self._create_placeholder(target, is_recursive)
            return
        made = _real(system, target)
        for entry in walk(tool, source, next(chosen, NEVER if is_recursive else ANY_DEPTH)):
            path = join(target, entry.path[len(source) :].lstrip("/")) if entry.depth else target
            if entry.error:
                tool.cannot(tool.choose("open", "access") if entry.is_leaving else "stat", entry.path, entry.error)
            elif entry.is_leaving:
                self._finish(path, entry.stat, is_new=entry.stat.mode & OWNER_MAY_FILL != OWNER_MAY_FILL)
            elif entry.is_entering and not is_recursive:
                entry.descend = False
                tool.complain(f"omitting directory '{source}'", f"-r not specified; omitting directory '{source}'")
            elif entry.is_entering and entry.depth and _real(system, entry.path) == made:
                entry.descend = False
                gnu = f"cannot copy a directory, '{source}', into itself, '{target}'"
                tool.complain(f"recursion detected, omitting directory '{entry.path}'", gnu)
            else:
                entry.descend = self._copy_entry(entry, path, is_recursive)

    def _create_placeholder(self, target: str, is_directory: bool) -> None:
        """Stand in for the copy of a file of an unknown image. It can be run, because it often is the image's program."""
        system = self.tool.system
        is_pattern = "*" in base_name(target)
        try:
            if is_directory and not is_pattern and not system.kind_of(target):
                system.mkdir(target)
            directory = dirname(target) or "." if is_pattern else target
            if system.kind_of(directory) == DIRECTORY:
                text = f"cluster-viz: the files that were copied here from the image {system.spec.image} are unknown\n"
                system.write_file(join(directory, COPY_MARKER), text)
            elif not is_pattern and not system.kind_of(target):
                system.write_file(target, f"{EXECUTABLE}{OWN_BINARY}\n", permissions=0o755)
        except SystemCallError as error:
            self.tool.cannot("create", target, error)

    def _copy_entry(self, entry: Entry, path: str, is_recursive: bool) -> bool:
        """Return whether `path` now is what `entry` is."""
        tool, system, source, stat = self.tool, self.tool.system, entry.path, entry.stat
        follow = stat.kind != SYMLINK and not (tool.is_busybox and stat.kind == FILE)
        kind = system.kind_of(path, follow=follow)
        if kind and _real(system, source, follow=follow) == _real(system, path, follow=follow):
            tool.complain(f"'{source}' and '{path}' are the same file")
            return False
        if kind and (kind == DIRECTORY) != entry.is_entering:
            busybox = f"'{path}' is a directory" if kind == DIRECTORY else f"target '{path}' is not a directory"
            tool.complain(busybox, _cannot_overwrite(source, path, kind))
            return False
        if kind and kind != DIRECTORY and not _may_overwrite(tool, self.options, stat, path):
            return False
        noun = {DIRECTORY: "directory", SYMLINK: "symbolic link"}.get(stat.kind, "regular file")
        try:
            if stat.kind == DEVICE and is_recursive:
                raise SystemCallError(Errno.EPERM)
            if stat.kind == DIRECTORY and not kind:
                system.mkdir(path, stat.mode & 0o777 | OWNER_MAY_FILL)
            elif stat.kind == SYMLINK:
                if kind:
                    system.unlink(path)
                system.symlink(system.readlink(source), path)
            elif stat.kind != DIRECTORY and not self._copy_file(source, stat, path):
                return False
        except SystemCallError as error:
            what = " directory" * entry.is_entering
            tool.complain(f"can't create{what} '{path}': {error}", f"cannot create {noun} '{path}': {error}")
            return False
        if not entry.is_entering:
            self._finish(path, stat, is_new=False)
        system.write(f"'{source}' -> '{path}'\n" * ("v" in self.options and kind != DIRECTORY))
        return True

    def _copy_file(self, source: str, stat: Stat, path: str) -> bool:
        """BusyBox replaces a file instead of writing into it, so it cannot copy onto a mounted file."""
        tool, system = self.tool, self.tool.system
        try:
            reader = system.open(source)
        except SystemCallError as error:
            tool.complain(f"can't open '{source}': {error}", f"cannot open '{source}' for reading: {error}")
            return False
        try:
            is_file = system.kind_of(path) == FILE
            if is_file and (tool.is_busybox or ("f" in self.options and not system.access(path, WRITE))):
                with suppress(SystemCallError):
                    system.unlink(path)
            writer = system.open(path, "x" if is_file and tool.is_busybox else "w", stat.mode & 0o777)
        except SystemCallError:
            system.close(reader)
            raise
        is_copied = True
        try:
            if stat.kind == FILE and system.kind_of(path) == FILE:
                system.copy_content(reader, writer)
            else:
                for data in system.chunks(reader):
                    system.write(data, writer)
        except SystemCallError as error:
            tool.complain(f"write error: {error}", f"error writing '{path}': {error}")
            is_copied = False
        system.close(reader)
        system.close(writer)
        return is_copied

    def _finish(self, path: str, stat: Stat, *, is_new: bool) -> None:
        """Give a copy its attributes. Only root can keep the owner."""
        system = self.tool.system
        if "p" not in self.options and "a" not in self.options:
            if is_new:
                system.chmod(path, stat.mode & 0o777 & ~system.umask())
            return
        with suppress(SystemCallError):
            system.chown(path, stat.uid, stat.gid, follow=False)
        try:
            if stat.kind != SYMLINK:
                system.utime(path, stat.mtime)
                system.chmod(path, stat.mode)
        except SystemCallError as error:
            status = self.tool.choose(self.tool.kept["status"], 1)
            busybox = f"can't preserve times of '{path}': {error}"
            self.tool.complain(busybox, f"preserving times for '{path}': {error}", status)


@program
def cp(tool: Tool, system: System) -> None:
    """Copy files."""
    options = parse(system, "rRapdPLHfinuvTt:", SHARED_OPTIONS | COPY_OPTIONS)
    for source, target in _pairs(tool, options):
        Copier(tool, options).copy(source, target)


@program
def mv(tool: Tool, system: System) -> None:
    """Rename files. Between file systems, copy and remove them."""
    options = parse(system, "finuvTt:", SHARED_OPTIONS)
    for source, target in _pairs(tool, options):
        try:
            stat = system.stat(source, follow=False)
        except SystemCallError as error:
            tool.complain(f"can't rename '{source}': {error}", f"cannot stat '{source}': {error}")
            continue
        kind = system.kind_of(target, follow=False)
        if kind and not _may_overwrite(tool, options, stat, target):
            continue
        if not tool.is_busybox and _real(system, source, follow=False) == _real(system, target, follow=False):
            tool.complain(f"'{source}' and '{target}' are the same file")
        elif _move(tool, source, target, kind) and "v" in options:
            system.print(f"{tool.choose('', 'renamed ')}'{source}' -> '{target}'")


@program
def install(tool: Tool, system: System) -> None:
    """Copy files or create directories, and set their mode and owner."""
    options = parse(system, "cdDpvTm:o:g:t:", {"directory": "d", "mode": "m:", "owner": "o:", "group": "g:"})
    if (mode := apply_mode(options.get("m", "755"), 0)) is None:
        tool.fail(f"invalid mode '{options.get('m')}'")
    uid, gid = parse_owner(tool, options.get("o"), options.get("g"))
    if "D" in options and options.operands:
        make_parents(tool, options.get("t") or directory_name(options.operands[-1]))
    directories = (("", path) for path in tool.each(options.operands))
    for source, target in directories if "d" in options else _pairs(tool, options):
        before, tool.kept["status"] = tool.kept["status"], 0
        if source:
            Copier(tool, Options([*options.given, ("f", "")])).copy(source, target)
        else:
            make_parents(tool, target, verbose="v" in options)
        try:
            if not tool.kept["status"]:
                if (uid, gid) != (None, None):
                    system.chown(target, uid, gid)
                system.chmod(target, mode)
        except SystemCallError as error:
            tool.cannot("change permissions of" if (uid, gid) == (None, None) else "change ownership of", target, error)
        tool.kept["status"] |= before


def _move(tool: Tool, source: str, target: str, replaced: str) -> bool:
    try:
        tool.system.rename(source, target)
    except SystemCallError as error:
        if error.errno != Errno.EXDEV:
            gnu = f"cannot move '{source}' to '{target}': {error}"
            if error.errno == Errno.EINVAL:
                gnu = f"cannot move '{source}' to a subdirectory of itself, '{target}'"
            elif replaced and error.errno in (Errno.ENOTDIR, Errno.EISDIR):
                gnu = _cannot_overwrite(source, target, replaced)
            tool.complain(f"can't rename '{source}': {error}", gnu)
            return False
    else:
        return True
    before, tool.kept["status"] = tool.kept["status"], 0
    Copier(tool, Options([("a", ""), ("f", "")])).copy(source, target)
    if not tool.kept["status"]:
        remove_tree(tool, source, Options())
    is_moved = not tool.kept["status"]
    tool.kept["status"] |= before
    return is_moved


def _pairs(tool: Tool, options: Options) -> Iterator[tuple[str, str]]:
    """Yield each source with its new path."""
    operands = options.operands + options.all("t")[-1:]
    if len(operands) < 2:
        missing = f"destination file operand after '{operands[0]}'" if operands else "file operand"
        tool.usage(SYNOPSIS, f"missing {missing}")
    *sources, target = operands
    kind = tool.system.kind_of(target)
    is_into = len(sources) > 1 or "t" in options or (kind == DIRECTORY and "T" not in options)
    if is_into and kind != DIRECTORY:
        reason = SystemCallError(Errno.ENOTDIR if kind else Errno.ENOENT)
        tool.fail(f"'{target}' is not a directory", f"target '{target}': {reason}")
    for source in tool.each(sources):
        yield source, join(target, base_name(source)) if is_into else target


def _may_overwrite(tool: Tool, options: Options, source: Stat, path: str) -> bool:
    if "n" in options or ("u" in options and tool.system.stat(path, follow=False).mtime >= source.mtime):
        return False
    return "i" not in options or tool.confirm(f"overwrite '{path}'")


def _cannot_overwrite(source: str, path: str, kind: str) -> str:
    if kind == DIRECTORY:
        return f"cannot overwrite directory '{path}' with non-directory"
    return f"cannot overwrite non-directory '{path}' with directory '{source}'"


def _real(system: System, path: str, *, follow: bool = True) -> str:
    try:
        return system.realpath(path) if follow else join(system.realpath(directory_name(path)), base_name(path))
    except SystemCallError:
        return path
