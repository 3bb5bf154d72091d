"""Sends objects to the API server, and reports its errors with their files and lines."""

from collections.abc import Iterable
from dataclasses import replace

from core.analysis.resilience.baseline.plan import resource_of
from core.analysis.resilience.manifests.model import BadInput, Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, clone, key_of
from core.lib.kube.requests import PatchType, Request
from core.lib.language import noted
from core.simulator.jobs.runner import Runner
from core.terminal.kubectl.cli.kustomize.building import order
from core.terminal.kubectl.cli.kustomize.items import Item, maps_at
from core.terminal.kubectl.manifest import documents
from core.terminal.kubectl.manifest.errors import line_errors

BAD_SECRET = noted(
    "Secret {name} is invalid. Check its field names, the keys that its type needs, that all values are strings, "
    "and that those in data are Base64."
)


def apply_all(runner: Runner, objects: Iterable[Document]) -> None:
    """Create or patch each object. Raises BadInput."""
    if problems := [problem for _, errors in apply_valid(runner, objects) for problem in errors]:
        raise BadInput(problems)


def apply_valid(runner: Runner, objects: Iterable[Document]) -> list[tuple[Document, list[Assumption]]]:
    """Create or patch each object, and return those that the API server rejects, with its errors.

    Workloads come last, when their namespaces have ServiceAccounts. A Service that names a node port comes before one
    that could be given that port.
    """
    by_port = sorted(objects, key=lambda each: not any("nodePort" in port for port in maps_at(each.obj, "spec.ports")))
    ordered = sorted(by_port, key=lambda each: order(Item({**each.obj, "metadata": {"name": ""}})))
    rejected = []
    for are_workloads in (False, True):
        for document in ordered:
            if (document.kind in (*RESOURCES, "Job")) == are_workloads and (errors := _apply(runner, document)):
                rejected.append((document, errors))
        runner.run(1)
    return rejected


def _apply(runner: Runner, document: Document) -> list[Assumption]:
    request = replace(request_for("create", document), name="", body=clone(document.obj), is_component=False)
    if stored(runner, document):
        request = replace(request, verb="patch", name=document.name, patch_type=PatchType.STRATEGIC)
    try:
        document.obj["metadata"]["name"] = runner.execute(request)["metadata"]["name"]
    except ApiError as error:
        return located(document, line_errors(typed(document), error))
    return []


def request_for(verb: str, document: Document) -> Request:
    """Return a request for the object of a document."""
    resource = resource_of(document)
    return Request(verb, resource.name, document.namespace if resource.namespaced else "", document.name)


def stored(runner: Runner, document: Document) -> Obj | None:
    """Return the cluster's version of an object."""
    request = request_for("get", document)
    runner.host.server.cache.catch_up()
    return runner.host.server.cache.get(request.resource, request.namespace, request.name)


def patch(runner: Runner, resource: str, obj: Obj, body: Obj) -> None:
    """Send a JSON merge patch. Raises ApiError."""
    runner.execute(Request("patch", resource, *key_of(obj), body=body, patch_type=PatchType.MERGE))


def typed(document: Document) -> documents.Document:
    """Return a document in the form that kubectl's checks take."""
    return documents.Document(document.obj, resource_of(document), document.position)


def located(document: Document, errors: Iterable[documents.LineError]) -> list[Assumption]:
    """Add the file to each error. In a malformed Secret, even a key can be a value, so its errors quote nothing."""
    if document.kind == "Secret":
        return [Assumption(BAD_SECRET.format(name=document.name), document.file, line) for line, _ in errors]
    return [Assumption(f"{document.title}: {message}", document.file, line) for line, message in errors]
