"""Shortens the explanation of one problem to a line: what is wrong, the present state, and what happens next."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from math import inf

from core.analysis.why.answer import Chain, Next, Verdict, worst
from core.analysis.why.availability import Unavailability, panel_of, unavailability_of
from core.analysis.why.chains import answer_of, ask
from core.analysis.why.formatting import sentence, short_list
from core.analysis.why.node import is_evicted
from core.analysis.why.subjects import UnknownSubject, subject_at
from core.analysis.why.view import Part, View
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.times import parse_timestamp
from core.lib.kube.wellknown import ZONE
from core.lib.language import tr, trn

NODES_ASKED = 10  # each question about a node reads all Pods


@dataclass(frozen=True, slots=True)
class Outlook:
    """One problem in two sentences. `subject` is the panel with the whole explanation."""

    subject: str
    headline: str
    detail: str = ""
    next: Next | None = None

    @property
    def seconds(self) -> float | None:
        """The time until the next timer fires, or None if no timer is running."""
        return self.next.after if self.next else None


def of_subject(view: View, address: str, unless_caused_by: Collection[str] = ()) -> Outlook | None:
    """Return the symptom and its root cause. None if all is well, or if the explanation names one of those panels."""
    try:
        subject = subject_at(view, address, is_named=True)
    except UnknownSubject:
        return None
    answer = answer_of(view, subject)
    chain = ask(view, address) if answer else None
    if not answer or not chain or worst(chain.clauses) == Verdict.HOLDS:
        return None
    if any(clause.evidence.subject in unless_caused_by for clause in chain.clauses):
        return None
    name = f"{subject.obj['kind']} {subject.name}" if subject.obj else subject.first
    steps = chain.next if answer.because else answer.next  # these name the subject, where the chain has "it"
    headline = answer.symptom.statement_about(name)
    if any(clause.is_further for clause in answer.clauses):  # the Pod's status can come from any of them
        headline = tr("{subject} has several failing containers", subject=name)
    return Outlook(address, f"{headline}.", root_cause(chain), next(iter(steps), None))


def of_component(view: View, part: Part) -> Outlook | None:
    """Describe a component that does not run and has no standby."""
    unavailability = unavailability_of(view, part.target)
    outlook = of_subject(view, panel_of(part.target)) if unavailability else None
    if not unavailability or not outlook:
        return outlook
    return replace(outlook, headline=_without_age(unavailability))


def _without_age(unavailability: Unavailability) -> str:
    """A screen reader announces every change of the headline."""
    return sentence(str(replace(unavailability, age=None)))


def root_cause(chain: Chain) -> str:
    """The last failing clause about the present. If several etcd members fail, each is a part of the cause."""
    present = [clause for clause in chain.clauses if clause.evidence.at is None and not clause.is_further]
    failing = [clause for clause in present if clause.verdict == Verdict.FAILS] or present
    members = [clause for clause in failing if clause.evidence.subject.startswith("member/")]
    return " ".join(clause.text for clause in members or failing[-1:])


def of_members(view: View) -> Iterator[Outlook]:
    """Describe each etcd member that is missing while the others have a quorum."""
    etcd = view.status["etcd"]
    for member in etcd["members"] if etcd["quorum"] else ():
        if outlook := of_subject(view, f"member/{member['name']}"):
            detail = tr(
                "etcd still has a quorum: {together} of {total} members, and a write needs {needed}.",
                together=etcd["together"],
                total=etcd["total"],
                needed=etcd["needed"],
            )
            yield replace(outlook, detail=detail)


def of_nodes(view: View, names: Collection[str]) -> Outlook | None:
    """Describe nodes without heartbeats as one failure, with the earliest of their timers."""
    nodes = [node for name in sorted(names) if (node := view.objects.get("nodes", "", name))]
    if not nodes:
        return None
    nodes_by_urgency = sorted(nodes, key=lambda node: readiness(node) != "True")
    addresses = [f"node/{key_of(node).name}" for node in nodes_by_urgency[:NODES_ASKED]]
    outlooks = filter(None, (of_subject(view, address) for address in addresses))
    first = min(outlooks, key=lambda one: (one.seconds is None, one.seconds or 0.0), default=None)
    return first and replace(first, headline=_node_cause(view, nodes), detail=_node_state(view, nodes))


def _node_cause(view: View, nodes: list[Obj]) -> str:
    names = [key_of(node).name for node in nodes]
    if len(names) == 1 and (unavailability := unavailability_of(view, f"kubelet/{names[0]}")):
        return _without_age(unavailability)
    zone = labels_of(nodes[0]).get(ZONE)
    in_zone = {key_of(node).name for node in view.objects.all("nodes") if labels_of(node).get(ZONE) == zone}
    if zone and in_zone == set(names):
        return tr("Zone {zone} is unreachable: {nodes}.", zone=zone, nodes=short_list(names))
    return tr("The nodes {nodes} are unreachable.", nodes=short_list(names))


def _node_state(view: View, nodes: list[Obj]) -> str:
    if ready := [key_of(node).name for node in nodes if readiness(node) == "True"]:
        return tr("Kubernetes still reports {nodes} as Ready.", nodes=short_list(ready))
    evicted = _evicted_from(view, nodes)
    if not evicted:
        return trn(
            "The node is NotReady, and so are its Pods.",
            "The nodes are NotReady, and so are their Pods.",
            len(nodes),
        )
    return trn(
        "{count} Pod was evicted. Replacements ready: {ready}.",
        "{count} Pods were evicted. Replacements ready: {ready}.",
        len(evicted),
        ready=_ready_replacements(view, evicted),
    )


def node_stages(view: View, names: Collection[str]) -> Iterator[str]:
    """Yield how far Kubernetes has reacted to nodes without heartbeats, in sentences without counts or times."""
    nodes = [node for name in sorted(names) if (node := view.objects.get("nodes", "", name))]
    if ready := [key_of(node).name for node in nodes if readiness(node) == "True"]:
        yield tr("Kubernetes still reports {nodes} as Ready.", nodes=short_list(ready))
    lost = [node for node in nodes if readiness(node) != "True"]
    if not lost:
        return
    listed = short_list([key_of(node).name for node in lost])
    yield tr("Kubernetes reports {nodes} as NotReady.", nodes=listed)
    if evicted := _evicted_from(view, lost):
        yield tr("Kubernetes has evicted Pods from {nodes}.", nodes=listed)
    if evicted and _ready_replacements(view, evicted) == len(evicted):
        yield tr("The Pods that were evicted from {nodes} have ready replacements.", nodes=listed)


def _evicted_from(view: View, nodes: list[Obj]) -> list[Obj]:
    names = {key_of(node).name for node in nodes}
    return [pod for pod in view.objects.all("pods") if node_of(pod) in names and is_evicted(pod)]


def _ready_replacements(view: View, evicted: list[Obj]) -> int:
    """Count the ready Pods that the same controllers created after an eviction began."""
    began: dict[str, float] = {}
    for pod in evicted:
        meta = pod["metadata"]
        time = parse_timestamp(meta["deletionTimestamp"]) - meta.get("deletionGracePeriodSeconds", 0)
        if owner := controller_of(pod):
            began[owner["uid"]] = min(time, began.get(owner["uid"], inf))
    count = sum(
        parse_timestamp(pod["metadata"]["creationTimestamp"]) >= began.get(owner["uid"], inf)
        for pod in view.objects.all("pods")
        if is_ready(pod) and (owner := controller_of(pod))
    )
    return min(count, len(evicted))
