"""The files of an image, as read-only layers that all its containers share."""

from collections.abc import Sequence
from functools import lru_cache

from core.kubernetes.runtime.images import Image, is_stand_in
from core.kubernetes.runtime.layers import Description, base_layer, build, description_of, tool_path
from core.kubernetes.runtime.unknown_images import UNKNOWN_ENTRYPOINT, may_have_command
from core.linux.kernel.inodes import Layer
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.accounts import GROUP, PASSWD
from core.linux.programs.omitted_files import is_omitted
from core.linux.programs.registry import PROGRAMS
from core.linux.programs.servers import (
    ENTRYPOINT,
    INTERPRETERS,
    OWN_BINARY,
    OWN_TOOL,
    STAND_IN_ENTRYPOINT,
    WITH_OWN_FILES,
)

OWN_DIRECTORY = "/usr/local/bin"
NOT_SIMULATED = "not-simulated"  # any name that the registry lacks


@lru_cache(maxsize=256)
def layers_of(image: Image) -> tuple[Layer, ...]:
    """Return an image's layers, from the bottom up."""
    base, entry = base_layer(image.base, image.release), image.application
    tools = {tool_path(image.base, name): _tool(image, name) for name in entry.get("has", ())}
    added = map(description_of, entry.get("adds", ()))
    described = [{"executables": tools}, *added, entry, {"files": _accounts(image, base)}]
    names = {path.rpartition("/")[2] for path in (*base.tree, *build(described, base.tree))}
    tree = build([_default_command(image, names), *described], base.tree)
    return (base, Layer(image.name, tree)) if tree else (base,)


def file_of(image: Image, path: str) -> str:
    """Return the content of one of the image's files, or nothing if it has no such file."""
    return next((layer.tree[path].data for layer in reversed(layers_of(image)) if path in layer.tree), "")


def fallback_program(image: Image, command: str, complete: Sequence[str] = ()) -> str | None:
    """Return the program for a command that is not among the image's files, or None if the image lacks it.

    `complete` are the directories whose files are all known, such as the mount of a ConfigMap.
    """
    directory, _, name = command.rpartition("/")
    is_listed = any(command.startswith(f"{each}/") for each in complete)
    if image.known and " " in command:  # a program name that includes its arguments
        return None
    if image.known and not is_listed and directory.endswith("bin") and is_omitted(image.application, command):
        return OWN_BINARY if name == image.program and is_stand_in(image) else NOT_SIMULATED
    if not name or "has" in image.application:
        return None
    if image.known:
        return _tool(image, name) if "/" not in command or directory in DEFAULT_PATH.split(":") else None
    if command == UNKNOWN_ENTRYPOINT:
        return STAND_IN_ENTRYPOINT
    if is_listed:
        return None
    if known := name if name in PROGRAMS and name not in WITH_OWN_FILES else _interpreter(name):
        return known
    if not may_have_command(command, image.program):
        return None
    return OWN_TOOL if image.application.get("is_base") else OWN_BINARY


def _tool(image: Image, name: str) -> str:
    """A stand-in server has its own tools. In other images, the registry refuses what it does not have."""
    if name in PROGRAMS and name not in WITH_OWN_FILES:
        return name
    return _interpreter(name) or (OWN_TOOL if image.program else NOT_SIMULATED)


def _interpreter(name: str) -> str:
    return stem if (stem := name.rstrip("0123456789.")) in INTERPRETERS else ""


def _default_command(image: Image, present: set[str]) -> Description:
    """Return the executables that a catalog image starts and that no description names."""
    words = (*image.entrypoint[:1], *image.cmd[:1]) if image.known else ()
    executables = {}
    for word in (*words, *filter(None, [image.program] * image.known)):
        name = word.rpartition("/")[2]
        program = ENTRYPOINT if name.endswith("entrypoint.sh") else OWN_BINARY if name == image.program else ""
        if program and name not in present and not _interpreter(name):
            executables[word if "/" in word else f"{OWN_DIRECTORY}/{name}"] = program
    return {"executables": executables}


def _accounts(image: Image, base: Layer) -> dict[str, str]:
    """Return /etc/passwd and /etc/group if the image adds users."""
    files: dict[str, str] = {}
    for name, uid, gid, home, *listed in (row.split(":") for row in image.application.get("users", ())):
        shell = listed[0] if listed else "/bin/false"
        if image.family == BUSYBOX:
            shell = shell.replace("bash", "sh")
        for path, row in ((PASSWD, f"{name}:x:{uid}:{gid}:{name}:{home}:{shell}"), (GROUP, f"{name}:x:{gid}:")):
            text = files.get(path) or base.tree[path].data
            files[path] = text if f"\n{name}:" in text else f"{text}{row}\n"
    return files
