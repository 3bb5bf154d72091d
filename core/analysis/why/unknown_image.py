"""Unknown image: a container runs a stand-in, so what it does rests on the simulator's assumptions."""

from collections.abc import Iterator

from core.analysis.why.answer import Answer, Clause, answer, assumes, holds
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.ownership import controlled_by
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.kubernetes.runtime.tasks import START_ERROR
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of, node_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import marked, tr
from core.linux.kernel.state import Listener
from core.linux.programs.tool import NOT_FOUND

STAND_IN = Symptom(marked("What does it run?"), marked("{subject} runs a stand-in"))


def why(view: View, subject: Subject) -> Answer | None:
    """Nothing waits or fails in a Pod or a Job, but its success proves little."""
    pods = [subject.obj] if subject.kind == "pods" else controlled_by(view, "pods", subject.obj)
    clauses = next(filter(None, (tuple(assumptions(pod)) for pod in pods)), ())
    return answer(STAND_IN, *clauses) if clauses else None


def assumptions(pod: Obj) -> Iterator[Clause]:
    """Name each unknown image of a Pod, and the commands that it is assumed to lack."""
    names, address = unknown_containers(pod), address_of("pods", key_of(pod))
    for container in (each for each in reported(pod) if each.name in names):
        image = container.spec["image"]
        text = tr(
            "cluster-viz does not know the image {image}, so a stand-in runs in its place and does no real work",
            image=image,
        )
        yield holds(text, address, "status.conditions")
        if lacks_command(container):
            text = tr("That the image lacks the command is an assumption, based on the command's name or directory")
            yield holds(text, address, f"spec.containers[{container.name}].command")


def lacks_command(container: ContainerReport) -> bool:
    """Return whether the runtime or the shell did not find a container's command."""
    return container.last_end.get("reason") == START_ERROR or container.last_end.get("exitCode") == NOT_FOUND


def listeners_of(view: View, pod: Obj) -> list[Listener]:
    """Return a Pod's listening sockets. Those of the past are unknown."""
    tasks = () if view.is_past else (each.task for each in view.disk(node_of(pod)).containers.of_pod(str(key_of(pod))))
    return [each for task in tasks if task is not None for each in task.listeners]


def port_assumption(view: View, pod: Obj) -> Iterator[Clause]:
    """Explain a closed port of a Pod that has a stand-in, unless the Pod's own commands have opened its ports."""
    names = unknown_containers(pod)
    handlers = {each.handler for each in listeners_of(view, pod)} if names else set()
    if handlers and "stand-in/connection" not in handlers:
        return
    if container := next(
        (each for each in containers_of(pod["spec"]) if each["name"] in names and (handlers or "ports" in each)), None
    ):
        text = tr(
            "A stand-in runs in place of {image}, and its ports are an assumption. "
            "On a real cluster, containerPort does not open or close a port",
            image=container["image"],
        )
        yield assumes(text, address_of("pods", key_of(pod)), f"spec.containers[{container['name']}].ports")
