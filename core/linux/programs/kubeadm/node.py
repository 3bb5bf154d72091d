"""The node as kubeadm sees it: its files, its name and address, its units, and the terminal."""

import posixpath
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager

from core.lib.kube.go import tabwriter
from core.lib.kubeadm import packages, paths
from core.lib.kubeadm.config import Machine
from core.lib.kubeadm.versions import Version
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY

CERTIFICATE_UNITS = 25  # of work to issue or to parse one certificate
PATIENCE = 30  # seconds after which a wait says what it is waiting for


class KubeadmError(Exception):
    """kubeadm prints the message after `error:`, and exits with 1."""


@contextmanager
def phase(name: str) -> Iterator[None]:
    """Name the phase in the errors of a block."""
    try:
        yield
    except KubeadmError as error:
        raise KubeadmError(f"error execution phase {name}: {error}") from None


def retry[T](system: System, attempt: Callable[[], T], timeout: float) -> T:
    """Call `attempt` until it raises no KubeadmError, and return its result. After `timeout`, raise its last error.

    kubeadm waits in silence. Here, a long wait prints the reason once.
    """
    start = system.time()
    for state in system.loop(has_explained=False):
        try:
            return attempt()
        except KubeadmError as error:
            waited = system.time() - start
            if waited >= timeout:
                raise
            if waited >= PATIENCE and not state["has_explained"]:
                notice(system, f"kubeadm keeps trying for up to {timeout / 60:g} minutes: {error}")
                state["has_explained"] = True
        system.sleep(1 if waited < PATIENCE else 5)
    raise AssertionError


def read(system: System, path: str) -> str | None:
    """Return the text of a file, or None if there is none."""
    try:
        return to_text(system.read_file(from_text(path)))
    except SystemCallError as error:
        if error.errno in (Errno.ENOENT, Errno.ENOTDIR):
            return None
        raise KubeadmError(f"open {path}: {str(error).lower()}") from None


def write(system: System, files: Mapping[str, str]) -> None:
    """Create or replace files, and their directories. Only root can read new keys, kubeconfigs and manifests."""
    for path, text in files.items():
        is_private = (path.startswith(paths.KUBERNETES) and not path.endswith(".crt")) or path == paths.KUBELET_CLIENT
        try:
            _make_directory(system, posixpath.dirname(path))
            system.write_file(path, from_text(text), permissions=0o600 if is_private else 0o644)
        except SystemCallError as error:
            raise KubeadmError(f"open {path}: {str(error).lower()}") from None


def names(system: System, directory: str) -> Sequence[str]:
    """Return the names in a directory. A missing directory has none."""
    return system.listdir(directory) if system.kind_of(directory) == DIRECTORY else ()


def remove(system: System, targets: Sequence[str]) -> None:
    """Delete files and directories, if they exist."""
    system.run(["/usr/bin/rm", "-rf", "--", *targets])


def machine(system: System) -> Machine:
    """Return the node's name and address."""
    return Machine(system.task.pod.node, system.address)


def version_of(system: System, package: str) -> Version:
    """Return the installed version of kubeadm, the kubelet or kubectl."""
    return packages.version_of(package, read(system, paths.DPKG_STATUS))


def is_root(system: System) -> bool:
    """Return whether the process runs as root."""
    return system.identity()[0] == 0


def capture(system: System, *argv: str) -> tuple[int, str]:
    """Run a command, and return its exit status and all its output."""
    reader, writer = system.pipe()
    try:
        pid = system.spawn(argv, fds={1: writer, 2: writer})
    except SystemCallError as error:
        raise KubeadmError(f'exec: "{argv[0]}": {str(error).lower()}') from None
    system.close(writer)
    output = system.read_all(reader)
    system.close(reader)
    ended = system.wait(pid)
    assert ended is not None
    return ended[1], to_text(output).strip()


def systemctl(system: System, *arguments: str) -> bool:
    """Run `systemctl`, and return whether it succeeded."""
    return capture(system, "/usr/bin/systemctl", *arguments)[0] == 0


def say(system: System, *lines: str, fd: int = 1) -> None:
    """Print lines of text."""
    system.write(from_text("".join(f"{line}\n" for line in lines)), fd)


def notice(system: System, message: str) -> None:
    """Print a message of the simulator."""
    system.once(lambda: system.write_notice(message), "notice")


def confirm(system: System, question: str) -> bool:
    """Ask, and return whether the answer is yes."""
    system.write(question)
    return system.read_line().strip().lower() in ("y", "yes")


def table(rows: Sequence[Sequence[str]]) -> list[str]:
    """Return the lines of a table whose columns are three spaces apart."""
    return tabwriter.table(rows, padding=3).splitlines()


def _make_directory(system: System, path: str) -> None:
    if not system.kind_of(path):
        _make_directory(system, posixpath.dirname(path))
        system.mkdir(path, 0o755)
