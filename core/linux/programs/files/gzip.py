"""gzip, gunzip and zcat: compress and unpack files."""

import struct
import zlib
from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.kernel.limits import PIPE_CAPACITY, STRING_MAX
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import Tool, program

MAGIC = "\x1f\x8b"
HEADER = f"{MAGIC}\x08\0\0\0\0\0\0\x03"  # deflate, without a name or a time, made on Unix
RAW, WITH_HEADER = -zlib.MAX_WBITS, zlib.MAX_WBITS + 16
MEMBERS_MAX = 100  # gzip files that were joined into one
DEFAULT_LEVEL = 6
SUFFIXES = {".gz": "", ".tgz": ".tar"}
LONG_OPTIONS = {"stdout": "c", "decompress": "d", "force": "f", "keep": "k", "test": "t", "fast": "1", "best": "9"}


@program
def main(tool: Tool, system: System) -> None:
    """Replace each file with its compressed or unpacked form, or filter standard input."""
    options = parse(system, "cdfktn123456789", LONG_OPTIONS)
    tool.name = tool.choose(system.name, "gzip")
    options.given += {"gunzip": [("d", "")], "zcat": [("d", ""), ("c", "")]}.get(system.name, [])
    for path in tool.each(options.operands or ["-"]):
        if path != "-":
            _convert_file(tool, options, path)
        elif "f" not in options and system.isatty(0 if "d" in options else 1):
            tool.fail(f"compressed data not {'read from' if 'd' in options else 'written to'} a terminal")
        else:
            _convert(tool, options, "stdin", 0, 1)


@program
def tar_filter(tool: Tool, system: System) -> None:
    """Filter standard input for `tar -z`, which starts this program."""
    tool.name = tool.choose(system.name, "gzip")
    _convert(tool, Options([("d", "")] if system.state["unpack"] else []), "stdin", 0, 1)


def read_up_to(system: System, fd: int, size: int) -> str:
    """Return `size` bytes, or fewer at the end of the file."""
    data = system.read(fd, size)
    if len(data) in (0, size):
        return data
    for state in system.loop(data=data):
        if len(state["data"]) == size or not (data := system.read(fd, size - len(state["data"]))):
            break
        state["data"] += data
    return str(state["data"])


def _convert_file(tool: Tool, options: Options, path: str) -> None:
    system, target = tool.system, f"{path}.gz"
    try:
        stat = system.stat(path)
        if stat.kind == DIRECTORY:
            tool.complain(f"{path}: Is a directory", f"{path} is a directory -- ignored", tool.choose(1, 2))
            return
        reader = system.open(path)
    except SystemCallError as error:
        is_plain = "d" in options and not path.endswith(tuple(SUFFIXES))
        tool.complain(f"{path}: {error}", f"{path}{'.gz' * is_plain}: {error}")
        return
    if "d" in options:
        target = next((path.removesuffix(old) + new for old, new in SUFFIXES.items() if path.endswith(old)), "")
    if "c" in options or "t" in options:
        _convert(tool, options, path, reader, 1)
    elif not target:
        tool.complain(f"{path}: unknown suffix - ignored", f"{path}: unknown suffix -- ignored", tool.choose(1, 2))
    elif system.kind_of(target) and "f" not in options:
        gnu = f"{target} already exists;\tnot overwritten"
        tool.complain(f"can't open '{target}': File exists", gnu, tool.choose(1, 2))
    else:
        try:
            writer = system.open(target, "w", stat.mode & 0o777)
            is_done = _convert(tool, options, path, reader, writer)
            system.close(writer)
            with suppress(SystemCallError):
                system.utime(target, stat.mtime)
            if not (is_done and "k" in options):
                system.unlink(path if is_done else target)
        except SystemCallError as error:
            tool.complain(f"can't open '{target}': {error}", f"{target}: {error}")
    system.close(reader)


def _convert(tool: Tool, options: Options, name: str, reader: int, writer: int) -> bool:
    """Return whether all of the input was converted."""
    system = tool.system
    try:
        if "d" not in options and "t" not in options:
            level = next((int(each) for each, _ in reversed(options.given) if each.isdecimal()), DEFAULT_LEVEL)
            _compress(system, reader, writer, level)
            return True
        packed = system.read_all(reader)
        data, problem = system.once(lambda: _unpack(system, packed), "unpack")
        if problem == "size":
            system.not_simulated(f"unpacking more than {STRING_MAX >> 20} MiB with gzip")
        system.write("" if "t" in options else data, writer)
    except SystemCallError as error:
        tool.complain(f"write error: {error}", f"{name}: {error}")
        return False
    if problem:
        busybox, gnu = {
            "magic": ("invalid magic", "not in gzip format"),
            "end": ("unexpected end of file", "unexpected end of file"),
            "data": ("corrupted data", "invalid compressed data--format violated"),
        }[problem]
        system.print(tool.choose(f"{system.name}: {busybox}", f"\ngzip: {name}: {gnu}"), 2)
        tool.kept["status"] = 1
    return not problem


def _compress(system: System, reader: int, writer: int, level: int) -> None:
    """Each piece is compressed on its own, because the state of a compressor cannot be stored."""
    system.write(HEADER, writer)
    for state in system.loop(checksum=0, size=0):
        data = to_bytes(read_up_to(system, reader, PIPE_CAPACITY))
        system.work(len(data) // 512)
        is_last, packer = len(data) < PIPE_CAPACITY, zlib.compressobj(level, wbits=RAW)
        packed = packer.compress(data) + packer.flush(zlib.Z_FINISH if is_last else zlib.Z_FULL_FLUSH)
        state.update(checksum=zlib.crc32(data, state["checksum"]), size=(state["size"] + len(data)) % (1 << 32))
        system.write(from_bytes(packed + struct.pack("<II", state["checksum"], state["size"]) * is_last), writer)
        if is_last:
            return


def _unpack(system: System, packed: str) -> list[str]:
    """Return the data, and the name of a problem or nothing."""
    rest, data = to_bytes(packed), b""
    if not packed.startswith(MAGIC):
        return ["", "magic"]
    for _ in range(MEMBERS_MAX):
        unpacker = zlib.decompressobj(WITH_HEADER)
        try:
            data += unpacker.decompress(rest, STRING_MAX + 1 - len(data))
        except zlib.error:
            return ["", "data"]
        system.work((len(data) + len(rest)) // 2048)
        if len(data) > STRING_MAX:
            break
        if not (rest := unpacker.unused_data).startswith(to_bytes(MAGIC)):
            return [from_bytes(data), "" if unpacker.eof else "end"]
    return ["", "size"]
