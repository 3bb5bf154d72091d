"""`agnhost mounttest`: reports on files."""

import stat
from collections.abc import Callable

from core.lib.kube.go.flags import Syntax
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY
from core.linux.programs.servers import golang

NEW_CONTENT, RETRY_PAUSE = "mount-tester new file\n", 2
MAGIC_NUMBERS = {"overlay": 0x794C7630, "proc": 0x9FA0}
EXT4 = 0xEF53


def main(system: System) -> int:
    """Run the steps in their fixed order, whatever the order of the flags."""
    defaults = dict.fromkeys(STEPS, "") | {
        "file_content_in_loop": "",
        "retry_time": 180,
        "break_on_expected_content": True,
    }
    flags, status = golang.parse_flags(system, defaults, system.argv[2:], syntax=Syntax.PFLAG), 0
    system.umask(0)
    for name, (step, failure) in STEPS.items():
        try:
            if path := flags[name]:
                system.print(step(system, path, name))
        except SystemCallError as error:
            system.print(f"{failure.format(path)}: {str(error).lower()}")
            status = 1
    return _read_repeatedly(system, flags) or status if flags["file_content_in_loop"] else status


def _read_repeatedly(system: System, flags: golang.Flags) -> int:
    path = flags["file_content_in_loop"]
    for state in system.loop(waited=0, status=0):
        if state["waited"] >= flags["retry_time"]:
            break
        try:
            content, state["status"] = system.read_file(path), 0
        except SystemCallError as error:
            system.print(f"Error reading file {path}: open {path}: {str(error).lower()}, retrying")
            state["status"] = 1
        else:
            system.print(f'content of file "{path}": {content}')
            if flags["break_on_expected_content"]:
                if content == NEW_CONTENT:
                    break
                system.print(f"Unexpected content. Expected: {NEW_CONTENT}. Retrying")
        system.sleep(RETRY_PAUSE)
        state["waited"] += RETRY_PAUSE
    return int(state["status"])


def _type(system: System, path: str, name: str) -> str:
    system.stat(path)
    real = f"{system.realpath(path)}/"
    kind = max(
        (each for each in system.mounts() if real.startswith(f"{each.path.rstrip('/')}/")), key=lambda m: m.path
    ).type
    return f'mount type of "{path}": {kind if kind == "tmpfs" else MAGIC_NUMBERS.get(kind, EXT4)}'


def _create(system: System, path: str, name: str) -> str:
    system.write_file(path, NEW_CONTENT, permissions=int(name[-4:], 8))
    return _content(system, path, name)


def _content(system: System, path: str, name: str) -> str:
    return f'content of file "{path}": {system.read_file(path)}'


def _mode(system: System, path: str, name: str) -> str:
    """Go writes the special bits as letters before the permissions."""
    found = system.stat(path)
    permissions = stat.filemode(found.mode & 0o777)[1:]
    if name == "file_perm":
        return f'perms of file "{path}": -{permissions}'
    special = "".join(letter for letter, bit in (("u", 0o4000), ("g", 0o2000), ("t", 0o1000)) if found.mode & bit)
    return f'mode of file "{path}": {"d" * (found.kind == DIRECTORY) + special or "-"}{permissions}'


def _owner(system: System, path: str, name: str) -> str:
    found = system.stat(path)
    return f'owner UID of "{path}": {found.uid}\nowner GID of "{path}": {found.gid}'


STEPS: dict[str, tuple[Callable[[System, str, str], str], str]] = {
    "fs_type": (_type, 'error from statfs("{0}")'),
    **{
        f"new_file_{mode}": (_create, 'error writing new file "{0}": open {0}')
        for mode in ("0644", "0666", "0660", "0777")
    },
    **dict.fromkeys(("file_mode", "file_perm"), (_mode, 'error from Stat("{0}"): stat {0}')),
    "file_owner": (_owner, 'error from stat("{0}")'),
    "file_content": (_content, 'error reading file content for "{0}": open {0}'),
}
"""By flag, the step and how its error starts."""
