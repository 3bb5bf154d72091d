"""dd, truncate and fallocate: copy blocks and set the size of files.

The kernel does not store the zeros at the end of a file, so filling a disk from /dev/zero costs the host nothing.
"""

from contextlib import suppress
from dataclasses import dataclass

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import BLOCK
from core.linux.kernel.limits import PIPE_CAPACITY
from core.linux.kernel.state import DEVICE, FILE
from core.linux.programs.files.filesystems import mount_of
from core.linux.programs.options import parse
from core.linux.programs.sizes import SIZE_MAX, human_size, parse_size
from core.linux.programs.tool import Tool, program

SPEED = 500_000_000  # bytes that a disk takes in a second
RANDOM_MAX = 1 << 20  # bytes of a file that can be random
SIZES = ("bs", "ibs", "obs", "count", "skip", "seek")
FLAGS = {
    "conv": {"notrunc", "fsync", "fdatasync", "noerror"},
    "iflag": {"fullblock", "direct"},
    "oflag": {"append", "direct", "sync", "dsync"},
    "status": {"none", "noxfer", "progress"},
}
"""Every write is stored at once and every read is complete, so most of these ask for what always happens."""


@dataclass(slots=True)
class Transfer:
    """One run of dd. `copied` in `kept` counts the bytes so far."""

    tool: Tool
    reader: int
    writer: int
    size: int
    block: int = 512

    def run(self) -> None:
        """Copy `size` bytes, or up to the end of the input. Raises SystemCallError if a write fails."""
        system = self.tool.system
        source, sink = system.describe(self.reader), system.describe(self.writer)
        device = source.path if source is not None and source.kind == DEVICE else ""
        is_endless = device in ("zero", "random", "urandom")
        if is_endless and (buffer_mib := min(self.block, self.size) >> 20) > 1:
            system.use(memory_mib=buffer_mib)
            system.sleep(0.001)  # the kernel checks the limit between steps
        if is_endless and sink is not None and (sink.kind, sink.path) == (DEVICE, "null"):
            system.use(cpu_millis=1000)
            self._take_time(self.size)
            self.tool.kept["copied"] = self.size
        elif is_endless and sink is not None and sink.kind == FILE and sink.path and self.size > RANDOM_MAX:
            if device != "zero":
                notice = f"dd writes {PIPE_CAPACITY >> 10} KiB of random data, and zeros for the rest"
                system.once(lambda: system.write_notice(notice))
                self._stream(PIPE_CAPACITY)
            self._fill(sink.path)
        else:
            self._stream(self.size)

    def _stream(self, size: int) -> None:
        tool, system = self.tool, self.tool.system
        for _ in tool.loop():
            try:
                data = system.read(self.reader, min(size - tool.kept["copied"], PIPE_CAPACITY))
            except SystemCallError as error:
                tool.complain(f"read error: {error}", f"error reading input: {error}")
                return
            if not data:
                return
            system.write(data, self.writer)
            tool.kept["copied"] += len(data)

    def _fill(self, path: str) -> None:
        """Write zeros for a second at a time, so that the kubelet can watch the file grow."""
        tool, system = self.tool, self.tool.system
        for _ in tool.loop():
            if not (wanted := min(self.size - tool.kept["copied"], SPEED)):
                return
            step = min(wanted, max(_room(system, path), 1))
            self._take_time(step)
            system.write_zeros(self.writer, step)
            tool.kept["copied"] += step

    def _take_time(self, size: int) -> None:
        if size < SPEED:
            self.tool.system.delay(size / SPEED)
        else:
            self.tool.system.sleep(None if size == SIZE_MAX else size / SPEED)


@program
def dd(tool: Tool, system: System) -> None:
    """Copy blocks."""
    given, sizes, flags = _operands(tool)
    block_in, block_out = (sizes.get("bs", sizes.get(name, 512)) for name in ("ibs", "obs"))
    reader, writer, offset = 0, 1, min(sizes.get("seek", 0) * block_out, SIZE_MAX)
    try:
        if path := given.get("if"):
            reader = system.open(path)
        if path := given.get("of"):
            mode = "a" if "append" in flags else "+" if offset or "notrunc" in flags else "w"
            writer = system.open(path, mode)
            if mode != "w" and "notrunc" not in flags and system.kind_of(path) == FILE:
                system.truncate(path, offset)
    except SystemCallError as error:
        tool.fail(f"can't open '{path}': {error}", f"failed to open '{path}': {error}")
    if offset:
        system.seek(writer, offset)
    _skip(system, reader, min(sizes.get("skip", 0) * block_in, SIZE_MAX))
    tool.kept["copied"], is_cut = 0, False
    try:
        Transfer(tool, reader, writer, min(sizes.get("count", SIZE_MAX) * block_in, SIZE_MAX), block_in).run()
    except SystemCallError as error:
        tool.complain(f"error writing '{given.get('of', 'standard output')}': {error}")
        is_cut = True
    size = tool.kept["copied"]
    read = f"{size // block_in + 1}+0" if is_cut else _records(size, block_in)
    report = f"{read} records in\n{_records(size, block_out)} records out\n"
    system.write("" if "none" in flags else report + _summary(tool, size) * ("noxfer" not in flags), 2)


@program
def truncate(tool: Tool, system: System) -> None:
    """Set the size of files, or change it with `+` or `-`."""
    options = parse(system, "cs:", {"no-create": "c", "size": "s:"})
    if "s" not in options or not options.operands:
        missing = "missing file operand" if "s" in options else "you must specify either '--size' or '--reference'"
        tool.usage("[-c] -s SIZE FILE...", missing)
    text = options.get("s")
    sign = text[:1] if text[:1] in ("+", "-") and not tool.is_busybox else ""
    if (size := parse_size(text[len(sign) :])) is None:
        tool.fail(f"invalid number '{text}'", f"Invalid number: '{text}'")
    for path in tool.each(options.operands):
        if "c" in options and not system.kind_of(path):
            continue
        try:
            system.close(system.open(path, "a"))
        except SystemCallError as error:
            tool.complain(f"{path}: open: {error}", f"cannot open '{path}' for writing: {error}")
            continue
        wanted = max(system.stat(path).size + int(f"{sign}{size}"), 0) if sign else size
        try:
            system.truncate(path, wanted)
        except SystemCallError as error:
            tool.complain(f"{path}: truncate: {error}", f"failed to truncate '{path}' at {wanted} bytes: {error}")


@program
def fallocate(tool: Tool, system: System) -> None:
    """Reserve space for a file."""
    options = parse(system, "l:o:", {"length": "l:", "offset": "o:"})
    if "l" not in options or len(options.operands) != 1:
        tool.usage(
            "[-o OFS] -l LEN FILE", "no length argument specified" if options.operands else "no filename specified"
        )
    path, length, offset = options.operands[0], parse_size(options.get("l")), parse_size(options.get("o", "0"))
    if not length or offset is None:
        tool.fail(f"invalid number '{options.get('l')}'", "invalid length value specified")
    try:
        system.close(system.open(path, "a"))
    except SystemCallError as error:
        tool.fail(f"can't open '{path}': {error}", f"cannot open {path}: {error}")
    try:
        system.truncate(path, max(system.stat(path).size, offset + length))
    except SystemCallError as error:
        if error.errno == Errno.ENOSPC:  # as on ext4, the file keeps the space that there was
            with suppress(SystemCallError):
                system.truncate(path, system.stat(path).size + _room(system, path))
        tool.fail(f"fallocate '{path}': {error}", f"fallocate failed: {error}")


def _operands(tool: Tool) -> tuple[dict[str, str], dict[str, int], set[str]]:
    given, sizes, flags = {}, {}, set()
    for word in tool.system.argv[1:]:
        name, equals, value = word.partition("=")
        if not equals or name not in ("if", "of", *SIZES, *FLAGS):
            tool.usage("[if=FILE] [of=FILE] [bs=N] [count=N] [skip=N] [seek=N]", f"unrecognized operand '{word}'")
        given[name] = value
        if name in SIZES:
            if (size := parse_size(value)) is None or (not size and name.endswith("bs")):
                tool.fail(f"invalid number '{value}'", f"invalid number: '{value}'")
            sizes[name] = size
        elif name in FLAGS:
            if not (listed := set(value.split(","))) <= FLAGS[name]:
                tool.system.not_simulated(f"the option {word} of dd")
            flags |= listed
    return given, sizes, flags


def _room(system: System, path: str) -> int:
    """Return by how many bytes a file can grow."""
    mount = mount_of(system, system.mounts(), path)
    return (mount.capacity - mount.used) // BLOCK * BLOCK + -system.stat(path).size % BLOCK


def _skip(system: System, fd: int, size: int) -> None:
    if not size:
        return
    if (source := system.describe(fd)) is not None and source.kind in (FILE, DEVICE):
        system.seek(fd, size)
        return
    for state in system.loop(left=size):
        if not state["left"] or not (data := system.read(fd, state["left"])):
            return
        state["left"] -= len(data)


def _records(size: int, block: int) -> str:
    return f"{size // block}+{int(size % block > 0)}"


def _summary(tool: Tool, size: int) -> str:
    seconds = max(size / SPEED, 0.00005)
    if tool.is_busybox:
        amount, speed = (human_size(each, is_busybox=True) for each in (size, round(size / seconds)))
        return f"{size} bytes ({amount}B) copied, {seconds:f} seconds, {speed}B/s\n"
    decimal, binary = _scaled(size, 1000, "B kB MB GB TB"), _scaled(size, 1024, "B KiB MiB GiB TiB")
    both = f" ({decimal}, {binary})" if size >= 1024 else f" ({decimal})" if size >= 1000 else ""
    speed = _scaled(size / seconds, 1000, "B kB MB")
    return f"{size} byte{'s' * (size != 1)}{both} copied, {seconds:g} s, {speed}/s\n"


def _scaled(size: float, step: int, names: str) -> str:
    units = names.split(" ")
    power = max((each for each in range(len(units)) if size >= step**each), default=0)
    number = size / step**power
    return f"{number:.{int(number < 10)}f} {units[power]}"
