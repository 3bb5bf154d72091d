"""Corrects the type of a probe, or gives a slow start a startup probe."""

import re
from urllib.parse import urlsplit

from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.subjects import Subject
from core.kubernetes.kubelet.prober import HANDLER_TYPES
from core.lib.kube.objects import Obj
from core.lib.language import tr

OWN_URL = re.compile(r"(?:http://)?(?:localhost|127\.0\.0\.1)(?::\d{1,4})?(?:/[\w./-]*)?")
PLAIN_OPTION = re.compile(r"-[fsSq]+|--(?:fail|silent|quiet|spider)")
STARTUP_TIMING = {"periodSeconds": 10, "failureThreshold": 30}


def with_http_get(clause: Clause, pod: Subject, container: ContainerReport, kind: str) -> Clause:
    """Let the kubelet send the request for which the image has no curl or wget."""
    client, *words = value_at(container.spec, (f"{kind}Probe", "exec", "command")) or [""]
    urls = [word for word in words if not PLAIN_OPTION.fullmatch(word)]
    is_missing = client in ("curl", "wget") and f'"{client}": executable file not found' in clause.message
    if not is_missing or len(urls) != 1 or not OWN_URL.fullmatch(urls[0]):
        return clause
    url = urlsplit("//" + urls[0].removeprefix("http://"))
    clause = with_advice(
        clause, tr("The image has no {name}. Use an httpGet probe, which needs no program.", name=client)
    )
    return with_handler(clause, pod, container, kind, {"httpGet": {"path": url.path or "/", "port": url.port or 80}})


def with_handler(clause: Clause, pod: Subject, container: ContainerReport, kind: str, handler: Obj) -> Clause:
    """Replace the action of a probe, and that of each probe that has the same. Their timing stays."""
    written = _handler_of(container.spec[f"{kind}Probe"])
    probes = {key: each for key, each in container.spec.items() if key.endswith("Probe")}
    (path, value), *more = (
        ((*container.path, key, name), value)
        for key, probe in probes.items()
        if _handler_of(probe) == written
        for name, value in (dict.fromkeys(written) | handler).items()
    )
    return with_correction(clause, pod.field_at(*path), value, *more)


def with_startup_probe(clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Hold back the liveness probe until the server has started."""
    if "startupProbe" in container.spec:
        return clause
    probe = _handler_of(container.spec["livenessProbe"]) | STARTUP_TIMING
    return with_correction(clause, pod.field_at(*container.path, "startupProbe"), probe)


def _handler_of(probe: Obj) -> Obj:
    return {key: value for key, value in probe.items() if key in HANDLER_TYPES}
