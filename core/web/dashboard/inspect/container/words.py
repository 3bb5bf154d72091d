"""What a container is, and how it is."""

from core.kubernetes.kubelet.inspection import MountedVolume
from core.kubernetes.runtime.records import State
from core.lib.language import decimal, marked, tr, trc
from core.web.dashboard.inspect.container.facts import Container, Layer, Namespace
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.templatetags.formatting import ago, span

FILES_SHOWN = 12  # of one volume
UNITS = ("B", "KiB", "MiB", "GiB")

SIMULATED = marked(
    "Simulated: no real program runs. The container's output, resource usage and layers are derived "
    "from its image and spec. The system calls are the ones that a real runtime would make."
)


def why(container: Container) -> Why:
    """The sentence on top."""
    if container.silence:
        return wrong(
            tr(
                "Is this information current? It may be out of date, because {silence}. The panel shows the last "
                "state stored on {node}.",
                node=container.node,
                silence=container.silence,
            )
        )
    return well(
        tr(
            "What is it? Container {name} is a process on {node} with its own namespaces, cgroup and root "
            "filesystem. {state}.",
            name=container.name,
            node=container.node,
            state=state(container),
        )
    )


def state(container: Container) -> str:
    """What its process does, as a clause."""
    if container.state == State.CREATED:
        return tr("It has been created, but its process has not started yet")
    if container.ended is None:
        return tr("It has been running for {span}", span=span(container.age))
    code, reason = container.ended
    return tr(
        "Its process exited {ago} with code {code}",
        code=f"{code} ({reason})" if reason else code,
        ago=ago(container.age),
    )


def whose(namespace: Namespace) -> str:
    """Whether a namespace is its own or shared with the other containers of the pod."""
    return (
        tr("shared with the Pod, joined at {path}", path=namespace.path)
        if namespace.path
        else trc("a namespace", "private to this container")
    )


def lying(volume: MountedVolume) -> str:
    """`index.html 23 B, cache 100 MiB`."""
    if volume.files is None:
        return tr("contents unknown")
    shown = sorted(volume.files.items())[:FILES_SHOWN]
    named = [name if size is None else f"{name} {sized(size)}" for name, size in shown]
    if more := len(volume.files) - len(named):
        named.append(trc("files", "{count} more", count=more))
    return ", ".join(named) or tr("empty")


def sized(size: int) -> str:
    """`23 B`, `1.5 KiB`."""
    power = min((max(size, 1).bit_length() - 1) // 10, len(UNITS) - 1)
    return f"{size} B" if not power else decimal(f"{size / (1 << 10 * power):.3g} {UNITS[power]}")


def fetched(layer: Layer) -> str:
    """`there`, `40% fetched`."""
    return tr("pulled") if layer.fetched >= 1 else tr("{share:.0%} pulled", share=layer.fetched)
