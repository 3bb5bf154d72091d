"""Says that a stand-in's failing call is an assumption, and what it rests on."""

from collections.abc import Iterable, Iterator
from itertools import islice

from core.analysis.references.stand_in_calls import AssumedCall, calls_of, failing_calls
from core.analysis.why.answer import Clause, assumes
from core.analysis.why.formatting import short_list
from core.analysis.why.policies import caller_name
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.stand_ins import Evidence
from core.lib.language import tr


def of_failures(view: View, pods: Iterable[Obj], service: str = "") -> Iterator[Clause]:
    """Yield the assumption behind the call to the panel `service`, or else behind the first call that fails."""
    for pod in pods if not view.hidden else ():
        named = [each for each in calls_of(view, pod) if f"service/{each.service}" == service] if service else []
        for call in named[:1] or islice(failing_calls(view, pod), 1):
            yield _clause(view, pod, call)
            return


def of_host(view: View, pod: Obj, host: str) -> Iterator[Clause]:
    """Yield the assumption behind a Pod's call to a host."""
    calls = (each for each in calls_of(view, pod) if each.address.host == host) if not view.hidden else ()
    yield from (_clause(view, pod, call) for call in islice(calls, 1))


def _clause(view: View, pod: Obj, assumed: AssumedCall) -> Clause:
    """A host from a Secret appears only as the name of a Service, which the failed calls show anyway."""
    exists = view.objects.get("services", *assumed.service) is not None
    target = assumed.service.name if exists else "…" if assumed.is_secret else assumed.address.host
    port = "" if assumed.is_secret else f":{assumed.address.port}"
    values = {"name": caller_name(pod), "target": target + port}
    if assumed.call.evidence is Evidence.USER:
        text = tr("{name} runs a stand-in. It calls {target} for each request, as its settings say", **values)
    elif variables := assumed.call.variables:
        text = tr(
            "{name} runs a stand-in. That it needs {target} for each request is an assumption, based on {variables}",
            variables=short_list(variables),
            **values,
        )
    else:
        text = tr("{name} runs a stand-in. That it needs {target} for each request is an assumption", **values)
    return assumes(text, address_of("pods", key_of(pod)), "status.conditions")
