"""ab, Apache's load generator."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import ANSWERED, REFUSED, TIMED_OUT, UNREACHABLE
from core.linux.kernel.load_state import NO_TIMEOUT, Call
from core.linux.programs.clients import load_test
from core.linux.programs.clients.connecting import look_up, number_option
from core.linux.programs.clients.urls import PORTS, Url, merge_headers
from core.linux.programs.http import Request
from core.linux.programs.options import fail, parse

LIMIT_WITH_TIME = 50_000
PERCENTS = (50, 66, 75, 80, 90, 95, 98, 99, 100)
ERRORS = {REFUSED: Errno.ECONNREFUSED, TIMED_OUT: Errno.ETIMEDOUT, UNREACHABLE: Errno.EHOSTUNREACH}
USAGE_ERROR = 22


def main(system: System) -> int:
    """Send `-n` requests, `-c` at a time, for at most `-t` seconds. Without `-r`, a socket error ends the test."""
    options = parse(system, "kqrn:c:t:s:H:", status=USAGE_ERROR)
    limit, timeout = number_option(system, options, "t", 0), number_option(system, options, "s", 30)
    total = int(number_option(system, options, "n", LIMIT_WITH_TIME if limit else 1))
    concurrency = int(number_option(system, options, "c", 1))
    url = Url.parse(written := options.operands[0] if len(options.operands) == 1 else "")
    if url.scheme not in PORTS or not url.port or not url.host or not written.endswith(url.target):
        fail(system, "invalid URL", USAGE_ERROR)
    if not 0 < concurrency <= min(total, load_test.CLIENTS_MAX):
        fail(system, "Cannot use concurrency level greater than total number of requests", USAGE_ERROR)
    addresses, problem = look_up(system, url.host)
    if not addresses:
        fail(system, f"apr_sockaddr_info_get() for {url.host}: {problem}")
    defaults = [("Host", url.host_header), ("User-Agent", "ApacheBench/2.3"), ("Accept", "*/*")]
    if keepalive := "k" in options:
        defaults.insert(0, ("Connection", "Keep-Alive"))
    request = Request("GET", url.target, merge_headers(defaults, options.all("H")), version="HTTP/1.0")
    system.print(f"This is ApacheBench, simulated by cluster-viz\n\nBenchmarking {url.host} (be patient)\n")
    call = Call(addresses[0], url.port, request.encode(), url.server_name, min(timeout or NO_TIMEOUT, NO_TIMEOUT))
    fatal = () if "r" in options else tuple(ERRORS)
    summary = load_test.run(system, call, concurrency, total, limit, stop_on=fatal, keepalive=keepalive)
    if errno := next((ERRORS[each.outcome] for each in summary.results if each.outcome in fatal), None):
        system.print(f"apr_socket_recv: {SystemCallError(errno)} ({errno})", 2)
        return errno
    system.write(_report(url, concurrency, summary, keepalive=keepalive))
    return 0


def _report(url: Url, concurrency: int, summary: load_test.Summary, *, keepalive: bool) -> str:
    seconds, results, requests_max = summary
    done = sum(each.requests for each in results)
    other = sum(each.requests for each in results if each.outcome == ANSWERED and each.status // 100 != 2)
    answered = sum(each.requests for each in results if each.outcome == ANSWERED)
    kept = answered - answered // requests_max if requests_max else answered
    rows = {
        "Server Hostname": url.host,
        "Server Port": url.port,
        "Document Path": url.target,
        "Concurrency Level": concurrency,
        "Time taken for tests": f"{seconds:.3f} seconds",
        "Complete requests": done,
        "Failed requests": sum(each.requests for each in results if each.outcome != ANSWERED),
        **({"Non-2xx responses": other} if other else {}),
        **({"Keep-Alive requests": kept} if keepalive else {}),
        "Requests per second": f"{done / seconds:.2f} [#/sec] (mean)",
        "Time per request": f"{seconds * concurrency * 1000 / max(done, 1):.3f} [ms] (mean)",
    }
    lines = [f"{f'{name}:':24}{value}" for name, value in rows.items()]
    lines.append("\nPercentage of the requests served within a certain time (ms)")
    lines += [f"{each:4}% {load_test.percentile(results, each) * 1000:6.0f}" for each in PERCENTS]
    return "\n".join(lines) + " (longest request)\n"
