"""Finds the argument, variable or line that makes a server listen only on the loopback address."""

import re

from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.mismatches import with_field
from core.analysis.why.servers.settings import Origin, containing, with_origin, with_replacement
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.lib.kube.pods import serving_containers
from core.lib.kube.services import selects
from core.lib.language import tr

ADDRESS = re.compile(r"(?<![\w.])(?:127\.0\.0\.1|localhost)\b")
OPTION = r"(?:\b(?:listen|bind|host|address|addr)|(?<!\S)-[bp])"
SETTING = re.compile(rf"(?:^|{OPTION}[ =]+){ADDRESS.pattern}", re.IGNORECASE)
VARIABLE = re.compile(r"BIND|LISTEN|^(?:\w*SERVER_|HTTP_)?(?:HOST|ADDR|ADDRESS)$")


def with_setting(view: View, clause: Clause, pod: Subject, container: ContainerReport, advice: str) -> Clause:
    """Blame the setting that names the address. Correct it only if the server is meant for other Pods."""
    found = containing(view, pod, container, SETTING) if view.shows_commands else []
    origins = [each for each in found if _can_bind(each, container)]
    if len(origins) != 1:
        field = pod.field_at(*(container.command_path if container.words else container.path))
        return with_field(view, clause, field, "127.0.0.1", "", advice)
    (origin,) = origins
    clause = clause._replace(
        text=f"{clause.text} {tr('The loopback address comes from {origin}.', origin=origin.label)}"
    )
    clause = with_origin(view, clause, origin, advice, "127.0.0.1")
    text = (origin.text or "").split("\n")[origin.line - 1] if origin.line else origin.text or ""
    is_clear = _is_public(view, pod, container) and len(ADDRESS.findall(text)) == 1
    return with_replacement(clause, origin, ADDRESS, "0.0.0.0") if is_clear else clause


def _is_public(view: View, pod: Subject, container: ContainerReport) -> bool:
    """Beside another container, or without a port or a Service, the server may be private on purpose."""
    has_service = any(selects(each, pod.obj) for each in view.objects.all("services", pod.key.namespace))
    is_alone = len(serving_containers(pod.obj["spec"])) == 1
    return is_alone and (has_service or bool(container.spec.get("ports")))


def _can_bind(origin: Origin, container: ContainerReport) -> bool:
    """A variable such as DB_HOST names another server, unless the command passes it on."""
    is_passed_on = re.search(rf"\$[({{]?{re.escape(origin.variable)}\b", " ".join(container.words))
    return not origin.variable or bool(VARIABLE.search(origin.variable) or is_passed_on)
