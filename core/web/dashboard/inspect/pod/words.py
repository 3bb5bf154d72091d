"""Why a pod runs where it does, and what comes next."""

from core.lib.language import marked, tr, translate_noted
from core.web.dashboard.inspect.panel import Why, well
from core.web.dashboard.inspect.pod.facts import Next, Pod
from core.web.dashboard.templatetags.formatting import span

STEPS = {
    # condition → what a pod has once it is true, and lacks until then
    "PodScheduled": marked("a node assignment"),
    "PodReadyToStartContainers": marked("a sandbox with networking"),
    "Initialized": marked("completed init containers"),
    "ContainersReady": marked("ready containers"),
    "Ready": marked("the Ready condition"),
}


def upcoming(after: Next | None) -> str:
    """What its kubelet does next; nothing when it has nothing to do."""
    if after is None:
        return ""
    if after.what:
        return tr("next: {what}, because {why}", what=translate_noted(after.what), why=translate_noted(after.why))
    if after.seconds is None:
        return tr("waiting: {why}", why=translate_noted(after.why))
    return tr("waiting another {span}: {why}", span=span(after.seconds), why=translate_noted(after.why))


def why(pod: Pod) -> Why:
    """The sentence on top of a pod that does what it was made for, did it, or is about to; others are asked
    `core/analysis/why`."""
    word, node = pod.brief.word, pod.brief.node
    if word == "Running" and pod.is_mirror:
        return well(
            tr(
                "Why is it running here? The kubelet on {node} runs it as a static Pod, from a file on that node. "
                "This object is its mirror Pod: deleting it does not stop the containers.",
                node=node,
            )
        )
    if word == "Running":
        keeper = tr("No controller manages this Pod, so it is not replaced if it is lost")
        if pod.owners:
            keeper = tr("{kind} {name} manages this Pod", kind=pod.owners[0].kind, name=pod.owners[0].name)
        return well(
            tr(
                "Why is it running here? The scheduler assigned it to {node}, and the kubelet there keeps its "
                "containers running. {keeper}.",
                keeper=keeper,
                node=node,
            )
        )
    if word in ("Completed", "Succeeded"):
        return well(
            tr(
                "Why is it not running? The Pod has completed: its containers exited with code 0. The object "
                "remains so that you can read its status and logs."
            )
        )
    return well(tr("Why is it {status}? The kubelet on {node} is still working on this Pod.", status=word, node=node))
