"""The subjects of questions. Each has the address of its panel, such as `pod/default/web-0`.

Users can name one as in kubectl: `deployment/web`, `pvc/shop/data`, `etcd`. The default namespace is `default`.
"""

from dataclasses import dataclass, field

from core.analysis.references.model import Address, Field
from core.analysis.why.availability import name_of, panel_of
from core.analysis.why.formatting import capitalized
from core.analysis.why.view import Part, View
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.resources import REGISTRY, Resource, home_of
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, CLASSES, VOLUMES
from core.lib.kube.unreadable import ControlFlow
from core.lib.language import tr, trc
from core.linux.network.topology import Walk

OBJECT = "object"
PANELS = {
    # resource → the word by which its panel is opened; all others are objects
    "pods": "pod",
    "nodes": "node",
    "services": "service",
    "horizontalpodautoscalers.autoscaling": "autoscaler",
    CLAIMS: "claim",
    VOLUMES: "volume",
    CLASSES: "storageclass",
    ATTACHMENTS: "attachment",
}
RESOURCES = {word: resource for resource, word in PANELS.items()}
ETCD, MEMBER, APISERVER, PACKET = "etcd", "member", "apiserver", "packet"
NAMESPACE = "default"


class UnknownSubject(ControlFlow, LookupError):
    """The subject does not exist."""


@dataclass(frozen=True, slots=True)
class Subject:
    """What a question is asked about.

    address   of its panel
    kind      `pods`, `deployments.apps` …; for a component, the first word of its address
    name      what sentences call it; empty for the first subject of a chain, which is `it`
    obj       the object, if it is one
    walk      of a packet: where it went
    """

    address: str
    kind: str
    name: str = ""
    obj: Obj = field(default_factory=dict)
    walk: Walk | None = None

    @property
    def key(self) -> Key:
        """The object's namespace and name."""
        return key_of(self.obj)

    @property
    def source(self) -> Address:
        """The object's address in the table of references."""
        return self.kind, *self.key

    def field_at(self, *path: str | int) -> Field:
        """Return a field of the object."""
        return Field(*self.source, path)

    @property
    def first(self) -> str:
        """As the subject with which a sentence begins, `{subject}` in messages. A proper name stays as it is."""
        if not self.name:
            return _pronouns(self.kind)[0]
        return self.name if self.obj or self.kind in (ETCD, MEMBER) else capitalized(self.name)

    @property
    def it(self) -> str:
        """Within a sentence, `{object}` in messages: a language with cases makes it the direct object."""
        return self.name or _pronouns(self.kind)[1]


def _pronouns(kind: str) -> tuple[str, str]:
    """As subject and as object. In other languages kinds have genders."""
    known = {
        "pods": (trc("a pod, as subject", "It"), trc("a pod, as object", "it")),
        "nodes": (trc("a node, as subject", "It"), trc("a node, as object", "it")),
        CLAIMS: (trc("a claim, as subject", "It"), trc("a claim, as object", "it")),
    }
    return known.get(kind, (trc("anything, as subject", "It"), trc("anything, as object", "it")))


def address_of(resource: str, key: Key) -> str:
    """The panel of an object."""
    word = PANELS.get(resource)
    return f"{word}/{key}" if word else f"{OBJECT}/{resource}/{key}"


def subject_at(view: View, address: str, *, is_named: bool = False, walk: Walk | None = None) -> Subject:
    """Raises UnknownSubject."""
    word, _, rest = address.partition("/")
    if word == OBJECT:
        resource, _, rest = rest.partition("/")
    else:
        resource = RESOURCES.get(word, "")
    if resource:
        return _object(view, resource, rest, is_named)
    name = tr("the packet") if walk is not None else _name(view, address)
    if not name:
        raise UnknownSubject(tr("{name} does not exist in this cluster", name=address.rstrip("/")))
    return Subject(address, word, name if is_named else "", walk=walk)


def _object(view: View, resource: str, path: str, is_named: bool) -> Subject:
    namespace, _, name = path.rpartition("/")
    key = Key(namespace, name)
    obj = view.objects.get(resource, *key) if view.registry.find(resource) else None
    if obj is None:
        raise UnknownSubject(tr("{resource} {key} not found", resource=resource, key=key))
    return Subject(address_of(resource, key), resource, name if is_named else "", obj)


def _name(view: View, address: str) -> str:
    """Return the display name of a component, or an empty string if it does not exist."""
    if address == f"{ETCD}/":
        return ETCD
    word, _, name = address.partition("/")
    if word == MEMBER:
        return name if any(row["name"] == name for row in view.status["etcd"]["members"]) else ""
    part = part_at(view, address)
    return name_of(part) if part is not None else ""


def part_at(view: View, address: str) -> Part | None:
    """The process whose panel that is."""
    return next((part for part in view.parts.values() if panel_of(part.target) == address), None)


def named(text: str) -> str:
    """Return the address for a name that a user typed. Raises UnknownSubject for an unknown kind."""
    word, _, rest = text.partition("/")
    if word in (OBJECT, MEMBER, PACKET, "component", "controllers"):
        return text
    if row := _resource(word):
        if not rest:
            raise UnknownSubject(
                tr(
                    "specify which {kind}, in the form {form}",
                    kind=row.singular,
                    form=f"{row.singular}/{'NAMESPACE/' * row.namespaced}NAME",
                )
            )
        namespace, _, name = rest.rpartition("/")
        return address_of(row.name, Key(home_of(row.name, namespace or NAMESPACE), name))
    if text.startswith("etcd-"):
        return f"{MEMBER}/{text}"
    if word in (ETCD, APISERVER, "scheduler") and not rest:
        return f"{word}/"
    raise UnknownSubject(
        tr(
            "unknown kind {word!r}; use a form such as pod/NAMESPACE/NAME, deployment/NAME, node/NAME or etcd",
            word=word,
        )
    )


def _resource(word: str) -> Resource | None:
    """As a panel is opened, or as kubectl understands it: plural, singular, a short name."""
    if word in RESOURCES:
        return REGISTRY[RESOURCES[word]]
    word = word.lower()
    return next(
        (
            row
            for row in REGISTRY.values()
            if row.is_stored and not row.stored_as and word in (row.name, row.plural, row.singular, *row.short_names)
        ),
        None,
    )
