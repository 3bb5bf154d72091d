"""Turns references between objects into links between cards, each with the two rows that it joins."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from core.analysis.references.inputs import LABELS
from core.analysis.references.model import Field, Kind, Reference, State
from core.lib.kube.objects import is_deleting
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.containers import named_row
from core.web.dashboard.application.fields import HIDDEN, field_row, shortened
from core.web.dashboard.application.model import Edge, Row, Tone

MESSAGE_MAX = 240
TARGET_FIRST = frozenset(
    {
        *(Kind.VARIABLE, Kind.MOUNT, Kind.PULL_SECRET, Kind.OWNER, Kind.RELEASE, Kind.DEFINITION),
        *(Kind.PARENT, Kind.CLASS, Kind.TLS, Kind.CLAIM_REF, Kind.SUBJECT),
    }
)
"""The kinds whose target is drawn on the left, so that values, ownership and requests all flow to the right."""
WITHOUT_ROWS = frozenset({Kind.OWNER, Kind.RELEASE, Kind.DEFINITION, Kind.SCALE_TARGET, Kind.VOLUME})
"""The kinds that join whole cards, unless something is wrong."""
ONLY_IF_BROKEN = frozenset({Kind.WORKLOAD_SELECTOR, Kind.PROBE, Kind.METRIC, Kind.SERVICE_NAME})
KEYS: dict[str, str] = {Kind.CLAIM: "claimName:", Kind.QUOTA: "Pod:"}
TONES: dict[str, Tone] = {State.WAITING: "wait", State.STALE: "wait", State.BROKEN: "bad"}
STALE_LABELS: dict[str, str] = {Kind.VARIABLE: marked("read once, at the start"), Kind.MOUNT: marked("not synced")}
"""A link gets its label only when it is stale, because labs ask students to predict that."""


@dataclass(frozen=True, slots=True)
class Link:
    """An edge and the rows at its left and right end. `kind` is that of its reference."""

    edge: Edge
    kind: str = Kind.CALL
    left: Row | None = None
    right: Row | None = None

    @property
    def ends(self) -> tuple[str, str]:
        """The id of the card that has the reference, and that of its target."""
        left, right = self.edge.source, self.edge.target
        return (right, left) if self.kind in TARGET_FIRST else (left, right)

    @property
    def is_unmet(self) -> bool:
        """Whether it is waiting, stale or broken."""
        return self.edge.state in TONES


def links_of(cards: Cards, references: Iterable[Reference]) -> Iterator[Link]:
    """Yield each link once, however many Pods of a stack have it. One without a target starts and ends at its card."""
    seen = set[object]()
    for reference in references:
        is_unmet = reference.state in TONES
        if not _is_drawn(cards, reference):
            continue
        source = cards.of(reference.source.address).id
        targets = (reference.missing,) if reference.missing else reference.found
        for field in targets or (Field(*reference.source.address),):
            target = cards.of(field.address).id
            key = (source, target, reference.kind, reference.state, reference.source[3:], field.path)
            if key not in seen and (source != target or is_unmet):
                seen.add(key)
                yield _link(cards, reference, field)


def _is_drawn(cards: Cards, reference: Reference) -> bool:
    if reference.state == State.BROKEN or reference.kind in ONLY_IF_BROKEN:
        return reference.is_problem
    if reference.kind == Kind.OWNER and reference.found and reference.found[0].resource == "replicasets.apps":
        return not cards.of(reference.found[0].address).object.startswith("pods/")  # folded into one of its Pods
    if reference.kind == Kind.STORAGE_CLASS:  # a bound claim leads to its class through its volume
        return not cards.objects.get(reference.source.address, {}).get("spec", {}).get("volumeName")
    return True


def _link(cards: Cards, reference: Reference, field: Field) -> Link:
    source, target = cards.of(reference.source.address), cards.of(field.address)
    tone = TONES.get(reference.state, "")
    if target.is_missing:
        target.subject, target.tone = source.subject, tone
    has_rows = tone or reference.kind not in WITHOUT_ROWS
    own, found = (_source_row(reference), _target_row(reference, field)) if has_rows else (None, None)
    if own:
        own.tone = tone
    if found and tone == "bad" and not target.is_missing:
        found.tone = tone
    edge = Edge(source.id, target.id, state=reference.state, message=shortened(reference.message, MESSAGE_MAX))
    if reference.state == State.STALE:
        edge.label = tr(STALE_LABELS.get(reference.kind, ""))
    if reference.state == State.MET and _is_unready_endpoint(cards, reference, field):
        edge.state = State.WAITING
    if reference.kind == Kind.HOST:
        edge.label = tr("assumed")
    if reference.kind in TARGET_FIRST:
        return Link(replace(edge, source=target.id, target=source.id), reference.kind, found, own)
    return Link(edge, reference.kind, own, found)


def _is_unready_endpoint(cards: Cards, reference: Reference, field: Field) -> bool:
    if (reference.source.resource, field.resource) != ("services", "pods") or field.address not in cards.objects:
        return False
    service, pod = cards.objects[reference.source.address], cards.objects[field.address]
    return not service["spec"].get("publishNotReadyAddresses") and (is_deleting(pod) or not is_ready(pod))


def _source_row(reference: Reference) -> Row | None:
    path, name = reference.source.path, reference.source.value
    if reference.kind == Kind.PROBE:
        return replace(field_row(path[:-2], f":{reference.desired}"), path=path)
    if reference.kind in KEYS:
        return replace(named_row(path, reference.desired, reference.desired), key=KEYS[reference.kind])
    if reference.kind not in (Kind.VARIABLE, Kind.MOUNT):
        return field_row(path, reference.desired) if path else None
    is_secret = any(field.resource == "secrets" for field in reference.found)
    value = HIDDEN if is_secret else reference.actual or ""
    if reference.state == State.BROKEN:
        value = f"← {reference.desired}"
    row = named_row(path, f"${name or '*'}" if reference.kind == Kind.VARIABLE else name, value)
    row.note = tr("old value") if reference.state == State.STALE else ""
    return row


def _target_row(reference: Reference, field: Field) -> Row | None:
    if reference.missing and reference.found:
        return named_row((), tr("available:"), ", ".join(each.value for each in reference.found))
    if not field.path or (field.path == LABELS and not field.value and reference.state != State.BROKEN):
        return None
    if reference.kind in (Kind.TARGET_PORT, Kind.PROBE):
        unknown = "?" if reference.state == State.UNKNOWN else "–"
        return named_row(field.path, tr("listens on"), field.value or unknown)
    return field_row(field.path, HIDDEN if field.resource == "secrets" else field.value)
