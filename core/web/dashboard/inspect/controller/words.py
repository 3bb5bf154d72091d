"""What control loops do, and why they do nothing or the same again."""

from dataclasses import dataclass
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.availability import panel_of
from core.analysis.why.formatting import quoted
from core.journal.events import Compared
from core.lib.kube.addons import CLOUD
from core.lib.language import marked, tr, translate_noted, trc, trn
from core.web.dashboard.inspect.controller.facts import Controller, Manager, Reconciliation, Run, purpose
from core.web.dashboard.inspect.controller.queue import Queue
from core.web.dashboard.inspect.failing import why_failed
from core.web.dashboard.inspect.panel import Why, at_work, well, wrong
from core.web.dashboard.inspect.silence import FailurePoint, why_deaf
from core.web.dashboard.inspect.watching import why_drifting
from core.web.dashboard.inspect.widgets.pips import Pip, pips
from core.web.dashboard.templatetags.formatting import lasting

NOTHING = marked("no changes needed")


@dataclass(frozen=True, slots=True)
class About:
    """
    title      what a real cluster calls the process
    what       what it does
    gone       what does not happen while it does not run
    commands   what shows it on a real cluster
    summary    what it runs, beside a link to its panel
    duties     the controllers that its panel names first, each with its job
    """

    title: str
    what: str
    gone: str
    commands: tuple[str, ...]
    summary: str
    duties: tuple[tuple[str, str], ...] = ()


ABOUT = {
    # process → its description
    "controller-manager": About(
        "kube-controller-manager",
        marked(
            "Each controller runs a control loop: it compares the desired state with the current state and acts "
            "to reduce the difference. A reconcile depends on the state, not on the event that triggered it, "
            "so it is safe to repeat."
        ),
        marked(
            "Why is nothing being reconciled? {silence}. Deployments get no new Pods, and lost Pods are not replaced."
        ),
        ("kubectl -n kube-system get lease kube-controller-manager", "kubectl get events -A"),
        marked("runs the controllers that every cluster has"),
    ),
    "cloud-controller-manager": About(
        "cloud-controller-manager",
        marked(
            "The cloud controller manager connects the cluster to the cloud provider. It looks up the machine "
            "behind each node, creates routes to the nodes' Pod networks, and provisions load balancers for "
            "Services of type LoadBalancer. The cloud is simulated."
        ),
        marked(
            "What is the impact? {silence}. New nodes stay tainted and get no Pods, the Node objects of deleted "
            "machines are not removed, and new Services of type LoadBalancer get no external IP."
        ),
        (
            "kubectl get nodes -o wide",
            "kubectl get services -A",
            "kubectl get events -A --field-selector reason=Synced",
        ),
        marked("runs the service controller for load balancers, and removes Nodes whose machines are gone"),
        (
            ("service", marked("The service controller provisions a load balancer for each LoadBalancer Service.")),
            (
                "cloud-node-lifecycle",
                marked("The cloud node lifecycle controller deletes a Node when its machine no longer exists."),
            ),
        ),
    ),
}


ADDONS_ONLY = About(
    "add-ons",
    marked(
        "This cluster has no cloud provider. This simulated process runs only the add-on controllers, which run in "
        "Pods on a real cluster."
    ),
    marked("What is the impact? {silence}. New claims get no volume, and new Ingresses get no address."),
    ("kubectl get storageclasses,ingressclasses",),
    marked(
        "This cluster has no cloud controller manager, so no controller provisions load balancers or removes Nodes "
        "whose machines are gone."
    ),
)


class ManagerLink(NamedTuple):
    """A link to the panel of a process that runs controllers."""

    subject: str
    title: str
    summary: str


def about_manager(view: ClusterView, name: str) -> About:
    """Return the description of a process. Without a cloud provider, the cloud's process runs only add-ons."""
    lacks_cloud = name == "cloud-controller-manager" and CLOUD in view.cluster.missing_addons
    return ADDONS_ONLY if lacks_cloud else ABOUT[name]


def manager_link(view: ClusterView, name: str) -> ManagerLink | None:
    """Return the link to a process, or None if the cluster lacks it or an exercise hides it."""
    if name not in view.parts or view.parts[name].hidden_reason:
        return None
    about = about_manager(view, name)
    return ManagerLink(panel_of(name), about.title, tr(about.summary))


def why(controller: Controller) -> Why:
    """The sentence on top of one loop's panel."""
    about = translate_noted(purpose(controller.name))
    if controller.silence and controller.silence.failure_point == FailurePoint.MANUAL_ROLE:
        return well(tr("Who does its work? {silence}. {purpose}", silence=controller.silence.sentence, purpose=about))
    if controller.silence:
        return wrong(
            tr("Why is it not reconciling? {silence}. {purpose}", silence=controller.silence.sentence, purpose=about)
        )
    return (
        why_failed(controller.failures) or retrying(controller) or well(tr("What does it do? {purpose}", purpose=about))
    )


def retrying(controller: Controller) -> Why | None:
    """Its last reconciliation failed, and it will try again; None when it did not."""
    last = controller.runs[0].reconciliation if controller.runs else None
    if last is None or not last.event.retry_after:
        return None
    left = last.event.retry_after - last.age
    again = (
        tr("The next retry is in {seconds:g} s", seconds=round(left, 1))
        if left > 0
        else tr("A retry has been due since then, but none was recorded")
    )
    return wrong(
        tr(
            "Why is it retrying? The last recorded reconcile of {key} failed: {note}. {again}.",
            key=last.event.key,
            note=did(last),
            again=again,
        )
    )


def why_manager(manager: Manager, about: About) -> Why:
    """The sentence on top of the whole process's panel."""
    if manager.silence and manager.silence.failure_point == FailurePoint.PROCESS:
        return wrong(tr(about.gone, silence=manager.silence.sentence))
    return (
        why_failed(manager.failures)
        or why_deaf(manager.silence)
        or why_drifting(manager.watcher)
        or at_work(about.what)
    )


class Counted(NamedTuple):
    """What a loop counted, drawn, and the difference in words."""

    what: str
    observed: int
    desired: int
    pips: tuple[Pip, ...]
    difference: str


def counted_of(found: Compared) -> Counted:
    """One row of what it found."""
    what, observed, desired = found
    return Counted(translate_noted(what), observed, desired, pips(observed, desired), difference(desired - observed))


def difference(lacking: int) -> str:
    """`2 missing`, `1 too many`."""
    if lacking > 0:
        return trn("{count} missing", "{count} missing", lacking)
    return tr("{count} too many", count=-lacking) if lacking else trc("no difference", "none")


def then(reconciliation: Reconciliation, queue: Queue | None, now: float) -> str:
    """When the key of a reconciliation is handled again."""
    due, retry = queue.due(reconciliation.event.key) if queue else None, reconciliation.event.retry_after
    if due is None and retry is not None:
        due = now - reconciliation.age + retry
    if due is None:
        return tr("when a watched object changes")
    left = lasting(due - now)
    return tr("in {span}, or earlier if a watched object changes", span=left) if left else tr("now")


def depth(queue: Queue | None) -> str:
    """How many keys are in it, where that is worth a word: all that rest come back by themselves."""
    if queue is None:
        return ""
    counts = [f"{count} {words}" for count, words in queue.places[:2] if count]
    failing = sum(key.failures > 0 for key in queue.keys)
    return ", ".join([*counts, *([tr("{count} backing off", count=failing)] if failing else [])])


def note(text: str) -> str:
    """What a loop noted: our words are translated, and those of a real controller quoted."""
    translated = translate_noted(text)
    return quoted(text) if text and translated == text else translated


def did(reconciliation: Reconciliation) -> str:
    """What came of it."""
    event = reconciliation.event
    if event.note:
        return note(event.note)
    return trn("wrote {count} change", "wrote {count} changes", event.writes) if event.writes else tr(NOTHING)


def times(run: Run) -> str:
    """`×40 or more`; nothing for what was done once."""
    if run.is_open:
        return tr("×{times} or more", times=run.times)
    return f"×{run.times}" if run.times > 1 else ""
