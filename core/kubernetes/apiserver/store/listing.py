"""Serves list requests, with selectors, and with pagination that stays consistent while the cluster changes.

A page's `continue` token names the revision the first page was read at and the key to go on from, in the real server's
form. An older revision comes from undoing the changes in the watch cache's window, or else from etcd. A compacted revision
is answered with 410, and the client starts over. Reference: apiserver `pkg/storage/continue.go`, `etcd3/store.go`.
"""

import base64
import binascii
import re
from bisect import bisect_left
from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, Protocol

import orjson

from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.configuration import Configuration
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.apiserver.store import listoptions
from core.kubernetes.apiserver.store.kubelets import Kubelets
from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.etcd import range_at
from core.lib.apimachinery.conversion import spoken_row
from core.lib.apimachinery.customversions import all_from_storage
from core.lib.apimachinery.fieldselectors import custom_field_selector, field_selector
from core.lib.apimachinery.labelselectors import label_selector
from core.lib.kube import nesting
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError, BadRequest, Expired, ServerTimeout
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kube.requests import Request
from core.lib.kube.resources import Resource
from core.models import Cluster, Revision
from core.models.store import store

BAD_REVISION = 'resourceVersion: Invalid value: "{text}": strconv.ParseUint: parsing "{text}": invalid syntax'
BAD_NUMBER = 'strconv.ParseInt: parsing "{text}": invalid syntax'
WITH_CONTINUE = "specifying resource version is not allowed when using continue"
TOO_OLD = "The resourceVersion for the provided list is too old."
CONTINUE_TOO_OLD = (
    "The provided continue parameter is too old to display a consistent list result. You can start a new list without the"
    " continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing"
    " with the provided token results in an inconsistent list - objects that were created, modified, or deleted between"
    " the time the first chunk was returned and now may show up in the list."
)
TOKEN_INVALID = "invalid continue token: continue key is not valid: {why}"
TOO_LARGE_REVISION = "Timeout: Too large resource version: {wanted}, current: {current}"

REVISION_MAX = 2**63 - 1
TOKEN_MAX = 4096
COMPACTION_INTERVAL = 300  # virtual seconds


class ReadSource(Protocol):
    """The source of objects for a read: the current `Batch` with its staged writes, or the watch cache alone."""

    cache: WatchCache
    authorizer: Authorizer
    trace: Trace
    kubelets: Kubelets | None
    configuration: Configuration

    @property
    def revision(self) -> int:
        """The etcd revision at which all objects are read."""

    @property
    def registry(self) -> Registry:
        """The cluster's resources at that revision."""

    def find(self, resource: str, namespace: str, name: str) -> Obj | None:
        """Return the object with this namespace and name, or None."""

    def all(self, resource: str, namespace: str = "") -> Iterable[Obj]:
        """Return the objects of a resource in `namespace`, or in all namespaces if that is empty."""

    def ordered(self, row: Resource, namespace: str) -> list[Obj]:
        """Return a new list of those objects, in the order of a response."""


Predicate = Callable[[Obj], bool]


def answer(row: Resource, request: Request, view: ReadSource) -> Obj:
    """The List object a request asks for."""
    options = request.options
    limit = _parse_limit(options.get("limit"))
    token = options.get("continue") or ""
    wanted = parse_revision(options.get("resourceVersion"))
    listoptions.check(options, is_watch=False)
    matches = predicate(row, request)
    start, revision = "", view.revision
    if token:
        if wanted not in (None, 0):
            raise BadRequest(WITH_CONTINUE)
        at, start = _parse_token(token)
        if at < 0:
            objects = view.ordered(row, request.namespace)
        else:
            objects, revision = in_order(row, _at(row, request, view, at, _expired_token(start))), at
    elif options.get("resourceVersionMatch") == "Exact" or (
        wanted and limit and not options.get("resourceVersionMatch")
    ):
        assert wanted is not None
        objects, revision = in_order(row, _at(row, request, view, wanted, Expired(TOO_OLD))), wanted
    else:
        check_revision(options.get("resourceVersion"), view.revision)
        objects = view.ordered(row, request.namespace)
    if isinstance(row, CustomResource):
        objects = list(all_from_storage(row, objects))
    return _page(row, request, objects, revision, start, limit, matches)


def predicate(row: Resource, request: Request) -> Predicate | None:
    """Return a filter for a request's label selector, field selector and name, or None if it has none. Raises BadRequest."""
    labels, fields = request.options.get("labelSelector") or "", request.options.get("fieldSelector") or ""
    if not isinstance(labels, str) or not isinstance(fields, str):
        raise BadRequest("selectors must be strings")
    tests: list[Predicate] = []
    if labels:
        by_label = label_selector(labels)
        tests.append(lambda obj: by_label(obj["metadata"].get("labels") or {}))
    if fields and isinstance(row, CustomResource):
        tests.append(custom_field_selector(fields, row))
    elif fields:
        tests.append(field_selector(fields, spoken_row(row, request).name))
    if request.name:
        tests.append(lambda obj: obj["metadata"]["name"] == request.name)
    if not tests:
        return None
    return tests[0] if len(tests) == 1 else lambda obj: all(test(obj) for test in tests)


def parse_revision(text: Any, prefix: str = "invalid resource version: ") -> int | None:
    """A resourceVersion option; None when it is not given. Raises BadRequest."""
    if text is None or text == "":
        return None
    text = str(text)
    if not (text.isascii() and text.isdigit() and len(text) < 20):
        raise BadRequest(prefix + BAD_REVISION.format(text=text))
    return min(int(text), REVISION_MAX)


def check_revision(text: Any, current: int) -> None:
    """Raise ServerTimeout if the requested resourceVersion is newer than the `current` revision."""
    wanted = parse_revision(text, prefix="")
    if wanted is not None and wanted > current:
        message = TOO_LARGE_REVISION.format(wanted=wanted, current=current)
        cause = {"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}
        raise ServerTimeout(message, details={"causes": [cause]}, retry_after=1)


def collection(row: Resource, items: list[Obj], revision: int) -> Obj:
    """Return a List object, such as a PodList, with these items and this resourceVersion."""
    return {
        "kind": row.list_kind,
        "apiVersion": row.api_version,
        "metadata": ({"continue": ""} if isinstance(row, CustomResource) else {}) | {"resourceVersion": str(revision)},
        "items": items,
    }


def order(row: Resource, obj: Obj) -> str:
    """Return an object's sort key in a list: `namespace/name`, as in its etcd key."""
    meta = obj["metadata"]
    return f"{meta.get('namespace', '')}/{meta['name']}" if row.namespaced else str(meta["name"])


def in_order(row: Resource, objects: Iterable[Obj]) -> list[Obj]:
    """Return the objects sorted by `order`."""
    return sorted(objects, key=partial(order, row))


def _page(
    row: Resource,
    request: Request,
    found: list[Obj],
    revision: int,
    start: str,
    limit: int,
    matches: Predicate | None,
) -> Obj:
    prefix = f"{request.namespace}/" if request.namespace and row.namespaced else ""
    key = partial(order, row)
    if start:
        found = found[bisect_left(found, prefix + start, key=key) :]
    if matches is not None:
        found = list(filter(matches, found))
    page = found[:limit] if limit else found
    result = collection(row, page, revision)
    if len(page) < len(found):
        last = key(page[-1]).removeprefix(prefix)
        result["metadata"]["continue"] = _token(revision, f"/{last}\0")
        if matches is None:
            result["metadata"]["remainingItemCount"] = len(found) - len(page)
    return result


def _at(row: Resource, request: Request, view: ReadSource, revision: int, expired: ApiError) -> Iterable[Obj]:
    """The objects as of `revision`."""
    current = view.cache.revision
    if revision > current:
        check_revision(revision, current)
    cluster = store.cluster(view.cache.cluster_id)
    if revision < cluster.compacted or _has_expired(cluster, revision):
        raise expired
    with view.cache.lock:
        objects = dict(view.cache.objects.get(row.name, {}))
        try:
            events = view.cache.since(revision)
        except Expired:
            prefix = row.storage_key(request.namespace, "") if request.namespace else row.storage_prefix
            changes, _ = range_at(cluster, prefix, revision)
            return [Stored(change.value, change.revision).object for change in changes if change.value is not None]
    for event in reversed(events):
        if event.resource != row.name:
            continue
        if event.then is None:
            objects.pop(event.key, None)
        else:
            objects[event.key] = event.then
    return [one.object for key, one in objects.items() if not request.namespace or key.namespace == request.namespace]


def _has_expired(cluster: Cluster, revision: int) -> bool:
    """Whether a real API server would have compacted the revision. etcd keeps it longer here, for the dashboard.

    Each compaction drops what was outdated at the one before. The newest write stands for the current time.
    """
    later = (
        Revision.objects.filter(cluster=cluster, revision__gt=revision)
        .order_by("revision")
        .values_list("time", flat=True)
    )
    if (outdated := later.first()) is None:
        return False
    return (later.last() or outdated) // COMPACTION_INTERVAL - outdated // COMPACTION_INTERVAL >= 2


def _parse_limit(value: Any) -> int:
    if value is None or value == "":
        return 0
    text = str(value)
    digits = text[1:] if text[:1] in "+-" else text
    if isinstance(value, bool) or not (digits.isascii() and digits.isdigit()):
        raise BadRequest(BAD_NUMBER.format(text=text))
    return max(0, int(text)) if len(text) < 20 else REVISION_MAX


def _token(revision: int, start: str) -> str:
    text = orjson.dumps({"v": "meta.k8s.io/v1", "rv": revision, "start": start})
    return base64.urlsafe_b64encode(text).decode().rstrip("=")


def _parse_token(token: Any) -> tuple[int, str]:
    """(revision, key to start from, relative to the list) of a continue token. Raises BadRequest."""
    if not isinstance(token, str) or len(token) > TOKEN_MAX:
        raise BadRequest(TOKEN_INVALID.format(why="the token was not issued by this server"))
    illegal = re.search("[^-_A-Za-z0-9]", token)
    if illegal or len(token) % 4 == 1:
        position = illegal.start() if illegal else len(token) - 1
        raise BadRequest(TOKEN_INVALID.format(why=f"illegal base64 data at input byte {position}"))
    try:
        data = nesting.loads(base64.b64decode(token + "=" * (-len(token) % 4), altchars=b"-_", validate=True))
        version, revision, start = data.get("v", ""), data.get("rv"), data.get("start")
    except ValueError, binascii.Error, AttributeError:
        raise BadRequest(TOKEN_INVALID.format(why="the token was not issued by this server")) from None
    if version != "meta.k8s.io/v1":
        raise BadRequest(TOKEN_INVALID.format(why=f"server does not recognize this encoded version {version}"))
    if not isinstance(start, str) or type(revision) is not int or revision == 0:
        raise BadRequest(TOKEN_INVALID.format(why="incorrect encoded start resourceVersion (version meta.k8s.io/v1)"))
    return revision, start.removeprefix("/")


class ExpiredToken(Expired):
    """The 410 error for an expired `continue` token. It has a new token, for clients that accept an inconsistent list."""

    def __init__(self, token: str) -> None:
        super().__init__(CONTINUE_TOO_OLD)
        self.token = token

    @property
    def status(self) -> Obj:
        """The Status object, with a new `continue` token that resumes the list at the latest revision."""
        return super().status | {"metadata": {"continue": self.token}}


def _expired_token(start: str) -> ExpiredToken:
    return ExpiredToken(_token(-1, start))
