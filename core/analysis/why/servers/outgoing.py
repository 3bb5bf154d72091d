"""A server has failed because its own call has: finds that call, and the setting that has its address."""

import re
from collections.abc import Iterator
from ipaddress import ip_address

from core.analysis.readmodel.failure_series import SERIES_ENTRIES_MAX
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.calls import logins
from core.analysis.why.formatting import quoted
from core.analysis.why.servers import addresses, nginx, settings
from core.analysis.why.servers.model import Finding, Unserved
from core.analysis.why.servers.settings import Origin
from core.analysis.why.shared_sentences import CHANGE_HOST
from core.journal.events import FailuresCounted
from core.lib.kube.failed_calls import CONNECTIONS, LOOKUPS, Cause, FailedCall
from core.lib.kube.server_reasons import NO_RESOLVER, ReasonKind
from core.lib.kube.stops import Stop
from core.lib.language import marked, tr
from core.linux.kernel.limits import LOOP_DETECTED
from core.linux.network.addresses import is_loopback
from core.linux.network.dns_misses import service_key
from core.linux.programs.dns_messages import PORT as DNS_PORT
from core.linux.programs.dns_messages import is_address

CIRCLE = marked("That call leads back to a server that it has already passed, so it never ends")
SET_UP = marked("This call is set up in {origin}")
TARGET = re.compile(r"([^/]*):(\d*)[^/]*(.*)", re.DOTALL)
ADDRESS = re.compile(r"\d+(?:\.\d+){3}")
STATUS = re.compile(r"(?:HTTP )?([45]\d\d)\b")
ERRORS: dict[str, re.Pattern[str]] = {
    # the cause of a recorded call → the errors that its client can report
    Cause.REFUSED: re.compile("refused|reset|EOF"),
    Cause.DROPPED: re.compile("(?i)timeout|timed out|deadline|unreachable|no route"),
    Cause.REJECTED: re.compile(r"^[A-Z]{3,} (?!\d)"),
}
DATABASE_PORTS = (3306, 5432, 6379, 27017)


def explain(request: Unserved) -> Finding:
    """Name the call, report where its address comes from, and continue with the reason why it failed."""
    reason, parts = request.reason, TARGET.fullmatch(request.reason.about)
    host, port, path = (parts[1], int(parts[2] or 0), parts[3]) if parts else (reason.about, 0, "")
    values = {"name": request.name, "target": request.shown(reason.about)}
    if reason.kind == ReasonKind.CALL_PENDING:
        first = fails(tr("Container {name} was still waiting for its call to {target}", **values), *request.proof)
    else:
        error = quoted(request.view.secrets.masked_output(request.pod.obj, request.shown(reason.detail.rstrip("."))))
        first = fails(
            tr("Container {name} called {target}, which failed: {error}", error=error, **values), *request.proof
        )
    origin = _origin(request, host)
    if origin and _is_outdated(request, origin):
        set_up = fails(tr(SET_UP, origin=origin.label), request.pod.address, "spec.containers")
        return Finding((first, addresses.outdated(request.view, set_up, origin)))
    if reason.detail == NO_RESOLVER or not (host and port):
        return Finding((first, *_unusable(request, origin)))
    if reason.detail.startswith(str(LOOP_DETECTED)):
        return Finding((first, *_source(request, origin, host), fails(tr(CIRCLE), *request.proof)))
    if origin and (stale := _old_cluster_ip(request, origin, host)):
        return Finding((first, stale))
    own = next(_own_calls(request, host, port, path), None) or _unrecorded_call(request, host, port)
    onward, finding = request.follow(own) if own else (None, None)
    later = onward.clauses if onward else ()
    is_named = origin and any(origin.field in each.fields for each in later)
    has_arrived = finding is not None or (own is not None and own.cause in logins.REASONS)
    source = [] if is_named or has_arrived else [*_source(request, origin, host)]
    if own and origin and finding and finding.blames_request and not own.via:
        if own.path == request.path and _location_of(origin) == "/":  # the proxy has only passed the request on
            set_up = holds(tr(SET_UP, origin=origin.label), request.pod.address, "spec.containers")
            return Finding((first, set_up, *later), blames_request=True, paths=finding.paths)
        return Finding((first, *later, _wrong_request(request, origin, own, finding)))
    unset = Origin(request.pod.field_at(*request.container.path, "env"), None) if reason.place[:1] == "$" else None
    if own and (place := origin or unset) and (other := _database_of_other_name(request, place, own, port, later)):
        return Finding((first, *source, *later, other))
    because = onward.because if onward else _troubled_service(request, host)
    return Finding((first, *source, *later), because=because)


def _origin(request: Unserved, host: str) -> Origin | None:
    """A template or a `$(NAME)` can take the host from another variable than the server names."""
    where = request.view, request.pod, request.container
    named, pattern = settings.at_place(*where, request.reason.place), settings.word_pattern(host)
    if named and (named.text is None or pattern.search(named.text) or "$" not in named.text):
        return named
    others = settings.containing(*where, pattern) if host and request.reason.place else []
    return next((each for each in others if each.variable), named)


def _is_outdated(request: Unserved, origin: Origin) -> bool:
    """Return whether a ConfigMap no longer has the variable's value or the line that the server uses."""
    if not origin.is_stored or origin.text is None or request.record is None:
        return False
    if origin.variable:
        return request.record.config.env.get(origin.variable, origin.text) != origin.text
    line = nginx.loaded_line(request, origin).strip()
    return line not in origin.text


def _source(request: Unserved, origin: Origin | None, host: str) -> Iterator[Clause]:
    address, shown = request.shown(host), (request.pod.address, "spec.containers")
    if origin is None:
        if request.reason.place.startswith("$"):
            name = request.reason.place.split(" ")[0][1:]
            text = tr("The Pod does not set {name}, so the image's default applies", name=name)
            yield holds(text, *shown)
        return
    yield addresses.source_clause(request.view, request.pod, origin, address)


def _unusable(request: Unserved, origin: Origin | None) -> Iterator[Clause]:
    """The server could not even try to connect."""
    view, place = request.view, request.reason.place
    if request.reason.detail == NO_RESOLVER:
        text = tr("nginx needs a resolver directive to look up a host that a variable in proxy_pass holds")
        advice = tr(
            "Write the host in proxy_pass without a variable, or add a resolver and use the Service's full name."
        )
        origin = settings.at_place(view, request.pod, request.container, place)
    else:
        text = tr("The address in {origin} has no host or no valid port", origin=origin.label if origin else place)
        advice = tr("Set it to the name and the port of a Service.")
    clause = fails(text, request.pod.address, "spec.containers")
    unset = Origin(request.pod.field_at(*request.container.path, "env"), None)
    yield settings.with_origin(view, clause, origin or unset, advice)


def _old_cluster_ip(request: Unserved, origin: Origin, host: str) -> Clause | None:
    """nginx looks up a name once, and keeps the address even after the Service was recreated."""
    view, used = request.view, ADDRESS.findall(request.reason.detail)
    service = view.objects.get("services", *service_key(host, request.pod.key.namespace))
    if not (service and origin.file and used) or is_address(host) or addresses.is_in_use(view, used[-1]):
        return None
    text = tr(
        "nginx looked up {host} when it started, and still uses {address}, which no Service or Pod has any more",
        host=request.shown(host),
        address=used[-1],
    )
    clause = fails(text, *request.proof, fields=[Field.of("services", service, ("spec", "clusterIP"))])
    advice = tr("Restart the Pods, so that nginx looks up the name again.")
    return clause._replace(advice=advice)


def _own_calls(request: Unserved, host: str, port: int, path: str) -> Iterator[FailedCall]:
    """Yield the server's recorded calls that had this destination and this result, newest first."""
    status, client = STATUS.match(request.reason.detail), str(request.pod.key)
    for past in request.view.journal(FailuresCounted, most=SERIES_ENTRIES_MAX):
        for call in (each for each in past.event.failures if each.client == client and not each.is_exec):
            is_same = call.status == (int(status[1]) if status else 0) and call.path in ("", path)
            is_unrouted = status is not None and call.cause == Cause.NO_RULE
            if is_unrouted or (is_same and _leads_to(request, call, host, port)):
                yield call


def _leads_to(request: Unserved, call: FailedCall, host: str, port: int) -> bool:
    detail = request.reason.detail
    is_pending = request.reason.kind == ReasonKind.CALL_PENDING
    is_unresolved = is_pending or re.search("lookup|not found|not known|resolve", detail) is not None
    if call.cause in LOOKUPS or call.port == DNS_PORT != port:
        return is_unresolved and (call.port == DNS_PORT or call.target == host.lower().removesuffix("."))
    if call.cause not in (*CONNECTIONS, Cause.REJECTED):
        return call.target == host and "denied" in detail  # a database has refused the login
    known = {host, *ADDRESS.findall(detail)} | ({"127.0.0.1"} if host == "localhost" else set())
    service = request.view.objects.get("services", *call.target.partition("/")[::2]) or {}
    server = request.view.objects.get("pods", *call.pod.partition("/")[::2]) or {}
    reached = {call.address, service.get("spec", {}).get("clusterIP"), server.get("status", {}).get("podIP")}
    is_named = call.target == str(service_key(host, request.pod.key.namespace))
    is_headless = bool(server) and not call.target and not is_address(host)
    has_same_result = is_pending or call.cause not in ERRORS or ERRORS[call.cause].search(detail) is not None
    has_port = bool(call.pod and call.target) or call.port == port  # a Service maps it to its Pod's
    return has_same_result and has_port and (is_named or is_headless or not known.isdisjoint(reached))


def _unrecorded_call(request: Unserved, host: str, port: int) -> FailedCall | None:
    """A call that is still waiting has no record yet, but an address or a port that nothing has never answers."""
    if request.reason.kind == ReasonKind.CALL_PENDING and (call := _to_missing_port(request, host, port)):
        return call
    address = next(iter(ADDRESS.findall(f"{host} {request.reason.detail}")), "")
    if request.reason.kind != ReasonKind.CALL_PENDING or not is_address(address) or is_loopback(address):
        return None
    if addresses.is_in_use(request.view, address) or not ip_address(address).is_private:
        return None
    return FailedCall(str(request.pod.key), Cause.DROPPED, "", port=port, address=address, stop=Stop.UNKNOWN_ADDRESS)


def _to_missing_port(request: Unserved, host: str, port: int) -> FailedCall | None:
    key = service_key(host, request.pod.key.namespace)
    spec = (request.view.objects.get("services", *key) or {}).get("spec", {})
    address = spec.get("clusterIP", "")
    if not is_address(address) or any(each["port"] == port for each in spec.get("ports") or ()):
        return None
    return FailedCall(str(request.pod.key), Cause.DROPPED, str(key), port=port, address=address)


def _database_of_other_name(
    request: Unserved, origin: Origin, call: FailedCall, port: int, later: tuple[Clause, ...]
) -> Clause | None:
    """No Service has a near name, but only one has this kind of database. A port of HTTP would prove nothing."""
    view, has_match = request.view, any(each.mismatch and each.mismatch.found for each in later)
    namespace = request.pod.key.namespace
    hosts = filter(None, (call.target, call.target.partition(".")[2]))  # the name of a StatefulSet's Pod can come first
    keys = [service_key(host, namespace) for host in hosts]
    has_existed = any(view.objects.get("services", *key) or view.versions("services", *key) for key in keys)
    is_unknown = call.cause == Cause.NO_SUCH_NAME and not (has_match or has_existed)
    names = addresses.services_on(view, request.pod, port) if is_unknown and port in DATABASE_PORTS else []
    if len(names) != 1:
        return None
    text = tr("Only the Service {name} has port {port}", name=names[0], port=port)
    advice = tr(CHANGE_HOST, name=names[0])
    clause = settings.with_origin(
        view, fails(text, request.pod.address, "spec.containers"), origin, advice, found=names[0]
    )
    return settings.with_replacement(clause, origin, settings.word_pattern(call.target), names[0])


def _troubled_service(request: Unserved, host: str) -> str:
    """A Service that was only too slow has no failed call."""
    key = service_key(host, request.pod.key.namespace)
    return f"service/{key}" if request.view.objects.get("services", *key) else ""


def _location_of(origin: Origin) -> str:
    """Return the prefix of the nginx location that has this line, or nothing for another kind of setting."""
    above = "\n".join((origin.text or "").split("\n")[: origin.line])
    locations = re.findall(r"location\s+(?:\^~\s+)?(/[^\s{]*)\s*\{", above)
    return locations[-1] if locations else ""


def _wrong_request(request: Unserved, origin: Origin, call: FailedCall, finding: Finding) -> Clause:
    """The other server works, but not for the request that this one sends."""
    view, shown = request.view, (request.pod.address, "spec.containers")
    clause = fails(tr(SET_UP, origin=origin.label), *shown)
    if call.reason in (ReasonKind.NO_LOGIN, ReasonKind.WRONG_LOGIN):
        return settings.with_origin(view, clause, origin, tr("Give this call the login that the other server accepts."))
    path, lines = call.path, (origin.text or "").split("\n")
    line = lines[origin.line - 1] if 0 < origin.line <= len(lines) else ""
    bare = re.search(r"proxy_pass\s+\w+://[^\s/;$]+(?=\s*;)", line)
    location = _location_of(origin)
    prefix = location if location != "/" and path.startswith(location) else ""
    if not (bare and prefix and "/" + path.removeprefix(prefix).removeprefix("/") in finding.paths):
        advice = tr("Make the server send a request that the other one serves, or check that it calls the right one.")
        return settings.with_origin(view, clause, origin, advice)
    advice = tr("End the URL in proxy_pass with a slash, so that nginx removes {prefix} from the path.", prefix=prefix)
    clause = settings.with_origin(view, clause, origin, advice)
    is_enough = prefix.endswith("/") or path == prefix  # otherwise, the path would start with two slashes
    return (
        settings.with_replacement(clause, origin, re.compile(re.escape(bare[0])), f"{bare[0]}/")
        if is_enough
        else clause
    )
