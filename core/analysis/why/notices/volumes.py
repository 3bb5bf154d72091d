"""Notices about a prepared volume that a claim has passed over."""

from collections.abc import Iterator
from difflib import SequenceMatcher
from functools import cache, partial
from typing import NamedTuple

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, holds
from core.analysis.why.claim import cannot_be_bound
from core.analysis.why.mismatches import editable_field, path_text, with_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.shared_sentences import REMOVE_CLAIM_REF
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.analysis.why.volume_obstacles import (
    CLASS_PATH,
    Obstacle,
    class_advice,
    obstacles_between,
    with_class_correction,
)
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj, annotations_of, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.quantities import compare
from core.lib.kube.storage import (
    CLAIMS,
    PROVISIONED_BY,
    SELECTED_NODE,
    VOLUMES,
    by_claim,
    claimed_by,
    class_of,
    is_bound,
    is_reachable,
    phase_of,
)
from core.lib.kube.volumematching import TOO_SMALL, best_match, is_reserved_for
from core.lib.language import marked, tr

VOLUMES_MAX, CLAIMS_MAX = 20, 100  # the newest ones, which are compared with each other
CLAIM_REF_PATH = "spec", "claimRef"


class NearMiss(NamedTuple):
    """A claim, an unused volume that was probably meant for it, and what keeps them apart."""

    claim: Obj
    volume: Obj
    obstacles: tuple[Obstacle, ...]

    @property
    def distance(self) -> tuple[bool, int, bool]:
        """How much their fields differ."""
        is_named = _reserved_name(self.volume) == key_of(self.claim).name
        return not is_named, len(self.obstacles), not _have_same_size(self.volume, self.claim)

    @property
    def similarity(self) -> float:
        """How similar their names are. It decides only between pairs of the same distance."""
        return SequenceMatcher(None, key_of(self.claim).name, key_of(self.volume).name).ratio()


def passed_over_volumes(view: View) -> Iterator[Notice]:
    """Yield each unused volume once, on the claim that is nearest to it."""
    misses = sorted(_near_misses(view), key=lambda each: (each.distance, -each.similarity))
    users = cache(partial(_users_by_claim, view))
    paired: set[Key] = set()
    for miss in misses:
        claim, volume = key_of(miss.claim), key_of(miss.volume)
        if paired.isdisjoint((claim, volume)):
            paired.update((claim, volume))
            if cannot_be_bound(view, miss.claim):  # its explanation compares it with the volume
                continue
            workloads = (editable_field(view, pod) for pod in users().get(str(claim), ()))
            panels = dict.fromkeys(address_of(each.resource, Key(each.namespace, each.name)) for each in workloads)
            clause = _clause(view, miss, is_certain=_is_certain(miss, misses))
            related = address_of(VOLUMES, volume), *panels
            yield Notice(NoticeKind.PASSED_OVER_VOLUME, address_of(CLAIMS, claim), clause, related)


def _near_misses(view: View) -> Iterator[NearMiss]:
    volumes = _newest(unreadable.select(_is_unused, view.objects.all(VOLUMES)), VOLUMES_MAX)
    if not volumes:
        return
    claims = view.objects.all(CLAIMS)
    requested = {claim["spec"].get("volumeName") for claim in claims}
    candidates = []
    for claim in _newest(unreadable.select(partial(_has_no_prepared_volume, view), claims), CLAIMS_MAX):
        if not is_bound(claim) and (match := best_match(volumes, claim)):
            requested.add(key_of(match).name)
        else:
            candidates.append(claim)
    classes_in_use = {class_of(claim) for claim in claims}
    for volume in volumes:
        for claim in candidates if key_of(volume).name not in requested else ():
            if _existed_in_time(view, volume, claim):
                miss = NearMiss(claim, volume, tuple(_obstacles(view, volume, claim)))
                if miss.obstacles and _is_near(view, miss, classes_in_use):
                    yield miss


def _newest(objects: list[Obj], most: int) -> list[Obj]:
    return sorted(objects, key=_created, reverse=True)[:most]


def _created(obj: Obj) -> str:
    return str(obj["metadata"].get("creationTimestamp", ""))


def _is_unused(volume: Obj) -> bool:
    """A provisioned volume counts only if it keeps the data of a deleted claim."""
    if PROVISIONED_BY in annotations_of(volume):
        return phase_of(volume) == "Released" and volume["spec"].get("persistentVolumeReclaimPolicy") == "Retain"
    return phase_of(volume) in ("Available", "Released")


def _has_no_prepared_volume(view: View, claim: Obj) -> bool:
    """The claim of an ephemeral volume is meant to get a new one."""
    if is_deleting(claim) or (controller_of(claim) or {}).get("kind") == "Pod":
        return False
    if is_bound(claim):
        return PROVISIONED_BY in annotations_of(_bound_volume(view, claim) or {"metadata": {}})
    return not claim["spec"].get("volumeName")


def _bound_volume(view: View, claim: Obj) -> Obj | None:
    return view.objects.get(VOLUMES, "", claim["spec"]["volumeName"]) if is_bound(claim) else None


def _existed_in_time(view: View, volume: Obj, claim: Obj) -> bool:
    """A claim that already had its volume has passed over nothing."""
    provisioned = _bound_volume(view, claim)
    return provisioned is None or _created(volume) <= _created(provisioned)


def _obstacles(view: View, volume: Obj, claim: Obj) -> Iterator[Obstacle]:
    if is_reserved_for(volume, claim):  # the binder then compares only the size
        yield from (each for each in obstacles_between(view, volume, claim) if each.message == TOO_SMALL)
        return
    if claimed_by(volume):
        yield _reservation(volume, claim)
    yield from obstacles_between(view, volume, claim)
    node = view.objects.get("nodes", "", annotations_of(claim).get(SELECTED_NODE, ""))
    if node and not is_reachable(volume, key_of(node).name, labels_of(node)):
        field = Field.of(VOLUMES, volume, ("spec", "nodeAffinity"))
        text = marked("The nodeAffinity of the PersistentVolume {name} excludes {node}, the node of the claim's Pod")
        yield Obstacle(tr(text, name=field.name, node=key_of(node).name), field, Field.of("nodes", node))


def _reservation(volume: Obj, claim: Obj) -> Obstacle:
    field = Field.of(VOLUMES, volume, CLAIM_REF_PATH, claimed_by(volume))
    if phase_of(volume) == "Released":
        text = marked("The PersistentVolume {name} is still reserved for the deleted claim {claim}")
    else:
        text = marked("The PersistentVolume {name} is reserved for the claim {claim}")
    found = Field.of(CLAIMS, claim, (), str(key_of(claim)))
    return Obstacle(tr(text, name=field.name, claim=field.value), field, found)


def _is_near(view: View, miss: NearMiss, classes_in_use: set[str]) -> bool:
    """Return whether the volume names the claim, or else differs in at most one field that the user has written."""
    claim, volume, obstacles = miss
    if reserved := claimed_by(volume):
        if reserved == str(key_of(claim)):
            return True
        namespace, _, name = reserved.partition("/")
        if PROVISIONED_BY in annotations_of(volume) or view.objects.get(CLAIMS, namespace, name):
            return False
        return len(obstacles) == 1 or (name == key_of(claim).name and phase_of(volume) == "Available")
    is_spare = class_of(volume) != class_of(claim) and class_of(volume) in classes_in_use
    if is_spare and not _have_same_size(volume, claim):
        return False
    return sum(not each.is_defaulted for each in obstacles) <= 1


def _is_certain(miss: NearMiss, misses: list[NearMiss]) -> bool:
    """Return whether nothing but the class keeps the two apart, and no pair that is as near suggests another edit."""
    others = [each for each in misses if each is not miss and each.distance <= miss.distance]
    classes = {class_of(each.volume) for each in (miss, *others) if each.claim is miss.claim}
    claims = {key_of(each.claim) for each in (miss, *others) if each.volume is miss.volume}
    volumes = {key_of(each.volume) for each in (miss, *others) if each.claim is miss.claim}
    return len(miss.obstacles) == 1 and len(classes) == 1 and len(claims) <= len(volumes)


def _clause(view: View, miss: NearMiss, *, is_certain: bool) -> Clause:
    claim, volume, obstacles = miss
    names = {"claim": key_of(claim).name, "name": key_of(volume).name}
    if is_bound(claim):
        text = marked("The claim {claim} got a new, empty volume instead of the PersistentVolume {name}")
    else:
        text = marked("The claim {claim} will not use the PersistentVolume {name}")
    first = obstacles[0]
    clause = holds(
        ". ".join([tr(text, **names), *(each.text for each in obstacles)]),
        address_of(first.field.resource, Key(first.field.namespace, first.field.name)),
        path_text(first.field.path),
        cited=[Field.of(VOLUMES, volume).address],
        fields=[field for each in obstacles for field in (each.field, each.found)],
    )
    clause = with_field(view, clause, first.field, first.field.value, first.found.value, _advice(view, miss))
    return with_class_correction(view, clause, claim, first) if is_certain else clause


def _advice(view: View, miss: NearMiss) -> str:
    claim, volume, obstacles = miss
    name, paths = key_of(volume).name, [each.field.path for each in obstacles]
    sentences = []
    if CLAIM_REF_PATH in paths:
        sentences.append(tr(REMOVE_CLAIM_REF))
    if paths == [CLASS_PATH]:
        sentences.append(class_advice(obstacles[0]))
    elif paths != [CLAIM_REF_PATH]:
        sentences.append(tr("To use {name}, make the claim and the volume agree in each of these fields.", name=name))
    if provisioned := _bound_volume(view, claim):
        if paths != [CLASS_PATH]:
            sentences.append(tr("Then delete the claim and create it again, because a bound claim keeps its volume."))
        if provisioned["spec"].get("persistentVolumeReclaimPolicy") != "Retain":
            sentences.append(tr("Copy the data that you need first: deleting the claim deletes its current volume."))
    return " ".join(sentences)


def _users_by_claim(view: View) -> dict[str, list[Field]]:
    users: dict[str, list[Field]] = {}
    for pod in view.objects.all("pods"):
        for key in by_claim(pod):
            users.setdefault(key, []).append(Field.of("pods", pod))
    return users


def _reserved_name(volume: Obj) -> str:
    return claimed_by(volume).partition("/")[2]


def _have_same_size(volume: Obj, claim: Obj) -> bool:
    return compare(volume["spec"]["capacity"]["storage"], claim["spec"]["resources"]["requests"]["storage"]) == 0
