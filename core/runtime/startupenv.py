"""The checks that a database image's entry point script makes of its environment variables. Pure.

The rules are data in `catalogue.toml`: `needs_env`, `file_env`, `env_aliases` and `env_errors`.
"""

import re

from core.runtime.images import Image
from core.runtime.shell.files import Files
from core.runtime.shell.flavours import NO_SUCH
from core.runtime.shell.tree import FileError
from core.runtime.world import NotUnderstood, World

UNKNOWN_CONTENT = "unknown"
UNREADABLE = "/usr/local/bin/docker-entrypoint.sh: {path}: {why}"


def startup_error(image: Image, world: World) -> str:
    """The message with which the entry point exits in this environment; empty if the server starts."""
    env = dict(world.env)
    for name in image.file_env:
        path = env.get(f"{name}_FILE")
        if not path:
            continue
        if env.get(name):
            return image.file_env_conflict.format(name=name)
        try:
            env[name] = _read(world, path)
        except FileError as error:
            return UNREADABLE.format(path=path, why=error)
    for name, alias in image.env_aliases:
        env[name] = env.get(name) or env.get(alias, "")
    if image.needs_env and not any(env.get(name) for name in image.needs_env):
        return image.needs_env_message
    for rule in image.env_errors:
        if all(re.fullmatch(pattern, env.get(name, ""), re.DOTALL) for name, pattern in rule.when):
            return rule.message
    return ""


def _read(world: World, path: str) -> str:
    """The text of a file in a volume: the image itself has no such file. Raises FileError."""
    files = Files(world)
    # /var/run is a link to /run in these images.
    linked = path.removeprefix("/var") if path.startswith("/var/run/") else re.sub("^/run/", "/var/run/", path)
    mounted = next((each for each in (path, linked) if files.mount_of(each, or_itself=True)), None)
    if mounted is None:
        raise FileError(NO_SUCH)
    try:
        return files.read(mounted).rstrip("\n")
    except NotUnderstood:
        return UNKNOWN_CONTENT
