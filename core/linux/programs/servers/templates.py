"""Replaces the `$names` in the responses and log lines of a description."""

import re
from collections.abc import Mapping
from string import Template

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.kernel.limits import BYTES_PER_UNIT, STRING_MAX
from core.linux.programs.http import Request
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import format_time

REVIEW_UID = re.compile(r'"request": ?\{\s{0,64}"uid": ?"([0-9a-f-]{36})"')
TIMES = {"time": web.ISO_TIME, "log_time": web.LOG_TIME, "go_time": "%Y/%m/%d %H:%M:%S"}


def request_values(system: System, request: Request) -> dict[str, str]:
    """Return the names that describe the thread's request."""
    return {
        "client": web.client_of(system),
        "port": str(web.local_port(system)),
        "method": request.method,
        "target": request.target,
        "path": request.target.partition("?")[0],
        "query": request.query,
        "host": request.header("Host"),
        "user_agent": request.header("User-Agent", "-"),
        "header_list": "\n".join(sorted(f"\t{name.lower()}={value}" for name, value in request.headers)),
        "body": request.body or "-no body in request-",
        "review_uid": found[1] if (found := REVIEW_UID.search(request.body)) else "",
    }


def fill(system: System, template: str, values: Mapping[str, str], now: float) -> str:
    """Replace `$name` with a value of the request, of the image or of the environment."""
    application = system.spec.application
    known = {name: format_time(now, pattern) for name, pattern in TIMES.items() if name in template}
    known |= {name: application[name] for name in ("tag", "version", "major")}
    known = {**system.env, **known, "hostname": system.spec.hostname, "address": system.address, **values}
    most = len(template) + template.count("$") * max(map(len, known.values()))
    if most > 16 * STRING_MAX:
        return f"cluster-viz: a response can have {STRING_MAX >> 20} MiB in the simulator\n"
    system.work(most // BYTES_PER_UNIT // 16)
    return Template(from_text(template)).safe_substitute(known)[:STRING_MAX]
