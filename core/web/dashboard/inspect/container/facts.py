"""What a node's disk has of a container. `core.kubernetes.kubelet.inspection` makes the most of it; here it gets names."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.kubernetes.kubelet.inspection import Inspection, inspect
from core.kubernetes.runtime import records
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.logs import last_lines
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability, unavailability_of

LINES_SHOWN = 12  # of the log


@dataclass(frozen=True, slots=True)
class Layer:
    """One layer of the image: bytes, and how much of it is there, from 0 to 1."""

    digest: str
    size: int
    fetched: float
    instruction: str = ""  # of the Dockerfile, in a built image


@dataclass(frozen=True, slots=True)
class Namespace:
    """A kernel namespace of its process. `path`: whose it joined, when it is not its own."""

    kind: str
    path: str


@dataclass(frozen=True, slots=True)
class Container:
    """
    silence    why its kubelet is not heard, if so
    age        seconds since its process started, or ended
    ended      exit code and reason of its process, if it ended
    usage      millicores and bytes: made up by the simulator, for no process runs
    inside     all that `core.kubernetes.kubelet.inspection` tells: config.json, mount, control group, system calls
    """

    name: str
    pod: str
    node: str
    id: str
    state: str
    attempt: int
    image: str
    command: str
    silence: Unavailability | None = None
    age: float = 0.0
    ended: tuple[int, str] | None = None
    usage: tuple[float, int] = (0.0, 0)
    layers: tuple[Layer, ...] = ()
    namespaces: tuple[Namespace, ...] = ()
    log: tuple[str, ...] = ()
    inside: Inspection | None = None


def read(view: ClusterView, namespace: str, pod_name: str, name: str) -> Container:
    """Raises NothingThere."""
    key = f"{namespace}/{pod_name}"
    pod = view.find("pods", namespace, pod_name)
    node = pod["spec"].get("nodeName", "")
    if not node:
        raise NothingThere(tr("Pod {pod} is not scheduled yet, so it has no containers", pod=key))
    disk = view.disk(node)

    def find(kind: str, wanted: str) -> Obj | None:
        return view.objects.get(kind, namespace, wanted)

    hides_secrets = view.secret_filter is not None
    found = inspect(pod, name, disk, view.volumes(disk), view.now, find, hides_secrets=hides_secrets)
    if found is None:
        raise NothingThere(
            tr(
                "container {name!r} of Pod {pod} was not found on {node}: it has not been created yet, or the name "
                "is wrong",
                name=name,
                pod=key,
                node=node,
            )
        )
    if view.secret_filter:
        found = view.secret_filter.inspection(pod, found)
    made = found.made
    age, ended = past(made, view.now)
    silence = unavailability_of(view, f"kubelet/{node}")
    is_off = silence is not None and silence.failure_point == FailurePoint.MACHINE
    return Container(
        name=name,
        pod=key,
        node=node,
        id=made.id,
        state=made.state(view.now),
        attempt=made.attempt,
        image=made.image,
        command=" ".join(found.config["process"]["args"]),
        silence=silence,
        age=age,
        ended=ended,
        usage=(0.0, 0) if is_off else (found.usage.cpu_millis, found.usage.memory_bytes),
        layers=_layers(found),
        namespaces=tuple(Namespace(row["type"], row.get("path", "")) for row in found.config["linux"]["namespaces"]),
        log=last_lines(disk, made, view.now, LINES_SHOWN),
        inside=found,
    )


def past(made: records.Container, now: float) -> tuple[float, tuple[int, str] | None]:
    """For how long the container has been in its state, and how its process ended, if it did."""
    if made.exits_at is not None and made.exits_at <= now:
        return now - made.exits_at, (made.code or 0, made.reason)
    return max(now - made.started_at, 0.0) if made.started_at is not None else 0.0, None


def _layers(found: Inspection) -> tuple[Layer, ...]:
    manifest = container_image(found.made.config).manifest
    built = [step.instruction for step in manifest.layers] if manifest else []
    instructions = [""] * (len(found.layers) - len(built)) + built
    pairs = zip(found.layers, instructions, strict=False)
    return tuple(Layer(layer.digest, layer.size, fetched, instruction) for (layer, fetched), instruction in pairs)
