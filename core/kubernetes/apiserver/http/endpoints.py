"""Serves the non-resource URLs: discovery, health, version, OpenAPI, metrics, and the keys for ServiceAccount tokens.

`ENDPOINTS` maps the first path segment to a handler, which returns None if it does not know the rest of the path.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property

import orjson

from core.kubernetes.apiserver.access.tokens import ALGORITHM, ISSUER, jwks
from core.kubernetes.apiserver.http import discovery, health, metrics, openapi, query, zpages
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.negotiation import DISCOVERY_VIEW, JSON, Form, negotiate
from core.kubernetes.apiserver.http.responses import TEXT, Answer, Header, Response, of_object, page_not_found
from core.kubernetes.apiserver.store import aggregation
from core.lib.kube import definitions
from core.lib.kube.controlplane import APISERVER
from core.lib.kube.errors import MethodNotAllowed, NotAcceptable
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kubeadm import versions
from core.lib.metrics.exposition import CONTENT_TYPE
from core.models import Cluster, State

RANGE = re.compile(r"bytes=(\d{0,12})-(\d{0,12})")
VERSION = {
    "major": "1",
    "minor": "37",
    "emulationMajor": "1",
    "emulationMinor": "37",
    "minCompatibilityMajor": "1",
    "minCompatibilityMinor": "36",
    "gitVersion": definitions.VERSION,
    "gitCommit": "",
    "gitTreeState": "clean",
    "buildDate": "2026-08-26T00:00:00Z",
    "goVersion": "none: this is cluster-viz",
    "compiler": "cpython",
    "platform": "linux/amd64",
}
PUBLIC: Header = (b"cache-control", b"public")
PUBLIC_HOUR: Header = (b"cache-control", b"public, max-age=3600")


@dataclass(frozen=True)
class Visit:
    """A request for a non-resource URL. `rest` has the path segments after the first."""

    entry: Entry
    incoming: Incoming
    first: str
    rest: tuple[str, ...]
    pretty: bool

    @property
    def address(self) -> str:
        """The request's Host header. URLs in responses use it, because the client may not reach any other address."""
        return self.incoming.header(b"host")

    @cached_property
    def registry(self) -> Registry:
        """The cluster's resources, including a definition that another process has just written."""
        self.entry.server.cache.catch_up()
        return self.entry.server.cache.registry

    def shown(self, obj: Obj | None) -> Answer | None:
        """Return `obj` as a response in the negotiated format. None stays None, and becomes a 404."""
        if obj is None:
            return None
        return of_object(obj, self.form(), pretty=self.pretty)

    def form(self) -> Form:
        """Return the response format that the client accepts: JSON or YAML, but never a Table."""
        form = negotiate(self.incoming.header(b"accept"))
        return Form(form.media_type)


Endpoint = Callable[[Visit], Answer | None]


def api(visit: Visit) -> Answer | None:
    """Serve discovery for the core API group, under `/api`."""
    match visit.rest:
        case ():
            return aggregated(visit, core=True) or visit.shown(discovery.api_versions(visit.address))
        case (version,):
            return visit.shown(discovery.resource_list("", version))
        case _:
            return None


def apis(visit: Visit) -> Answer | None:
    """Serve discovery for the named API groups, under `/apis`."""
    cache = visit.entry.server.cache
    without = aggregation.missing_addons(visit.entry.cluster, cache)
    if len(visit.rest) == 2:
        aggregation.check_served(cache, *visit.rest)
    match visit.rest:
        case ():
            return aggregated(visit, core=False) or visit.shown(
                discovery.group_list(without, visit.registry, aggregation.stale(cache))
            )
        case (group, *_) if group not in discovery.groups(without, visit.registry):
            return None
        case (group,):
            return visit.shown(discovery.group(group, visit.registry))
        case (group, version):
            return visit.shown(discovery.resource_list(group, version, visit.registry))
        case _:
            return None


def aggregated(visit: Visit, *, core: bool) -> Answer | None:
    """Return the aggregated discovery document, or None if the client did not request that format."""
    form = negotiate(visit.incoming.header(b"accept"))
    if form.view != DISCOVERY_VIEW:
        return None
    cache = visit.entry.server.cache
    without = aggregation.missing_addons(visit.entry.cluster, cache)
    body, etag = discovery.aggregated(core, without, visit.registry, aggregation.stale(cache))
    kind = f"{JSON};g=apidiscovery.k8s.io;v=v2;as={DISCOVERY_VIEW}"
    return cached(visit, body, etag, kind, [PUBLIC])


def cached(visit: Visit, body: bytes, etag: str, kind: str, headers: list[Header]) -> Response:
    """Return a document with its ETag, or status 304 if `If-None-Match` has that ETag."""
    headers = [*headers, (b"etag", etag.encode()), (b"vary", b"Accept")]
    if etag in visit.incoming.header(b"if-none-match"):
        return Response(304, b"", kind, headers)
    return Response(200, body, kind, headers)


def version_of(cluster: Cluster) -> dict[str, str]:
    """Return the version that a cluster reports. With kubeadm, it is that of the first running API server's image."""
    row = cluster.components.filter(kind=APISERVER, state=State.RUNNING).first() if cluster.is_kubeadm else None
    found = versions.parse(str(row.settings.get("version"))) if row else None
    if found is None:
        return VERSION
    minors = {"minor": found.minor, "emulationMinor": found.minor, "minCompatibilityMinor": found.minor - 1}
    return VERSION | {name: str(minor) for name, minor in minors.items()} | {"gitVersion": str(found)}


def version(visit: Visit) -> Answer | None:
    """Serve `/version`, which `kubectl version` prints."""
    return visit.shown(version_of(visit.entry.cluster)) if not visit.rest else None


def healthy(visit: Visit) -> Answer | None:
    """`/healthz`, `/livez`, `/readyz`, whole or a single check."""
    fields = query.fields(visit.incoming.query_string)
    return health.answer(visit.entry, visit.first, "/".join(visit.rest), "verbose" in fields, fields.get("exclude", []))


def openid(visit: Visit) -> Answer | None:
    """The public keys by which others can check the cluster's service account tokens."""
    if visit.rest != ("v1", "jwks"):
        return None
    keys = orjson.dumps(jwks(visit.entry.cluster))
    return Response(200, keys, "application/jwk-set+json", [PUBLIC_HOUR])


def well_known(visit: Visit) -> Answer | None:
    """Serve the OpenID Connect discovery document of the ServiceAccount token issuer."""
    if visit.rest != ("openid-configuration",):
        return None
    prefix = visit.incoming.raw_path.removesuffix(b"/.well-known/openid-configuration").decode("latin-1")
    document = {
        "issuer": ISSUER,
        "jwks_uri": f"https://{visit.address}{prefix}/openid/v1/jwks",
        "response_types_supported": ["id_token"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": [ALGORITHM],
    }
    return Response(200, orjson.dumps(document), JSON, [PUBLIC_HOUR])


def open_api(visit: Visit) -> Answer | None:
    """Serve `/openapi/v2`, and the index and documents of `/openapi/v3`."""
    accepted = visit.incoming.header(b"accept")
    if openapi.PROTOBUF in accepted and visit.rest == ("v2",):
        document = openapi.v2_protobuf()
        return cached(visit, document.body, document.etag, openapi.PROTOBUF_ANSWERED, [])
    if accepted and "json" not in accepted and "*" not in accepted:
        raise NotAcceptable("406: Not Acceptable\n\nAvailable representations: application/json")
    match visit.rest:
        case ("v2",):
            document = openapi.v2(visit.registry)
        case ("v3",):
            return file(visit, openapi.index(visit.registry), TEXT, [])
        case ("v3", *path):
            found = openapi.v3("/".join(path), visit.registry)
            if found is None:
                return None
            document = found
        case _:
            return None
    vary = [(b"vary", b"Accept-Encoding")] if visit.rest == ("v2",) else []
    return file(visit, document, JSON, [*vary, (b"etag", document.etag.encode()), (b"vary", b"Accept")])


def file(visit: Visit, document: openapi.Document, kind: str, headers: list[Header]) -> Response:
    """Serve a document with support for conditional and range requests, as Go's file server does."""
    headers = [*headers, (b"last-modified", document.modified.encode())]
    named = visit.incoming.header(b"if-none-match")
    if document.etag in named or (not named and visit.incoming.header(b"if-modified-since") == document.modified):
        return Response(304, b"", kind, headers)
    headers.append((b"accept-ranges", b"bytes"))
    size = len(document.body)
    wanted = RANGE.fullmatch(visit.incoming.header(b"range"))
    if wanted is None or not any(wanted.groups()):
        return Response(200, document.body, kind, headers)
    first, last = wanted.groups()
    start = int(first) if first else max(0, size - int(last))
    end = min(int(last), size - 1) if first and last else size - 1
    if start > end:
        return Response(416, b"", kind, [*headers, (b"content-range", f"bytes */{size}".encode())])
    headers.append((b"content-range", f"bytes {start}-{end}/{size}".encode()))
    return Response(206, document.body[start : end + 1], kind, headers)


def measured(visit: Visit) -> Answer | None:
    """`/metrics` and the pages below it, in the text format of Prometheus."""
    page = metrics.page(visit.entry, visit.rest, version_of(visit.entry.cluster))
    return None if page is None else Response(200, page.encode(), CONTENT_TYPE)


def status_page(visit: Visit) -> Answer | None:
    """Serve `/statusz`, with the API server's version and uptime."""
    if visit.rest:
        return None
    return zpages.statusz(visit.entry, visit.incoming.header(b"accept"), version_of(visit.entry.cluster))


def flags_page(visit: Visit) -> Answer | None:
    """`/flagz`: the flags that a real server would run with."""
    return None if visit.rest else zpages.flagz(visit.entry, visit.incoming.header(b"accept"))


ENDPOINTS: dict[str, Endpoint] = {
    ".well-known": well_known,
    "api": api,
    "apis": apis,
    "flagz": flags_page,
    "healthz": healthy,
    "livez": healthy,
    "metrics": measured,
    "openapi": open_api,
    "openid": openid,
    "readyz": healthy,
    "statusz": status_page,
    "version": version,
}


def answer(entry: Entry, parts: tuple[str, ...], incoming: Incoming, pretty: bool) -> Answer:
    """Return the response for a non-resource URL. Raises ApiError."""
    if not parts:
        return of_object({"paths": paths(entry.server.cache.registry)}, Form(), pretty=pretty)
    endpoint = ENDPOINTS.get(parts[0])
    if endpoint is None:
        return page_not_found()
    if incoming.method not in ("GET", "HEAD"):
        raise MethodNotAllowed
    return endpoint(Visit(entry, incoming, parts[0], parts[1:], pretty)) or page_not_found()


def paths(registry: Registry) -> list[str]:
    """Every path there is, as `/` lists them."""
    found = ["/.well-known/openid-configuration", "/api", "/api/v1", "/apis", "/apis/", "/flagz", "/metrics"]
    found += ["/metrics/slis", "/openid/v1/jwks", "/statusz", "/version"]
    for group in discovery.groups((), registry):
        found.append(f"/apis/{group}")
        found += [f"/apis/{group}/{version}" for version in discovery.versions(group, registry)]
    for endpoint, checks in health.ENDPOINTS.items():
        found += [f"/{endpoint}", *(f"/{endpoint}/{check}" for check in checks)]
    found += ["/openapi/v2", "/openapi/v3", "/openapi/v3/"]
    return sorted(found)
