"""hey, an HTTP load generator. Its report leaves out the histogram and the phases of a request."""

from collections import Counter
from collections.abc import Iterator

from core.lib.kube.errors import CLIENT_TIMEOUT
from core.lib.kube.go.duration import parse_duration
from core.linux.kernel.calls import System
from core.linux.kernel.interfaces import ANSWERED, CLOSED, REFUSED, TIMED_OUT, UNREACHABLE
from core.linux.kernel.load_state import NO_TIMEOUT, Call
from core.linux.programs.clients import load_test
from core.linux.programs.clients.connecting import go_lookup_error, look_up, number_option
from core.linux.programs.clients.urls import PORTS, Url, merge_headers
from core.linux.programs.http import Request
from core.linux.programs.options import Options, fail, parse

LONG = {"host": "host:", "disable-keepalive": "disable-keepalive"}
PERCENTS = (10, 25, 50, 75, 90, 95, 99)
ERRORS = {
    REFUSED: "dial tcp {address}: connect: connection refused",
    UNREACHABLE: "dial tcp {address}: connect: no route to host",
    TIMED_OUT: CLIENT_TIMEOUT,
    CLOSED: "EOF",
}


def main(system: System) -> int:
    """Send `-n` requests, or for the duration `-z`, with `-c` clients that each send at most `-q` a second."""
    words = [f"-{word}" if word[1:].partition("=")[0] in LONG else word for word in system.argv[1:]]
    options = parse(system, "n:c:q:z:t:m:H:d:T:", LONG, arguments=words)
    seconds, clients = _duration(system, options), int(number_option(system, options, "c", 50))
    total = int(number_option(system, options, "n", 200))
    if not 0 < clients <= load_test.CLIENTS_MAX:
        fail(system, f"-c must be from 1 to {load_test.CLIENTS_MAX}.")
    if total < clients and not seconds:
        fail(system, "-n cannot be less than -c.")
    url = Url.parse(written := options.operands[0] if len(options.operands) == 1 else "")
    if url.scheme not in PORTS or not (url.port and url.host) or "://" not in written:
        fail(system, "Usage: hey [options...] <url>")
    call, rate = _call(system, options, url), number_option(system, options, "q", 0) * clients
    asks_to_close = any(each.lower().replace(" ", "") == "connection:close" for each in options.all("H"))
    keepalive = system.has_pools and not ("disable-keepalive" in options or asks_to_close)
    call = system.with_lookup(call)
    total = 0 if seconds else total - total % clients
    summary = load_test.run(system, call, clients, total, seconds, rate=rate, keepalive=keepalive)
    errors = _errors(summary, f'{options.get("m", "GET").capitalize()} "{written}"', f"{call.address}:{call.port}")
    system.write("".join(f"{line}\n" for line in (*_report(summary), *errors)))
    return 0


def _duration(system: System, options: Options) -> float:
    try:
        return min(max(parse_duration(options.get("z", "0s")), 0.0), 1e9)
    except ValueError:
        fail(system, f'invalid value "{options.get("z")}" for flag -z: parse error', 2)


def _call(system: System, options: Options, url: Url) -> Call:
    addresses, problem = look_up(system, url.host)
    if not addresses:
        fail(system, go_lookup_error(url.host, problem))
    host, kind = options.get("host", url.host_header), options.get("T", "text/html")
    headers = merge_headers([("Host", host), ("User-Agent", "hey/0.0.1"), ("Content-Type", kind)], options.all("H"))
    request = Request(options.get("m", "GET").upper(), url.target, headers, options.get("d"))
    timeout = min(number_option(system, options, "t", 20) or NO_TIMEOUT, NO_TIMEOUT)
    return Call(addresses[0], url.port, request.encode(), url.server_name, timeout)


def _report(summary: load_test.Summary) -> Iterator[str]:
    answered = [each for each in summary.results if each.outcome == ANSWERED]
    statuses: Counter[int] = Counter()
    for each in answered:
        statuses[each.status] += each.requests
    times = {
        "Total": summary.seconds,
        "Slowest": load_test.percentile(answered, 100),
        "Fastest": load_test.percentile(answered, 0),
        "Average": sum(each.seconds * each.requests for each in answered) / max(statuses.total(), 1),
    }
    yield "\nSummary (simulated by cluster-viz):"
    yield from (f"  {name}:\t{seconds:.4f} secs" for name, seconds in times.items())
    yield f"  Requests/sec:\t{sum(each.requests for each in summary.results) / summary.seconds:.4f}"
    if answered:
        yield f"  Connections:\t{_connections(summary.requests_max)}"
    yield "\nLatency distribution:"
    yield from (f"  {each}% in {load_test.percentile(answered, each):.4f} secs" for each in PERCENTS if answered)
    yield "\nStatus code distribution:"
    yield from (f"  [{status}]\t{count} responses" for status, count in sorted(statuses.items()))


def _connections(requests_max: int) -> str:
    if requests_max == 1:
        return "one for each request"
    return f"kept until the server closes them after {requests_max} requests" if requests_max else "kept"


def _errors(summary: load_test.Summary, request: str, address: str) -> list[str]:
    counts = {outcome: sum(each.requests for each in summary.results if each.outcome == outcome) for outcome in ERRORS}
    lines = [f"  [{n}]\t{request}: {ERRORS[outcome].format(address=address)}" for outcome, n in counts.items() if n]
    return ["\nError distribution:", *lines] if lines else []
