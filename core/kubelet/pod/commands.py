"""The commands of a container that may be scripts: its own, and those of its probes and hooks."""

from collections.abc import Iterator

from core.kube.objects import Obj

PROBES = ("startupProbe", "livenessProbe", "readinessProbe")
HOOKS = ("postStart", "preStop")
POST_START = "postStart hook"


def commands_beside(container: Obj) -> Iterator[tuple[str, tuple[str, ...]]]:
    """The commands that are run in the container beside its process: of which probe or hook, and the words."""
    for kind in PROBES:
        if "exec" in (container.get(kind) or {}):
            yield f"{kind.removesuffix('Probe')} probe", tuple(container[kind]["exec"].get("command") or ())
    for kind in HOOKS:
        hook = (container.get("lifecycle") or {}).get(kind) or {}
        if "exec" in hook:
            yield f"{kind} hook", tuple(hook["exec"].get("command") or ())


def words_of(container: Obj) -> str:
    """Everything in the container that may be a script."""
    beside = (word for _, command in commands_beside(container) for word in command)
    return " ".join((*(container.get("command") or ()), *(container.get("args") or ()), *beside))


def may_read_files(container: Obj) -> bool:
    """Whether it has a script, or a variable such as POSTGRES_PASSWORD_FILE that points its entry point to a file."""
    return bool(words_of(container)) or any(each["name"].endswith("_FILE") for each in container.get("env") or ())
