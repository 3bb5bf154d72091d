"""stat: prints the attributes of files."""

import re
from collections.abc import Callable

from core.linux.kernel.calls import System
from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import BLOCK, DEVICE, DIRECTORY, FILE, SYMLINK
from core.linux.programs.accounts import Accounts, read_accounts
from core.linux.programs.files.details import device_numbers, inode_number, link_count
from core.linux.programs.files.modes import mode_text
from core.linux.programs.options import parse
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool, program

DIRECTIVE = re.compile(r"%([-0]?)([0-9]{0,2})([AaCcTt]@|.)", re.DOTALL)
ESCAPES = {"n": "\n", "t": "\t", "0": "\0", "\\": "\\"}
KINDS = {
    FILE: ("regular file", 0o100000),
    DIRECTORY: ("directory", 0o040000),
    SYMLINK: ("symbolic link", 0o120000),
    DEVICE: ("character special file", 0o020000),
}
DEVICE_MINOR = 58  # of the file system; its major number is 0, as for overlayfs
REPORT = (
    "  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\n"
    "Device: {}\tInode: %-11i Links: %h\n"
    "Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\n"
    "Access: %x\nModify: %y\nChange: %z\n"
)


@program
def main(tool: Tool, system: System) -> None:
    """Print a report, or the fields that a format names. A file's three times are all its modification time."""
    options = parse(system, "Lc:", {"dereference": "L", "format": "c:", "printf": "printf:"})
    if not options.operands:
        tool.usage("[-ltf] [-c FMT] FILE...")
    accounts = read_accounts(system)
    for path in tool.each(options.operands):
        try:
            stat = system.stat(path, follow="L" in options)
        except SystemCallError as error:
            tool.complain(f"can't stat '{path}': {error}", f"cannot statx '{path}': {error}")
            continue
        fields, head = fields_of(tool, accounts, path, stat), ""
        if options.given and ("c" in options or "printf" in options):
            pattern = f"{options.get('c')}\n" if "c" in options else unescape(options.get("printf"))
        else:
            head = f"  File: {tool.choose(fields['N'], fields['N'].replace(chr(39), ''))}\n"
            pattern = REPORT.format(tool.choose("%Dh/%dd", "0,%d")) + tool.choose("", " Birth: %w\n")
        system.write(head + expand(system, pattern, fields.get))


def fields_of(tool: Tool, accounts: Accounts, path: str, stat: Stat) -> dict[str, str]:
    """Return the value of each letter of a format."""
    system, (kind, type_bits) = tool.system, KINDS[stat.kind]
    user, group = accounts.user(stat.uid), accounts.group(stat.gid)
    major, minor = device_numbers(path) if stat.kind == DEVICE else (0, 0)
    quoted = f"'{path}' -> '{system.readlink(path)}'" if stat.kind == SYMLINK else tool.choose(path, f"'{path}'")
    values = {
        "a": f"{stat.mode:o}",
        "A": mode_text(stat),
        "b": stat.disk_bytes // 512,
        "B": 512,
        "d": DEVICE_MINOR,
        "D": f"{DEVICE_MINOR:x}",
        "f": f"{type_bits | stat.mode:x}",
        "F": "regular empty file" if stat.kind == FILE and not stat.size else kind,
        "g": stat.gid,
        "G": group.name if group else "UNKNOWN",
        "h": link_count(system, path, stat),
        "i": inode_number(system, path, stat),
        "n": path,
        "N": quoted,
        "o": BLOCK,
        "s": stat.size,
        "t": f"{major:x}",
        "T": f"{minor:x}",
        "u": stat.uid,
        "U": user.name if user else "UNKNOWN",
        "w": "-",
        "W": 0,
    }
    times = dict.fromkeys("xyz", format_time("%F %T.%N %z", stat.mtime)) | dict.fromkeys("XYZ", str(int(stat.mtime)))
    return {letter: str(value) for letter, value in values.items()} | times


def expand(system: System, pattern: str, value_of: Callable[[str], str | None]) -> str:
    """Return a format with its directives, such as `%-10s`, replaced."""

    def replace(found: re.Match[str]) -> str:
        flag, width, name = found[1], int(found[2] or 0), found[3]
        if (text := "%" if name == "%" else value_of(name)) is None:
            system.not_simulated(f"the directive %{name} of {system.name}")
        system.work(1 + len(text) // 16 if len(pattern) > len(REPORT) * 2 else 0)
        return text.ljust(width) if flag == "-" else text.rjust(width, flag or " ")

    return DIRECTIVE.sub(replace, pattern)


def unescape(pattern: str) -> str:
    """Return a format with its backslash escapes replaced."""
    return re.sub(r"\\(.)", lambda found: ESCAPES.get(found[1], found[0]), pattern)
