"""Gives each object a card. Equal Pods share one, and so does a workload that adds nothing to its Pods."""

import re
from collections import defaultdict
from collections.abc import Collection, Hashable, Sequence
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import template_of
from core.analysis.references.model import Address, Kind, Reference, State
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import container_statuses, containers_of, workload_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr, trn
from core.web.dashboard.application.containers import stack_heading
from core.web.dashboard.application.fields import shortened, values_at
from core.web.dashboard.application.model import Card, Row
from core.web.dashboard.application.objects import matching, path_of, path_patterns, release_status, subject_of
from core.web.dashboard.application.short_names import ShortNames
from core.web.dashboard.application.status import TONES, Statuses, pod_name
from core.web.dashboard.marks.model import Slots
from core.web.dashboard.marks.pods import name_of, replica_of
from core.web.dashboard.marks.slots import desired_count, replicas

STACKS_MAX = 12  # of one owner; further Pods are stacked by their status alone
LISTED_MAX = 5  # Pods of a stack whose values are shown one by one
SHAPES_MAX = 12  # beside the name of a stack
VOLUME_UID_TAIL = re.compile(r"(?<=^pvc-[0-9a-f]{8})[0-9a-f-]{28}$")  # of a provisioned volume's name
OWNING = (Kind.OWNER, Kind.WORKLOAD_SELECTOR, Kind.RELEASE)
FOLDING_ORDER = (
    "replicasets.apps",
    "replicationcontrollers",
    "deployments.apps",
    "statefulsets.apps",
    "daemonsets.apps",
)


class Cards:
    """Cards without rows. `addresses` has the object whose fields each card shows, by the card's id."""

    def __init__(self, view: ClusterView, objects: dict[Address, Obj], opened: Collection[str]) -> None:
        self.view, self.objects, self.opened = view, objects, opened
        self.by_address: dict[Address, Card] = {}
        self.addresses: dict[str, Address] = {}
        self.named_fields: dict[str, list[str]] = {}
        self._stacks: dict[str, list[Address]] = {}
        self._statuses = Statuses(view)
        self._names = ShortNames(objects)

    def __getitem__(self, card_id: str) -> Card:
        return self.by_address[self.addresses[card_id]]

    def of(self, address: Address) -> Card:
        """Return the card that stands for an object, which need not exist."""
        return self.by_address.get(address) or self._add(address, subject_of(address))

    def _add(self, address: Address, card_id: str) -> Card:
        resource, namespace, name = address
        row = self.view.registry.find(resource)
        obj = self.objects.get(address)
        name = VOLUME_UID_TAIL.sub("", name) if resource == "persistentvolumes" else name
        card = Card(card_id, shortened(row.kind if row else resource), name, group=namespace)
        if obj and resource == "pods":
            card.name = pod_name(obj)
        else:
            self._names.name_card(card, (resource, namespace, name))
        card.subjects = [subject_of(address)]
        if obj:
            card.subject, card.object, card.is_open = subject_of(address), path_of(address), card_id in self.opened
            card.status, card.tone = self._statuses.of(resource, obj)
            if resource in WORKLOADS:
                card.workload, card.suffix = _workload_name(obj)
            if status := release_status(obj):
                card.icon, card.short_names = "registry", []
                card.kind, card.name = tr("Helm release"), shortened(address[2].removeprefix("sh.helm.release.v1."))
                card.status, card.tone = shortened(status), TONES.get(status, "")
        else:
            card.is_missing, card.status = True, tr("not found")
        self.by_address[address], self.addresses[card_id] = card, address
        return card

    def name_fields(self, focus: Sequence[str]) -> None:
        """Record the fields that subjects such as `pod/default/web#image+env` name, by the card's id."""
        for subject in focus:
            for pattern in path_patterns([subject]) if "#" in subject else ():
                for card_id in {self.of(address).id for address in matching(self.objects, pattern)}:
                    self.named_fields.setdefault(card_id, []).extend(subject.partition("#")[2].split("+"))

    def with_template_paths(self, pod: Obj, rows: list[Row]) -> list[Row]:
        """Point each row that comes from a workload's template at that template, because a Pod is hardly editable."""
        kind, namespace, name = workload_of(pod).split("/", 2)
        resource = next((each for each in WORKLOADS if each.partition(".")[0] == f"{kind.lower()}s"), "")
        if not (workload := self.objects.get(address := (resource, namespace, name))):
            return rows
        template = template_of(resource, workload)
        return [
            replace(row, object=path_of(address), path=(*template.root.path, *row.path))
            if row.path and any(values_at(template.pod, list(map(str, row.path[:2]))))
            else row
            for row in rows
        ]

    def pods_of(self, card_id: str) -> dict[str, Obj]:
        """Return the Pods of a card, by their subject."""
        return {subject_of(pod): self.objects[pod] for pod in self._stacks.get(card_id, ())}

    def for_all_pods(self, card_id: str, row: Row) -> list[Row]:
        """Return a row that is true of the whole stack, or one for each of a few Pods if the focus names the field."""
        pods = [self.objects[pod] for pod in self._stacks[card_id]]
        if row.is_heading:
            return [stack_heading(row, pods)]
        values = [next((value for _, value in values_at(pod, row.path)), "–") for pod in pods]
        if all(each == values[0] for each in values):
            return [row]
        if not all(isinstance(each, str) for each in values):
            return [replace(row, value="", note=tr("varies by Pod"))]
        if card_id not in self.named_fields or len(pods) > LISTED_MAX:
            return [replace(row, value=shortened(",".join(sorted(set(values)))), note="")]
        return [
            replace(
                row,
                id=f"{row.id}.{index}",
                value=shortened(values[index]),
                note=name_of(pod)[1],
                object=f"pods/{key_of(pod)}",
            )
            for index, pod in enumerate(pods)
        ]

    def stack_pods(
        self, references: Sequence[Reference], separate: Collection[str], failing: Collection[str] = ()
    ) -> None:
        """Give all Pods their cards. A path in `separate` gets its own, and a subject in `failing` leaves the healthy."""
        traits = _traits(references)
        owners: dict[str, dict[Hashable, list[Address]]] = defaultdict(lambda: defaultdict(list))
        for address, pod in self.objects.items():
            if address[0] != "pods":
                continue
            owner, status = controller_of(pod), self._statuses.of("pods", pod)
            stacks = owners[f"{address[1]}/{owner['kind']}/{owner['name']}" if owner else address[1]]
            shared = status, _images(pod), frozenset(traits[address]), subject_of(address) in failing
            is_separate = path_of(address) in separate
            key: Hashable = shared if owner and not is_separate else address
            if key not in stacks and len(stacks) >= STACKS_MAX and not is_separate:
                key = status
            stacks[key].append(address)
        for name, stacks in owners.items():
            for index, (key, pods) in enumerate(stacks.items()):
                self._add_stack(subject_of(pods[0]) if key == pods[0] else f"stack/{name}/{index}", pods)

    def _add_stack(self, card_id: str, pods: list[Address]) -> None:
        """The first Pod of an open stack keeps the stack's id, so that its card closes the stack again."""
        if card_id in self.opened and len(pods) > 1:
            for pod in pods[:STACKS_MAX]:
                self._add_stack(card_id if pod == pods[0] else subject_of(pod), [pod])
            if rest := pods[STACKS_MAX:]:
                self._add_stack(f"{card_id}/rest", rest)
            return
        card = self._add(pods[0], card_id)
        self._stacks[card_id] = pods
        card.count, card.subjects = len(pods), [subject_of(pod) for pod in pods]
        self.by_address.update(dict.fromkeys(pods, card))
        card.icon, card.pods = "Pod", [replica_of(self.view, self.objects[pod]) for pod in pods]
        card.workload, card.suffix = name_of(self.objects[pods[0]])
        if not card.tone and unknown_containers(self.objects[pods[0]]):
            card.status = tr("stand-in")
        if len(pods) > SHAPES_MAX:
            card.marks, card.pods = [Slots(card.pods, len(pods))], []
        kind, namespace, name = workload_of(self.objects[pods[0]]).split("/", 2)
        own_name = card.name
        if kind != "Pod":
            self._names.name_card(card, ("deployments.apps", namespace, name))
            card.kind = trn("Pod of {kind}", "{count} Pods of {kind}", len(pods), kind=shortened(kind))
        if len(pods) == 1:
            card.name = own_name
        elif kind == "Pod":
            card.name = trn("{count} Pod", "{count} Pods", len(pods))
        card.suffix = card.suffix if len(pods) == 1 else ""

    def fold_owners(self, references: Sequence[Reference], subjects: Collection[Address]) -> None:
        """Fold an old ReplicaSet into its Deployment, and a workload into the only card that it owns.

        Without subjects, a ReplicaSet whose Pods differ folds into a failing one, so that the failure stays in sight.
        """
        kept = {*subjects}
        owned: dict[Address, list[Address]] = defaultdict(list)
        for reference in references:
            source = reference.source.address
            if reference.kind not in OWNING or reference.is_problem:
                kept.update(field.address for field in (reference.source, *reference.found))
            elif reference.kind == Kind.OWNER and reference.found and source[0] in ("pods", *WORKLOADS):
                owned[reference.found[0].address].append(source)
        kept.update(each for owner in owned if subject_of(owner) in self.opened for each in (owner, *owned[owner]))
        old = {
            each: owner
            for owner in owned
            for each in owned[owner]
            if each not in kept and each not in owned and self._is_idle(each)
        }
        for children in owned.values():
            if len(active := set(children) - old.keys()) > 1:  # as in a rollout
                kept |= active
        owned_by_kept = {each for owner in kept for each in owned.get(owner, ())}
        for resource in FOLDING_ORDER:
            for owner in [each for each in owned if each[0] == resource and each not in kept]:
                cards = {self.of(each).id for each in owned[owner] if each not in old}
                if resource == "replicasets.apps" and not subjects and owner not in owned_by_kept:
                    cards = set(sorted(each for each in cards if self[each].tone == "bad")[:1]) or cards
                if len(cards) == 1 and self.addresses[card_id := cards.pop()][0] == "pods":
                    self._fold(owner, self[card_id])
        for address, owner in old.items():
            self._fold(address, self.of(owner))

    def _is_idle(self, address: Address) -> bool:
        return address[0] == "replicasets.apps" and not self.objects[address]["spec"].get("replicas")

    def _fold(self, address: Address, card: Card) -> None:
        """A workload that lacks Pods keeps its card, unless the status of its Pods already shows that.

        If it wants another number of Pods than the card has, the card gets its slots.
        """
        obj = self.objects[address]
        status, tone = self._statuses.of(address[0], obj)
        if card.tone or tone != "wait":
            self.by_address[address] = card
            card.subjects.append(subject_of(address))
            if (
                not _workload_name(obj)[1]
                and not self._is_idle(address)
                and desired_count(self.view, obj) != card.count
            ):
                card.marks = [replace(slots, label=obj["kind"], text=status) for slots in replicas(self.view, obj)]


def _workload_name(obj: Obj) -> tuple[str, str]:
    """Split the name of a ReplicaSet or Job into that of its owner and the generated rest."""
    name, owner = obj["metadata"]["name"], controller_of(obj)
    prefix, _, suffix = name.rpartition("-")
    is_generated = owner and owner["kind"] in ("Deployment", "CronJob") and owner["name"] == prefix
    return (prefix, suffix) if is_generated else (name, "")


def _images(pod: Obj) -> Hashable:
    """Return the image and digest of each container. After a second push, one tag can stand for two digests."""
    digests = {name: status.get("imageID") for name, status in container_statuses(pod).items()}
    return tuple((container.get("image"), digests.get(container["name"])) for container in containers_of(pod["spec"]))


def _traits(references: Sequence[Reference]) -> dict[Address, set[Hashable]]:
    """Return what can tell a Pod from its siblings: the states of its references, its claims, and what selects it."""
    traits: dict[Address, set[Hashable]] = defaultdict(set)
    for reference in references:
        source = reference.source
        if source.resource != "pods":
            for field in reference.found:
                traits[field.address].add((source, reference.state))
        elif reference.state != State.MET or reference.kind == Kind.CLAIM:
            traits[source.address].add((source.path, reference.desired, reference.state, reference.actual))
    return traits
