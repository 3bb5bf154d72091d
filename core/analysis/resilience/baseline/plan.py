"""The objects to deploy, and what is assumed about them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource, find_by_kind
from core.terminal.kubectl.cli.kustomize.items import maps_at
from core.terminal.kubectl.manifest.positions import Position


class Template(NamedTuple):
    """A Pod or a Pod template. `path` leads to its `spec` in `document`."""

    document: Document
    pod: Obj
    path: str

    @property
    def spec(self) -> Obj:
        """The Pod's spec."""
        return self.pod.get("spec") or {}

    def containers(self) -> Iterator[tuple[Obj, str]]:
        """Yield each container with its path."""
        for name in ("initContainers", "containers"):
            for index, container in enumerate(self.spec.get(name) or ()):
                yield container, f"{self.path}.{name}[{index}]"


@dataclass(slots=True)
class Plan:
    """The steps of a deployment change the objects of `documents` in place.

    placeholders  the workloads that read a Secret, a ConfigMap or a volume whose real content is unknown
    is_live       the cluster exists already, so what it lacks is really missing
    routed        `namespace/name` of the backends of routes that are not deployed
    supplied      each object that was added, after the sentence that says why
    invalid       why documents are left out;  rejected  their keys, if they are known
    mistakes      where the manifests contradict each other
    """

    documents: list[Document]
    assumptions: list[Assumption] = field(default_factory=list)
    untested: list[Assumption] = field(default_factory=list)
    placeholders: set[str] = field(default_factory=set)
    is_live: bool = False
    routed: set[str] = field(default_factory=set)
    supplied: list[tuple[Assumption, Document]] = field(default_factory=list)
    invalid: list[Assumption] = field(default_factory=list)
    rejected: set[str] = field(default_factory=set)
    mistakes: list[Assumption] = field(default_factory=list)

    def of_kind(self, *kinds: str) -> list[Document]:
        """Return the documents of some kinds."""
        return [each for each in self.documents if each.kind in kinds]

    def find(self, kind: str, name: str, namespace: str = "default") -> Document | None:
        """Return a document. Leave out the namespace for a kind that has none."""
        return next((each for each in self.of_kind(kind) if (each.name, each.namespace) == (name, namespace)), None)

    def templates(self) -> list[Template]:
        """Return the Pods and Pod templates that will run."""
        scheduled = [each for each in self.of_kind("CronJob") if not spec_of(each).get("suspend")]
        return list(map(template_of, (*self.of_kind(*RESOURCES, "Job"), *scheduled)))

    def assume(self, document: Document, path: str, message: str, /, **values: object) -> Assumption:
        """Record an assumption about a field, unless it is known already. `{object}` stands for the document."""
        note = document.note(message.format(object=document.title, **values), path)
        if all(note.text != other.text for other in self.assumptions):
            self.assumptions.append(note)
        return note

    def add(self, cause: Assumption, api_version: str, kind: str, metadata: Obj, **fields: Any) -> Document:
        """Add an assumed object. An error in it is reported at the line that needs it."""
        obj = {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}
        document = Document(obj, cause.file, Position(cause.line))
        self.documents.append(document)
        self.supplied.append((cause, document))
        return document

    def reject(self, document: Document, problems: Iterable[Assumption]) -> None:
        """Leave out an invalid object. Nothing is supplied in its place."""
        self.documents = [each for each in self.documents if each is not document]
        self.rejected.add(document.key)
        self.invalid += problems


def template_of(document: Document) -> Template:
    """Return the Pod template of a workload."""
    if document.kind == "Pod":
        return Template(document, document.obj, "spec")
    if document.kind == "CronJob":
        pod = next(maps_at(document.obj, "spec.jobTemplate.spec.template"), {})
        return Template(document, pod, "spec.jobTemplate.spec.template.spec")
    return Template(document, spec_of(document).get("template") or {}, "spec.template.spec")


def spec_of(document: Document) -> Obj:
    """Return the spec of an object that has not been validated."""
    return document.obj.get("spec") or {}


def resource_of(document: Document) -> Resource:
    """Return the resource of a document that `selection.py` has kept."""
    resource = find_by_kind(document.api_version, document.kind)
    assert resource is not None
    return resource
