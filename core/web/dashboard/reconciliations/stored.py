"""The stored objects that a reconciliation is about, as a tree of each object's controlling owner."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, controller_of, key_of
from core.web.dashboard.inspect.follow.words import SUBJECTS
from core.web.dashboard.inspect.veil import SECRETS
from core.web.dashboard.reconciliations.writes import Action, Write, fact_of

ROWS_MAX = 12
FIELDS_MAX = 3
DEPTH_MAX = 6  # ownerReferences can form a cycle
DEPENDENTS = ("replicasets.apps", "jobs.batch", "pods", "endpointslices.discovery.k8s.io")


@dataclass(frozen=True, slots=True)
class Row:
    """One object in the tree.

    subject   the address of its panel
    parent    the subject of its owner, if that is in the tree
    owner     the name of that owner
    rank      its place in the order of importance; an owner comes before its dependents
    fact      the most informative field, such as `replicas: 2`
    fields    what the reconciliation changed
    """

    subject: str
    parent: str
    owner: str
    depth: int
    rank: int
    kind: str
    name: str
    fact: str
    is_written: bool
    is_new: bool
    fields: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Tree:
    """`rows` are in the order of the tree, and `total` also counts those left out. `workload` is the top owner."""

    workload: str = ""
    rows: tuple[Row, ...] = ()
    total: int = 0


@dataclass(frozen=True, slots=True)
class _Member:
    resource: str
    obj: Obj
    owners: tuple[str, ...] = ()  # their subjects, from the top

    @property
    def subject(self) -> str:
        return subject_of(self.resource, str(key_of(self.obj)))


def subject_of(resource: str, key: str) -> str:
    """Return the address of an object's panel."""
    return f"{SUBJECTS[resource]}/{key}" if resource in SUBJECTS else f"object/{resource}/{key}"


@isolating
def tree_of(view: ClusterView, writes: Sequence[Write], cause: Write | None) -> Tree:
    """Return the objects in `view` that have the same top owner as a written one, or else as the cause."""
    named = [each for each in (*writes, cause) if each and each.obj]  # the contents of a Secret are never read
    about = [each for each in writes if each.obj] if writes else named
    tops = list(unreadable.read_each(lambda obj: _top(view, obj), [each.obj for each in about]))
    roots = list({top.subject: top for top in tops if top}.values())
    if not roots:
        return Tree()
    members = list({each.subject: each for each in _members(view, roots, about)}.values())
    first = [subject_of(each.change.resource, each.change.name) for each in named]
    ranks = _ranks(members, first)
    written = {subject_of(each.change.resource, each.change.name): each for each in writes}
    rows = (_row(each, ranks[each.subject], written.get(each.subject)) for each in members if each.subject in ranks)
    return Tree(f"{roots[0].resource}/{key_of(roots[0].obj)}", tuple(rows), len(members))


def _top(view: ClusterView, obj: Obj) -> _Member | None:
    """Return the highest owner that still exists, or the object itself."""
    row = view.registry.find_by_kind(obj.get("apiVersion", ""), obj.get("kind", ""))
    if row is None:
        return None
    top = _Member(row.name, obj)
    for _ in range(DEPTH_MAX):
        reference = controller_of(top.obj) or {}
        row = view.registry.find_by_kind(reference.get("apiVersion", ""), reference.get("kind", ""))
        if row is None or row.name == SECRETS:
            break
        owner = view.objects.get(row.name, key_of(obj).namespace if row.namespaced else "", reference["name"])
        if owner is None or owner["metadata"]["uid"] != reference["uid"]:
            break
        top = _Member(row.name, owner)
    return top


def _members(view: ClusterView, roots: Sequence[_Member], writes: Sequence[Write]) -> Iterator[_Member]:
    """Yield the roots that exist and their dependents, each owner first."""
    dependents: dict[str, list[_Member]] = {}
    for resource in dict.fromkeys((*DEPENDENTS, *(each.change.resource for each in writes))):
        for obj in view.objects.all(resource, key_of(roots[0].obj).namespace):
            dependents.setdefault((controller_of(obj) or {}).get("uid", ""), []).append(_Member(resource, obj))

    def below(obj: Obj, owners: tuple[str, ...]) -> Iterator[_Member]:
        for each in dependents.pop(obj["metadata"]["uid"], []):
            yield _Member(each.resource, each.obj, owners)
            yield from below(each.obj, (*owners, each.subject))

    for root in roots:
        stored = view.objects.get(root.resource, *key_of(root.obj))
        if stored:
            yield _Member(root.resource, stored)
        yield from below(root.obj, (root.subject,) if stored else ())


def _ranks(members: Sequence[_Member], first: Sequence[str]) -> dict[str, int]:
    """Number the most important subjects: those in `first`, then the Pods, then the rest."""
    by_subject = {each.subject: each for each in members}
    named = [by_subject[subject] for subject in first if subject in by_subject]
    ranks: dict[str, int] = {}
    for member in (*named, *sorted(members, key=lambda each: each.resource != "pods")):
        for subject in (*member.owners, member.subject):
            if len(ranks) < ROWS_MAX:
                ranks.setdefault(subject, len(ranks))
    return ranks


def _row(member: _Member, rank: int, write: Write | None) -> Row:
    fields = tuple(each.text for each in write.fields[:FIELDS_MAX]) if write else ()
    fact = next(iter(unreadable.read_each(lambda obj: fact_of(member.resource, obj), [member.obj])), "")
    return Row(
        subject=member.subject,
        parent=member.owners[-1] if member.owners else "",
        owner=member.owners[-1].rpartition("/")[2] if member.owners else "",
        depth=len(member.owners),
        rank=rank,
        kind=member.obj["kind"],
        name=key_of(member.obj).name,
        fact=fact,
        is_written=write is not None,
        is_new=write is not None and write.action is Action.CREATED,
        fields=fields,
    )
