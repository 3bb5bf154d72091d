"""Lists and extracts a tar archive as it arrives."""

import re
from contextlib import suppress
from typing import Any, NoReturn

from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK
from core.linux.kernel.limits import PATH_MAX, PIPE_CAPACITY
from core.linux.programs.files import tar_format
from core.linux.programs.files.create import make_parents
from core.linux.programs.files.globs import glob_matcher
from core.linux.programs.files.gzip import read_up_to
from core.linux.programs.files.modes import mode_text
from core.linux.programs.files.paths import directory_name
from core.linux.programs.files.tar_format import FOLDER, HARD_LINK, RECORD, REGULAR, SYMBOLIC_LINK, Member
from core.linux.programs.options import Options
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool

KINDS = {REGULAR: FILE, HARD_LINK: FILE, FOLDER: DIRECTORY, SYMBOLIC_LINK: SYMLINK}
DESCRIBING = (tar_format.LONG_NAME, tar_format.LONG_LINK, tar_format.PAX, tar_format.PAX_GLOBAL)
DELAYED_MAX = 500  # links and read-only directories that wait for the end of the archive


class Archive:
    """An open archive, and the rules for the names in it."""

    def __init__(self, tool: Tool, options: Options, fd: int) -> None:
        self.tool, self.options, self.fd = tool, options, fd
        self._excluded = [glob_matcher(tool.system, f"*/{pattern.rstrip('/')}/*") for pattern in options.all("exclude")]

    def is_excluded(self, path: str) -> bool:
        """Return whether `--exclude` names a path, or a directory above it."""
        return any(matches(f"/{path}/") for matches in self._excluded)

    def safe_name(self, path: str) -> str:
        """Return a path without a leading `/` and without everything up to its last `..`. Say so once."""
        tool, found = self.tool, re.match(r"(?:.*/)?\.\.(?:/+|$)|/+", path, re.DOTALL)
        if found is None:
            return path
        if not tool.kept.get("has_stripped"):
            tool.kept["has_stripped"] = True
            leading = tool.choose(f"removing leading '{found[0]}'", f"Removing leading `{found[0]}'")
            tool.system.error(f"{leading} from member names")
        return path[found.end() :]


class Extractor:
    """Reads one archive. `delayed` in `kept` holds the members that are finished last, and `seen` the operands found."""

    def __init__(self, archive: Archive) -> None:
        self.archive, self.tool, self.system, self.options = archive, archive.tool, archive.tool.system, archive.options
        self.strip = self.tool.integer(self.options.get("strip", "0"), "Invalid number of elements", status=2)
        self.is_root, self.umask = self.system.identity()[0] == 0, self.system.umask()

    def run(self) -> None:
        """Handle every member."""
        tool = self.tool
        tool.kept.update(delayed=[], seen={})
        for state in tool.loop(overrides={}, is_first=True):
            if (member := self._next_header(state["is_first"])) is None:
                break
            state["is_first"] = False
            if member.type in DESCRIBING:
                if member.size > PIPE_CAPACITY:
                    self.system.not_simulated(f"a tar header of more than {PIPE_CAPACITY >> 10} KiB")
                data = self._read(member.size + tar_format.padding(member.size))[: member.size]
                self.system.work(len(data) // 64)
                state["overrides"] |= tar_format.overrides_in(member.type, data)
            else:
                self._handle(member._replace(**state["overrides"]))
                state["overrides"] = {}
        for row in tool.each(tool.kept["delayed"][::-1]):
            self._create(Member(*row), is_last=True)
        for name in tool.each([name for name in self.options.operands if name not in tool.kept["seen"]]):
            tool.complain(f"{name}: not found in archive", f"{name}: Not found in archive")

    def _next_header(self, is_first: bool) -> Member | None:
        block = read_up_to(self.system, self.archive.fd, RECORD)
        if not block and not (is_first and self.tool.is_busybox):
            return None
        if block == "\0" * RECORD:
            read_up_to(self.system, self.archive.fd, RECORD)
            return None
        self.system.work(3)
        if len(block) < RECORD or (member := tar_format.decode(block)) is None:
            gnu = "This does not look like a tar archive" if is_first else "Unexpected EOF in archive"
            self.tool.complain("short read" if len(block) < RECORD else "invalid tar magic", gnu)
            return None
        return member

    def _read(self, size: int) -> str:
        data = read_up_to(self.system, self.archive.fd, size)
        return data if len(data) == size else self._stop_short()

    def _stop_short(self) -> NoReturn:
        gnu = "Unexpected EOF in archive\ntar: Error is not recoverable: exiting now"
        self.tool.fail("short read", gnu, self.tool.choose(1, 2))

    def _handle(self, member: Member) -> None:
        tool, system, options, writer = self.tool, self.system, self.options, None
        member = member._replace(name=member.name[: PATH_MAX + 1], link=member.link[: PATH_MAX + 1])
        name = self.archive.safe_name(member.name) if tool.is_busybox or "x" in options else member.name
        shown = member._replace(name=tool.choose(name, member.name))
        member = member._replace(name="/".join(name.split("/")[self.strip :]).rstrip("/"))
        if self._is_wanted(shown.name):
            if "t" in options or "v" in options:
                is_long = len(options.all("v")) + ("t" in options) > 1
                system.print(self._describe(shown) if is_long else shown.name, 2 if "O" in options else 1)
            if "x" in options and ".." in shown.name.split("/"):
                tool.complain(f"{shown.name}: Member name contains '..'")
            elif "x" in options and member.name:
                writer = 1 if "O" in options else self._create(member)
        self._copy_content(member, writer)
        if writer not in (None, 1):
            system.close(writer)
            self._set_attributes(member)

    def _is_wanted(self, name: str) -> bool:
        operands = self.options.operands
        self.system.work(len(operands) // 16)
        found = [each for each in operands if f"{name}/".startswith(f"{each.rstrip('/')}/")]
        self.tool.kept["seen"] |= dict.fromkeys(found)
        return bool(found or not operands) and not self.archive.is_excluded(name)

    def _copy_content(self, member: Member, writer: int | None) -> None:
        if not member.size or member.type in (FOLDER, SYMBOLIC_LINK, HARD_LINK):
            return
        tool = self.tool
        for state in tool.loop(left=member.size):
            if not (data := self.system.read(self.archive.fd, min(state["left"], PIPE_CAPACITY))):
                self._stop_short()
            try:
                if writer is not None:
                    self.system.write(data, writer)
            except SystemCallError as error:
                tool.fail(f"write error: {error}", f"{member.name}: Cannot write: {error}", tool.choose(1, 2))
            state["left"] -= len(data)
            if not state["left"]:
                break
        self._read(tar_format.padding(member.size))

    def _create(self, member: Member, *, is_last: bool = False) -> int | None:
        """Create a member. Return the descriptor of a regular file.

        A link that leads out of the directory comes last, so that no later member is written through it.
        """
        tool, system, path = self.tool, self.system, member.name
        if member.type not in KINDS or member.type == HARD_LINK:
            notice = f"{path}: {'a hard link' if member.type == HARD_LINK else 'a special file'} is not simulated"
            system.once(lambda: system.write_notice(notice))
            tool.kept["status"] = 1
            return None
        leads_out = member.type == SYMBOLIC_LINK and (member.link[:1] == "/" or ".." in member.link.split("/"))
        is_closed = member.type == FOLDER and member.mode & 0o700 != 0o700
        if (leads_out or is_closed) and not is_last:
            self._delay(list(member))
        if (leads_out and not is_last) or not make_parents(
            tool, path if member.type == FOLDER else directory_name(path)
        ):
            return None
        try:
            if member.type != FOLDER and system.kind_of(path, follow=False) and "k" not in self.options:
                system.unlink(path)
            if member.type == REGULAR:
                return system.open(path, "x", member.mode & 0o777)
            if member.type == SYMBOLIC_LINK:
                system.symlink(member.link, path)
        except SystemCallError as error:
            is_old = error.errno != Errno.EEXIST and bool(system.kind_of(path, follow=False))
            gnu = f"{path}: Cannot open: {SystemCallError(Errno.EEXIST) if is_old else error}"
            tool.complain(f"can't remove old file {path}: {error}" if is_old else f"can't open '{path}': {error}", gnu)
            return None
        if is_last or not is_closed:
            self._set_attributes(member)
        return None

    def _delay(self, row: list[Any]) -> None:
        if len(self.tool.kept["delayed"]) >= DELAYED_MAX:
            self.system.not_simulated(
                f"an archive with more than {DELAYED_MAX} outward links and read-only directories"
            )
        self.tool.kept["delayed"].append(row)

    def _set_attributes(self, member: Member) -> None:
        system, options, path = self.system, self.options, member.name
        is_exact = ("p" in options or self.is_root or self.tool.is_busybox) and "no-same-permissions" not in options
        if member.type != SYMBOLIC_LINK:
            with suppress(SystemCallError):  # a directory that existed can belong to another user
                system.chmod(path, member.mode if is_exact else member.mode & 0o777 & ~self.umask)
                if "m" not in options:
                    system.utime(path, member.mtime)
        try:
            if self.is_root and "o" not in options:
                system.chown(path, member.uid, member.gid, follow=False)
        except SystemCallError as error:
            if not self.tool.is_busybox:
                self.tool.complain(f"{path}: Cannot change ownership to uid {member.uid}, gid {member.gid}: {error}")

    def _describe(self, member: Member) -> str:
        mode = mode_text(Stat(KINDS.get(member.type, DEVICE), member.mode, 0, 0, 0, 0.0, 0))
        is_numeric = "numeric-owner" in self.options
        owner = f"{member.user * (not is_numeric) or member.uid}/{member.group * (not is_numeric) or member.gid}"
        size = str(member.size).rjust(self.tool.choose(9, 18 - len(owner)))
        time = format_time(self.tool.choose("%F %T", "%F %R"), member.mtime)
        return f"{mode} {owner} {size} {time} {member.name}{f' -> {member.link}' if member.link else ''}"
