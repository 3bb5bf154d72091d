"""The requests for one kind. Every write is a dry run, and names only objects of this comparison."""

from collections.abc import Iterator, Sequence
from typing import Any

import orjson
import yaml

from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import Resource
from tests.support.compare.mutations import Mutation
from tests.support.compare.servers import Call

DRY = "?dryRun=All"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
ACCEPTED = (TABLE, "application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io", "application/yaml", "text/html")
SELECTORS = (
    *(f"labelSelector={text}" for text in ("a=b", "a+in+(b,c)", "a+in+b", "!a", "a=b=c", "-a=b", "a>b", "a=b,", "a=-")),
    *(f"fieldSelector={text}" for text in ("metadata.name=x", "metadata.name!=x", "spec.x=y", "metadata.name", "=")),
)
LIST_OPTIONS = (
    *("limit=1", "limit=-1", "limit=x", "continue=x", "continue=e30", "timeoutSeconds=x", "timeout=x"),
    *("resourceVersion=x", "resourceVersion=-1", "resourceVersion=0", "sendInitialEvents=true"),
    *("resourceVersionMatch=Exact", "resourceVersionMatch=Other", "resourceVersionMatch=Exact&resourceVersion=0"),
    *("resourceVersionMatch=NotOlderThan&resourceVersion=0", "resourceVersionMatch=Exact&continue=x"),
    *("watch=1&sendInitialEvents=true", "watch=1&resourceVersionMatch=Exact", "watch=1&resourceVersion=x"),
    *("watch=1&sendInitialEvents=true&resourceVersionMatch=Exact", "watch=1&timeoutSeconds=1&resourceVersion=0"),
)
WRITE_OPTIONS = ("dryRun=Some", "fieldValidation=Other", f"fieldManager={'m' * 129}", "fieldManager=%01", "force=true")
DELETE_OPTIONS: tuple[Obj, ...] = (
    {},
    *({"propagationPolicy": policy} for policy in ("Foreground", "Background", "Orphan", "Other")),
    {"orphanDependents": True, "propagationPolicy": "Orphan"},
    *({"gracePeriodSeconds": seconds} for seconds in (0, -1, "x")),
    {"preconditions": {"uid": "other"}},
    {"preconditions": {"resourceVersion": "1"}},
)
BODIES = (b"", b"{", b"[]", b"{}", b"null", b"1", b'{"kind":"Other"}', b'{"apiVersion":"other/v1"}', b'{"metadata":1}')
LABELS = {"metadata": {"labels": {"a": "b"}}}
PATCHES: tuple[tuple[str, Any], ...] = (
    *((kind, patch) for kind in (PatchType.MERGE, PatchType.STRATEGIC) for patch in (LABELS, b"{", [], {"unknown": 1})),
    *((PatchType.MERGE, {"metadata": {key: "1"}}) for key in ("name", "namespace", "uid", "resourceVersion", "labels")),
    (PatchType.MERGE, {"kind": "Other"}),
    (PatchType.STRATEGIC, {"metadata": {"$patch": "other"}}),
    (PatchType.STRATEGIC, {"metadata": {"ownerReferences": [{"name": "a"}]}}),
    *((PatchType.JSON, [{"op": op, "path": "/a/b", "value": 1}]) for op in ("add", "remove", "test", "move", "other")),
    (PatchType.JSON, [{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}]),
    (PatchType.JSON, {}),
    ("application/json", LABELS),
)


def collection_of(row: Resource, namespace: str) -> str:
    root = f"/apis/{row.api_version}" if row.group else "/api/v1"
    return f"{root}/namespaces/{namespace}/{row.plural}" if row.namespaced else f"{root}/{row.plural}"


def creations(collection: str, sample: Obj, mutations: Sequence[Mutation]) -> Iterator[Call]:
    """Yield the requests for which the sample does not exist."""
    url, one = collection + DRY, f"{collection}/{sample['metadata']['name']}"
    yield Call("create", "POST", url, sample)
    yield Call("create from YAML", "POST", url, yaml.safe_dump(sample).encode(), "application/yaml")
    yield Call("create from text", "POST", url, sample, "text/plain")
    yield Call("create without a name", "POST", url, sample | {"metadata": {}})
    for level in ("Ignore", "Warn", "Strict"):
        yield Call(
            f"create with an unknown field, {level}", "POST", f"{url}&fieldValidation={level}", sample | {"x": 1}
        )
    yield Call("get missing", "GET", one)
    yield Call("update missing", "PUT", one + DRY, sample)
    yield Call("patch missing", "PATCH", one + DRY, LABELS, PatchType.MERGE)
    yield Call("apply missing", "PATCH", f"{one}{DRY}&fieldManager=compare", sample, PatchType.APPLY)
    yield Call("delete missing", "DELETE", one + DRY)
    for field in sample.keys() - {"metadata"}:
        yield Call(f"create without {field}", "POST", url, {key: sample[key] for key in sample if key != field})
    for mutation in mutations:
        if mutation.path[0] != "status":
            yield Call(f"create {mutation}", "POST", url, mutation.apply(sample))


def changes(row: Resource, collection: str, sample: Obj, mutations: Sequence[Mutation]) -> Iterator[Call]:
    """Yield the requests for which the sample is stored."""
    one = f"{collection}/{sample['metadata']['name']}"
    yield Call("create again", "POST", collection + DRY, sample)
    yield Call("get", "GET", one)
    yield Call("get as a table", "GET", one, accept=TABLE)
    yield Call("update", "PUT", one + DRY, sample)
    yield Call("apply", "PATCH", f"{one}{DRY}&fieldManager=other", sample, PatchType.APPLY)
    yield Call("delete", "DELETE", one + DRY)
    if "scale" in row.subresources:
        yield Call("get scale", "GET", f"{one}/scale")
        for replicas in (0, 3, -1, "x"):
            scale = {"spec": {"replicas": replicas}}
            yield Call(f"scale to {replicas}", "PATCH", f"{one}/scale{DRY}", scale, PatchType.MERGE)
    for mutation in mutations:
        changed = mutation.apply(sample)
        if mutation.path[0] == "status":  # replaces what the peer's controllers have written
            patch = [{"op": "add", "path": "/status", "value": changed["status"]}]
            yield Call(f"set {mutation}", "PATCH", f"{one}/status{DRY}", patch, PatchType.JSON)
        else:
            yield Call(f"patch {mutation}", "PATCH", one + DRY, changed, PatchType.MERGE)


def protocol(collection: str, sample: Obj) -> Iterator[Call]:
    """Yield the requests for options and media types. `collection` must be in the comparison's own namespace."""
    one = f"{collection}/{sample['metadata']['name']}"
    for query in (*SELECTORS, *LIST_OPTIONS):
        yield Call(f"list {query}", "GET", f"{collection}?{query}")
    for query in SELECTORS:
        yield Call(f"deletecollection {query}", "DELETE", f"{collection}{DRY}&{query}")
    yield Call("legacy watch", "GET", one.replace("/namespaces/", "/watch/namespaces/") + "?timeoutSeconds=1")
    yield Call("get resourceVersion=x", "GET", f"{one}?resourceVersion=x")
    yield Call("get an unknown subresource", "GET", f"{one}/other")
    for accept in ACCEPTED:
        yield Call(f"get {accept}", "GET", one, accept=accept)
        yield Call(f"list {accept}", "GET", collection, accept=accept)
    for include in ("None", "Object", "Other"):
        yield Call(f"list includeObject={include}", "GET", f"{collection}?includeObject={include}", accept=TABLE)
    for query in WRITE_OPTIONS:
        yield Call(f"update {query:.30}", "PUT", f"{one}{DRY}&{query}", sample)
        yield Call(f"patch {query:.30}", "PATCH", f"{one}{DRY}&{query}", LABELS, PatchType.MERGE)
    for body in BODIES:
        yield Call(f"create from {body.decode()!r}", "POST", collection + DRY, body)
        yield Call(f"update from {body.decode()!r}", "PUT", one + DRY, body)
        yield Call(f"apply from {body.decode()!r}", "PATCH", f"{one}{DRY}&fieldManager=other", body, PatchType.APPLY)
    for content_type, patch in PATCHES:
        yield Call(f"{content_type} {patch}", "PATCH", one + DRY, patch, content_type)
    for options in DELETE_OPTIONS:  # Kubernetes ignores the query of a deletion that has a body
        yield Call(f"delete {orjson.dumps(options).decode()}", "DELETE", one + DRY, options | {"dryRun": ["All"]})
