"""Folds the objects into one card for each workload, with its Pods, its Services and what it uses."""

from collections import defaultdict
from collections.abc import Iterable

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.model import Address, Kind, Reference, State
from core.analysis.references.names import used_by
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, controller_of
from core.lib.kube.pods import node_of, workload_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Badge, Tone, WorkloadCard
from core.web.dashboard.application.objects import is_in_feed, is_system, objects_of, subject_of
from core.web.dashboard.application.short_names import ShortNames
from core.web.dashboard.application.status import Statuses
from core.web.dashboard.application.traffic import RESOURCES
from core.web.dashboard.inspect.disclosure import disclosed_references
from core.web.dashboard.marks.model import Slots
from core.web.dashboard.marks.pods import is_off, replica_of
from core.web.dashboard.marks.slots import desired_count

RUNNING = {REGISTRY[resource].kind: resource for resource in ("pods", *WORKLOADS)}
GROUPS = RESOURCES | RUNNING
JOINS_TARGET = (Kind.SELECTOR, Kind.BACKEND, Kind.SCALE_TARGET, Kind.BUDGET_SELECTOR, Kind.POLICY_SELECTOR)
JOINS_SOURCE = (Kind.PARENT, Kind.TLS, Kind.VOLUME, Kind.OWNER)
SEVERITY = {"bad": 0, "wait": 1, "": 2, "gone": 2}


def address_of_group(group: str) -> Address:
    """Return the object under which the journal counts calls. A custom resource keeps its kind."""
    kind, namespace, name = group.split("/", 2)
    return GROUPS.get(kind, kind), namespace, name


def _stopped_node(view: ClusterView, pods: Iterable[Obj]) -> str:
    """Return a node that is off and has one of these Pods. An exercise that hides anything gets only the symptom."""
    return "" if view.hidden else next((node for node in map(node_of, pods) if is_off(view, node)), "")


class Workloads:
    """`homes` has the objects whose cards stand for an object, and `members` is the reverse.

    A Service has its own card, unless it selects exactly one workload.
    """

    def __init__(self, view: ClusterView, *, is_recording: bool = False) -> None:
        self.view, self.objects, self._statuses = view, objects_of(view), Statuses(view)
        self.references = disclosed_references(view, *JOINS_TARGET, *JOINS_SOURCE, Kind.HOST, is_recording=is_recording)
        self.homes: dict[Address, set[Address]] = defaultdict(set)
        self.members: dict[Address, set[Address]] = defaultdict(set)
        self._names = ShortNames(self.objects)
        self._is_limited = is_recording or EXPLANATIONS in view.hidden
        self._broken = {each.source.address for each in self.references if each.is_problem and each.kind != Kind.OWNER}
        for address in self.objects:
            if address[0] in RUNNING.values():
                self._fold(address, [self._owner(address)])
            if address[0] == "pods":
                self._fold_used(address)
        for reference in self.references:
            self._follow(reference)
        for address, obj in self.objects.items():
            if not self.homes[address] and not is_system(address, obj) and self._needs_card(address):
                self._fold(address, [address])

    def home(self, address: Address) -> Address:
        """Return the object whose card makes and gets an object's calls. An Ingress or Gateway is a stop of its own."""
        return address if address[0] in (INGRESSES, GATEWAYS) else min(self.homes[address], default=address)

    def targets(self, reference: Reference) -> set[Address]:
        """Return the homes of what a reference matches."""
        found = () if reference.state == State.BROKEN else reference.found
        return {home for field in found for home in self.homes[field.address]}

    def subjects(self, subject: str) -> list[Address]:
        """Return the objects whose fields a selected card shows."""
        homes = (home for home in self.members if subject_of(home) == subject)
        return sorted(each for home in homes for each in self.members[home])

    def card(self, home: Address) -> WorkloadCard:
        """Return the card of an object, which need not exist. It has the worst status of its members."""
        members = sorted({home, *self.members.get(home, ())}, key=lambda each: (each[0] != "pods", each != home, each))
        pods = [self.objects[each] for each in members if each[0] == "pods" and each in self.objects]
        own = self._badge(home)
        card = WorkloadCard(own.subject, own.kind, home[2], own.subject, group=home[1])
        self._names.name_card(card, home)
        named = next((each for each in members if each[0] == "services" and self.home(each) == home), home)
        if named[0] in GROUPS.values():  # the journal's name for it, so that the first call changes no id
            card.id = "/".join([self._badge(named).kind, *named[1:]])
        card.subjects = [subject_of(each) for each in members]
        card.badges = [self._badge(each) for each in members if each[0] not in RUNNING.values()]
        if any(map(unknown_containers, pods)):
            card.badges.append(Badge("stand-in", tr("stand-in")))
        status, tone = min(map(self._status, members), key=lambda each: SEVERITY[each[1]])
        card.status, card.tone = (status, tone) if tone in ("bad", "wait") else self._status(home)
        if card.tone == "bad" and (node := _stopped_node(self.view, pods)):
            card.status = tr("{node} is off", node=shortened(node))
        if home[0] in RUNNING.values() and home in self.objects:
            count = 0 if card.tone == "gone" else desired_count(self.view, self.objects[home])
            card.workload, card.slots = home[2], Slots([replica_of(self.view, pod) for pod in pods], count)
        return card

    def _owner(self, address: Address) -> Address:
        for _ in WORKLOADS:  # owners can form a cycle
            owner = controller_of(self.objects[address])
            if owner and (found := (RUNNING.get(owner["kind"], ""), address[1], owner["name"])) in self.objects:
                address = found
        return address

    def _fold(self, address: Address, homes: Iterable[Address]) -> None:
        for home in homes if is_in_feed(address) or not self._is_limited else ():
            self.homes[address].add(home)
            self.members[home].add(address)

    def _fold_used(self, pod: Address) -> None:
        self.homes[address_of_group(workload_of(self.objects[pod]))] |= self.homes[pod]  # it can be a custom resource
        for name in used_by(self.objects[pod]):
            resource, _, key = name.rstrip("?").partition("/")
            if (used := (resource, pod[1], key)) in self.objects or not (self.view.hidden or name.endswith("?")):
                self._fold(used, self.homes[pod])

    def _follow(self, reference: Reference) -> None:
        source, targets = reference.source.address, self.targets(reference)
        if reference.kind in JOINS_TARGET:
            self._fold(source, [source] if reference.kind == Kind.SELECTOR and len(targets) != 1 else targets)
        elif reference.kind in JOINS_SOURCE and reference.state != State.BROKEN:
            for field in reference.found:
                if field.resource not in ("nodes", "services", *RUNNING.values()):
                    self._fold(field.address, self.homes[source])

    def _needs_card(self, address: Address) -> bool:
        return address[0] == "services" or address in self._broken or self._status(address)[1] in ("bad", "wait")

    def _status(self, address: Address) -> tuple[str, Tone]:
        if address not in self.objects:
            return ("", "") if self.view.hidden else (tr("not found"), "gone")
        return self._statuses.of(address[0], self.objects[address])

    def _badge(self, address: Address) -> Badge:
        row, obj = self.view.registry.find(address[0]), self.objects.get(address)
        kind = row.kind if row else address[0]
        ports = obj["spec"].get("ports") if obj and address[0] == "services" and not self.view.hidden else None
        node_ports = [port["nodePort"] for port in ports or () if port.get("nodePort")]
        is_broken = address in self._broken or not (obj or self.view.hidden)
        return Badge(kind, f"{kind} {address[2]}", subject_of(address), "bad" if is_broken else "", node_ports)
