"""Explains a program that takes a Service's variable, such as `REDIS_PORT=tcp://10.96.0.5:6379`, for a port number."""

import re
from collections.abc import Iterator

from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, fails
from core.analysis.why.containers import ContainerReport
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.variables import environment_of
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr

AS_PORT = re.compile(r"""(?:(?<!\S)-[pP] ?|port[ =]|\w:)["']?\$[({]?(\w+_PORT)(:-\d+)?(?![\w#%/:])""")
"""A variable in the place of a port number, and its default. An expansion that cuts the value is left out."""
BAD_PORT = re.compile(r"(?i)tcp://|\b(?:invalid|bad)\W+port|\binteger\b")
INJECTED = marked(
    "The kubelet sets {name} to a URL that starts with tcp://, because the namespace has the Service {service}. "
    "Container {container} uses it as a port number"
)
ADVICE = marked("Set {name} to the port number in the container's env, or turn these variables off with {setting}.")


def causes_of_exit(view: View, pod: Subject, container: ContainerReport, log: str) -> Iterator[Clause]:
    """Like `causes`, but only if the quoted lines in `log` complain of such a value."""
    if BAD_PORT.search(log):
        yield from causes(view, pod, container)


def causes(view: View, pod: Subject, container: ContainerReport) -> Iterator[Clause]:
    """Yield the clause for each such variable in a container's command."""
    if not (view.shows_commands and pod.obj["spec"].get("enableServiceLinks", True)):
        return
    command = " ".join(container.words)
    for name, default in AS_PORT.findall(command):
        service = view.objects.get("services", pod.key.namespace, name.removesuffix("_PORT").lower().replace("_", "-"))
        environment = environment_of(view, PodSource(pod.field_at(), pod.obj), container.path, container.spec)
        is_assigned = environment.last(name) or f"{name}=" in command
        if is_assigned or not (name.isupper() and service and _has_variables(service)):
            continue
        text = tr(INJECTED, name=name, service=key_of(service).name, container=container.name)
        advice = tr(ADVICE, name=name, setting="enableServiceLinks: false")
        failure = fails(text, pod.address, "command", cited=[Field.of("services", service).address])
        clause = with_field(view, failure, pod.field_at(*container.path, "env"), name, "", advice)
        port = default.removeprefix(":-") or _only_port(service)
        yield with_correction(clause, environment.place_of(name), {"name": name, "value": port}) if port else clause


def _has_variables(service: Obj) -> bool:
    return bool(service["spec"].get("clusterIP")) and not is_headless(service)


def _only_port(service: Obj) -> str:
    """A client needs the port and a server the target port, so both must be the same."""
    numbers = {each.get(key) for each in service["spec"].get("ports") or () for key in ("port", "targetPort")}
    return str(numbers.pop()) if len(numbers) == 1 else ""
