"""tail: prints the last lines or bytes of files, and follows them as they grow."""

from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import FILE
from core.linux.kernel.limits import PIPE_CAPACITY
from core.linux.programs.options import Options, fail
from core.linux.programs.text.head import LINE, LONG, heading, parse_counted
from core.linux.programs.text.inputs import Inputs, check_size, count_of, is_busybox

MISSING = -1  # the offset in a file that does not exist yet
POLL_SECONDS = 1
MIB_PER_SECOND, SECONDS_MAX = 500, 120  # of `tail /dev/zero`; no node has that much memory


def main(system: System) -> int:
    """With -f, new data appears at once instead of after the polling interval."""
    options = parse_counted(system, "n:c:qvfF", LONG | {"follow": "f", "retry": "F"})
    follows = ("f" in options or "F" in options) and bool(options.operands)
    inputs, offsets = (
        Inputs(system, options.operands),
        dict.fromkeys(options.operands if "F" in options else (), MISSING),
    )
    last = ""
    for path, fd in inputs:
        system.write(heading(options, path, is_first=not last))
        if path == "/dev/zero" and "c" not in options and not options.get("n").startswith(("+", "0")):
            _fill_memory(system)
        offsets[path], last = _print_end(system, options, fd), path
    if not follows:
        return int(inputs.failed)
    if not offsets:
        fail(system, "no files")
    for state in system.loop(offsets=offsets, last=last):
        changes = system.activity().changes
        printed = [_print_new(system, options, state, path) for path in offsets]
        if not any(printed) and system.activity().changes == changes:
            system.wait_for_file_change(POLL_SECONDS if _may_be_container_log(system, options) else None)
    return 0


def _fill_memory(system: System) -> None:
    """The line never ends, so tail buffers it until the kernel kills the container."""
    for state in system.loop(seconds=0):
        if state["seconds"] == SECONDS_MAX:
            fail(system, "out of memory")
        system.sleep(1)
        state["seconds"] += 1
        system.use(memory_mib=state["seconds"] * MIB_PER_SECOND)


def _may_be_container_log(system: System, options: Options) -> bool:
    """A node's container logs are generated when they are read, so no write announces a new line."""
    has_logs = any(mount.type == "logs" for mount in system.spec.mounts)
    return has_logs and any(path.endswith(".log") for path in options.operands)


def _print_end(system: System, options: Options, fd: int) -> int:
    """Return how many bytes were read."""
    in_bytes, text = "c" in options, options.get("c", options.get("n", "10"))
    count = count_of(system, text.lstrip("+-"))
    for state in system.loop(kept="", size=0, skip=max(count - 1, 0)):
        if not (part := system.read(fd) if in_bytes else system.read_lines(fd)):
            break
        data = "".join(part)
        state["size"] += len(data)
        if text.startswith("+"):
            system.write("".join(part[state["skip"] :]))
            state["skip"] = max(state["skip"] - len(part), 0)
        elif count:
            data = state["kept"] + data
            state["kept"] = data[-count:] if in_bytes else "".join(LINE.findall(data)[-count:])
            check_size(system, len(state["kept"]))
    system.write(state["kept"])
    return int(state["size"])


def _print_new(system: System, options: Options, state: dict[str, Any], path: str) -> bool:
    try:
        found = system.stat(path)
        if found.kind != FILE or found.size == state["offsets"][path]:
            return False
        fd = system.open(path)
    except SystemCallError:
        return False
    if state["offsets"][path] == MISSING:
        appeared = (
            f"{path} has appeared; following end of" if is_busybox(system) else f"'{path}' has appeared;  following"
        )
        system.error(f"{appeared} new file")
        state["offsets"][path], state["last"] = 0, state["last"] or path
    elif found.size < state["offsets"][path]:
        system.error(f"{path}: file truncated")
        state["offsets"][path] = 0
    system.seek(fd, state["offsets"][path])
    data = system.read(fd, PIPE_CAPACITY)
    system.close(fd)
    system.write((heading(options, path, is_first=False) if path != state["last"] else "") + data)
    state["offsets"][path] += len(data)
    state["last"] = path
    return bool(data)
