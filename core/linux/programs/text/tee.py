"""tee: copies standard input to files and to standard output."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.omitted_files import explain_missing_file
from core.linux.programs.options import parse


def main(system: System) -> int:
    """Go on with the other files if one cannot be opened."""
    options = parse(system, "a", {"append": "a"})
    fds = [1]
    for path in options.operands:
        try:
            fds.append(system.open(path, "a" if "a" in options else "w"))
        except SystemCallError as error:
            system.error(f"{path}: {error}")
            explain_missing_file(system)
    for data in system.chunks():
        for fd in fds:
            system.write(data, fd)
    return int(len(fds) <= len(options.operands))
