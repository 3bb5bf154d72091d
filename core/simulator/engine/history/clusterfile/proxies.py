"""Checks what the built-in proxy reads of an imported container. It runs outside any process."""

from core.linux.kernel.sockets import BUILTIN_HANDLER
from core.linux.kernel.state import Connection, Process, TaskState
from core.linux.programs.addons.ingress_nginx import ACTING


def is_valid_proxy(state: TaskState) -> bool:
    """Return whether an ingress controller has all its flags, and connections to one are well-formed."""
    pids = {each.pid for each in state.listeners if each.handler.startswith(BUILTIN_HANDLER)}
    controllers = (each for each in state.processes if each.pid in pids)
    connections = (each.connection for each in state.open_files.values() if each.connection)
    return all(map(_has_flags, controllers)) and all(map(_is_valid_connection, connections))


def _has_flags(process: Process) -> bool:
    if "flags" not in process.state:  # the stand-in of an image that has a controller's alias
        return True
    flags = process.state.get("flags")
    return isinstance(flags, dict) and all(type(flags.get(name)) is type(each) for name, each in ACTING.items())


def _is_valid_connection(connection: Connection) -> bool:
    if connection.suspended is not None and len(connection.suspended) != 2:
        return False
    return connection.accepted_by is None or [type(each) for each in connection.accepted_by] == [str, int, bool, str]
