"""Reads what the options of a docker command refer to."""

from collections.abc import Iterable

from core.linux.kernel.limits import STRING_MAX
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.errors import DockerError


async def read_input(client: Client, path: str) -> bytes:
    """Return a file of the workstation, or standard input for `-`. Raises DockerError."""
    if path != "-":
        try:
            return await client.process.read_file(path)
        except OSError as error:
            raise DockerError(f"open {path}: {str(error.strerror).lower()}") from None
    data = b""
    while piece := await client.process.read():
        if len(data := data + piece) > STRING_MAX:
            raise DockerError(f"cluster-viz: the input can have {STRING_MAX >> 20} MiB")
    return data


def variables_in(client: Client, words: Iterable[str]) -> dict[str, str]:
    """Return the values of `NAME=VALUE` words. A name alone takes its value from the shell."""
    env, pairs = client.process.env, (word.partition("=") for word in words)
    return {name: value if equals else env[name] for name, equals, value in pairs if equals or name in env}
