"""git in a container, which clones the repositories of the course kit over the simulated network.

In an unknown image, every other command runs as a stand-in, like the image's other programs.
"""

import getopt
import posixpath
from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.programs.assumptions import is_unknown_image, report
from core.linux.programs.clients.connecting import connect_any, look_up
from core.linux.programs.clients.urls import PORTS, Url
from core.linux.programs.node.forwarding import make_directories
from core.linux.programs.servers import OWN_BINARY, OWN_TOOL
from core.linux.programs.servers.entrypoints import refuse

FATAL, USAGE = 128, 129
LONG = ["branch=", "depth=", "no-tags", "progress", "quiet", "recurse-submodules", "recursive", "single-branch"]
NO_HISTORY = "cluster-viz: the files come from the course kit, without the repository's history"


def main(system: System) -> None:
    """Run `git clone`."""
    if list(system.argv[1:2]) != ["clone"]:
        _unsupported(system, " ".join(["git", *system.argv[1:2]]))
    try:
        pairs, operands = getopt.gnu_getopt(list(system.argv[2:]), "b:q", LONG)
    except getopt.GetoptError as error:
        _unsupported(system, f"the option {error.opt} of git clone")
    if len(operands) not in (1, 2):
        refuse(system, "usage: git clone [<options>] [--] <repo> [<dir>]", USAGE)
    options, remote = dict(pairs), operands[0]
    ref = options.get("-b") or options.get("--branch", "")
    try:
        is_in_kit = system.host_call("kit/files", remote=remote, ref=ref, start=0, count=0) is not None
    except HostCallError:
        _unsupported(system, "git clone outside the cluster")
    if not is_in_kit or not remote.startswith(("http://", "https://")):
        _unsupported(system, "cloning anything but an HTTP remote and branch of the course kit")
    target = operands[1] if operands[1:] else posixpath.basename(remote.rstrip("/")).removesuffix(".git")
    try:
        _require_empty(system, target)
        if options.keys().isdisjoint(("-q", "--quiet")):
            system.print(f"Cloning into '{target}'...\n{NO_HISTORY}", 2)
        _connect(system, remote)
        _copy(system, remote, ref, target)
    except SystemCallError as error:
        refuse(system, f"fatal: could not create work tree dir '{target}': {error}", FATAL)


def _unsupported(system: System, what: str) -> NoReturn:
    if not is_unknown_image(system.spec):
        system.not_simulated(what)
    if "clone" in system.argv:
        report(system, f"{what} is not simulated, so no files are written")
    system.exec(system.argv, program=OWN_TOOL if system.spec.application.get("is_base") else OWN_BINARY)


def _require_empty(system: System, target: str) -> None:
    kind = system.kind_of(target)
    if not target or (kind and (kind != DIRECTORY or system.listdir(target))):
        refuse(system, f"fatal: destination path '{target}' already exists and is not an empty directory.", FATAL)


def _connect(system: System, remote: str) -> None:
    """End the process unless DNS and the NetworkPolicies let it reach the remote's host."""
    url, failure = Url.parse(remote), f"fatal: unable to access '{remote}'"
    addresses, _ = look_up(system, url.host)
    if not addresses:
        refuse(system, f"{failure}: Could not resolve host: {url.host}", FATAL)
    try:
        fd, _ = connect_any(system, addresses, PORTS[url.scheme], tls=url.server_name)
    except SystemCallError as error:
        refuse(system, f"{failure}: Failed to connect to {url.host} port {url.port}: {error}", FATAL)
    system.close(fd)


def _copy(system: System, remote: str, ref: str, target: str) -> None:
    for state in system.loop(copied=0):
        files = system.host_call("kit/files", remote=remote, ref=ref, start=state["copied"])
        if files is None:
            refuse(system, "fatal: the remote end hung up unexpectedly", FATAL)
        if not files:
            return
        for name, content, mode in files:
            path = posixpath.join(target, name)
            make_directories(system, posixpath.dirname(path))
            system.write_file(path, content, permissions=mode)
        state["copied"] += len(files)
