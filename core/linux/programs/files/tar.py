"""tar: creates archives as a stream. `untar.py` lists and extracts them."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DEVICE, DIRECTORY, FILE, SYMLINK
from core.linux.kernel.limits import PIPE_CAPACITY
from core.linux.programs.accounts import Accounts, read_accounts
from core.linux.programs.files import tar_format
from core.linux.programs.files.gzip import MAGIC
from core.linux.programs.files.tar_format import CHARACTER_DEVICE, FOLDER, REGULAR, SYMBOLIC_LINK, Member
from core.linux.programs.files.untar import Archive, Extractor
from core.linux.programs.files.walk import ANY_DEPTH, NEVER, Entry, walk
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {
    "create": "c",
    "extract": "x",
    "list": "t",
    "file": "f:",
    "directory": "C:",
    "gzip": "z",
    "verbose": "v",
    "touch": "m",
    "to-stdout": "O",
    "dereference": "h",
    "keep-old-files": "k",
    "no-same-owner": "o",
    "preserve-permissions": "p",
    "no-same-permissions": "no-same-permissions",
    "numeric-owner": "numeric-owner",
    "exclude": "exclude:",
    "strip-components": "strip:",
}
TYPES = {FILE: REGULAR, DIRECTORY: FOLDER, SYMLINK: SYMBOLIC_LINK, DEVICE: CHARACTER_DEVICE}
SYNOPSIS = "c|x|t [-zahmvokO] [-f TARFILE] [-C DIR] [-T FILE] [-X FILE] [LONGOPT]... [FILE]..."
GNU_BLOCKING = 10240  # bytes to which GNU's tar rounds an archive up


@program
def main(tool: Tool, system: System) -> None:
    """Create, list or extract an archive."""
    options = parse(system, "cxtvzmOhkopf:C:", LONG_OPTIONS, arguments=_with_dashes(list(system.argv[1:])))
    if sum(mode in options for mode in "cxt") != 1:
        tool.usage(SYNOPSIS, "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options", 2)
    is_creating = "c" in options
    if is_creating and not options.operands:
        if tool.is_busybox:
            tool.fail("empty archive")
        tool.usage("", "Cowardly refusing to create an empty archive", 2)
    if len(options.all("C")) > 1:
        system.not_simulated("tar with more than one -C")
    path, fd, own_path = options.get("f", "-"), int(is_creating), ""
    try:
        if path != "-":
            fd, own_path = system.open(path, "w" if is_creating else "r"), system.realpath(path)
        if "C" in options:
            system.chdir(path := options.get("C"))
    except SystemCallError as error:
        action = "open" if path == options.get("f") else "change directory to"
        gnu = f"{path}: Cannot open: {error}\ntar: Error is not recoverable: exiting now"
        tool.fail(f"can't {action} '{path}': {error}", gnu, tool.choose(1, 2))
    child = 0
    if "z" in options or (not is_creating and _is_compressed(system, fd, own_path)):
        reader, writer = system.pipe()
        ends = {0: reader, 1: fd} if is_creating else {0: fd, 1: writer}
        child = system.fork({"unpack": not is_creating}, ends, program="tar/gzip")
        system.close(reader if is_creating else writer)
        fd = writer if is_creating else reader
    archive = Archive(tool, options, fd)
    if is_creating:
        _create(archive, own_path)
    else:
        Extractor(archive).run()
    if child:
        _await_filter(archive, child)
    if tool.kept["status"] and (is_creating or not tool.is_busybox):
        gnu = "Exiting with failure status due to previous errors"
        tool.fail("error exit delayed from previous errors", gnu, tool.choose(1, 2))


def _with_dashes(words: list[str]) -> list[str]:
    """Rewrite the old form `cf ARCHIVE` as `-c -f ARCHIVE`."""
    if not words or words[0].startswith("-"):
        return words
    rest, rewritten = words[:0:-1], []
    for letter in words[0]:
        rewritten += [f"-{letter}", rest.pop()] if letter in "fC" and rest else [f"-{letter}"]
    return rewritten + rest[::-1]


def _is_compressed(system: System, fd: int, path: str) -> bool:
    if system.kind_of(path) != FILE:
        return False
    start = system.read(fd, len(MAGIC))
    system.seek(fd, 0)
    return start == MAGIC


def _await_filter(archive: Archive, child: int) -> None:
    system = archive.tool.system
    if "c" not in archive.options:
        for _ in system.chunks(archive.fd):
            pass
    system.close(archive.fd)
    if (ended := system.wait(child)) and ended[1]:
        archive.tool.kept["status"] = 1


def _create(archive: Archive, own_path: str) -> None:
    tool, system, options = archive.tool, archive.tool.system, archive.options
    accounts, tool.kept["written"] = read_accounts(system), 0
    for root in tool.each(options.operands):
        for entry in walk(tool, root, ANY_DEPTH if "h" in options else NEVER):
            path = entry.path
            if entry.error:
                action = "open" if entry.is_leaving else "stat"
                tool.complain(f"{path}: {entry.error}", f"{path}: Cannot {action}: {entry.error}")
            elif entry.is_leaving or archive.is_excluded(path):
                entry.descend = False
            elif entry.stat.kind == FILE and own_path and system.realpath(path) == own_path:
                reason = tool.choose("file is the archive; skipping", "archive cannot contain itself; not dumped")
                system.error(f"{path}: {reason}")
            elif name := archive.safe_name(path) or tool.choose("", "."):
                _add(archive, entry, _member(system, options, accounts, entry, name))
    end = 2 * tar_format.RECORD
    _write(archive, "\0" * (end + tool.choose(0, -(tool.kept["written"] + end) % GNU_BLOCKING)))


def _member(system: System, options: Options, accounts: Accounts, entry: Entry, name: str) -> Member:
    stat = entry.stat
    user, group = accounts.user(stat.uid), accounts.group(stat.gid)
    is_named = "numeric-owner" not in options
    owners = [each.name if each and is_named else "" for each in (user, group)]
    name = f"{name.rstrip('/')}/" if entry.is_entering else name
    size, link = stat.size * (stat.kind == FILE), system.readlink(entry.path) if stat.kind == SYMLINK else ""
    return Member(name, TYPES[stat.kind], stat.mode, stat.uid, stat.gid, size, int(stat.mtime), link, *owners)


def _add(archive: Archive, entry: Entry, member: Member) -> None:
    tool, system, path = archive.tool, archive.tool.system, entry.path
    try:
        reader = system.open(path) if member.type == REGULAR else None
    except SystemCallError as error:
        tool.complain(f"can't open '{path}': {error}", f"{path}: Cannot open: {error}")
        return
    if "v" in archive.options:
        shown = tool.choose(member.name, f"{path.rstrip('/')}/" if entry.is_entering else path)
        system.print(shown, 2 if archive.options.get("f", "-") == "-" else 1)
    _write(archive, tar_format.encode(member))
    if reader is None:
        return
    for state in tool.loop(left=member.size):
        size = min(state["left"], PIPE_CAPACITY)
        _write(archive, system.read(reader, size).ljust(size + tar_format.padding(size), "\0"))
        state["left"] -= size
        if not state["left"]:
            break
    system.close(reader)


def _write(archive: Archive, data: str) -> None:
    try:
        archive.tool.system.write(data, archive.fd)
    except SystemCallError as error:
        gnu = f"{archive.options.get('f', '-')}: Cannot write: {error}\ntar: Error is not recoverable: exiting now"
        archive.tool.fail(f"write error: {error}", gnu, archive.tool.choose(1, 2))
    archive.tool.kept["written"] += len(data)
