"""Turns a cluster that has the application's objects into a baseline."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from core.analysis.resilience.baseline.applying import request_for, stored
from core.analysis.resilience.baseline.exported import BUILT_IN
from core.analysis.resilience.baseline.ingresses import missing_backends
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.baseline.plan import Plan, spec_of
from core.analysis.resilience.baseline.replicas import AUTOSCALERS
from core.analysis.resilience.baseline.startup import Startup
from core.analysis.resilience.baseline.users import Users
from core.analysis.resilience.incidents import incident_of
from core.analysis.resilience.manifests.model import BadInput, Document
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption, Incident, Options
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import CLAIMS
from core.lib.kube.wellknown import ZONE
from core.lib.language import noted
from core.simulator.jobs.runner import Runner

RELATED = ("services", "poddisruptionbudgets.policy", AUTOSCALERS, CLAIMS)
JOBS = ("Job", "CronJob")

NO_WORKLOAD = noted("there is nothing to test: no Deployment, StatefulSet, DaemonSet or Pod that keeps running")
ONLY_JOBS = noted("The input has only Jobs. The report tests only workloads that keep running.")
NOT_READY = noted("{object} does not become ready.")
REFUSED = noted("the API server refuses a request that the report needs: {verbatim}")


@contextmanager
def redacting(redact: Redactor) -> Iterator[None]:
    """Raise errors as BadInput, without Secret values."""
    try:
        yield
    except BadInput as error:
        raise BadInput(redact.notes(error.problems)) from None
    except ApiError as error:
        raise BadInput([Assumption(REFUSED.format(verbatim=redact(error.message)))]) from None


def require_workloads(plan: Plan) -> None:
    """Raise BadInput if no Pod would run."""
    if not (_has_servers(plan) or plan.of_kind(*JOBS)):
        raise BadInput([*plan.invalid, Assumption(NO_WORKLOAD), *plan.untested])


def _has_servers(plan: Plan) -> bool:
    return any(spec_of(each).get("replicas", 1) for each in plan.of_kind(*RESOURCES))


def objects_of(runner: Runner, resource: str) -> list[Obj]:
    """Return the stored objects of a built-in resource, sorted and with their kind."""
    row = REGISTRY[resource]
    return [
        {"apiVersion": row.api_version, "kind": row.kind, **obj} for obj in sorted(runner.all(resource), key=key_of)
    ]


def settle(startup: Startup, options: Options, redact: Redactor) -> Baseline:
    """Wait for the application, and start its users. Raises BadInput, ApiError."""
    runner, plan = startup.runner, startup.plan
    services: list[str] = []
    rates: dict[str, int] = {}
    calls: dict[str, tuple[str, ...]] = {}
    internal: set[str] = set()
    require_workloads(plan)
    if not _has_servers(plan):
        plan.mistakes.append(plan.of_kind(*JOBS)[0].note(ONLY_JOBS))
    incident = _wait(startup)
    if incident is None and _has_servers(plan):
        _delete_jobs(runner, plan)
        users = Users(startup, options)
        services = users.start()
        rates = users.rates()
        calls = users.assumed_calls
        internal = users.internal
        if (broken := [*users.without_pods, *users.refusing]) and not services and not plan.untested:
            incident = replace(_explained(startup, broken[0]), title=broken[0].text)
        _list_mistakes(startup, users)
    incident = incident or _wait(startup)
    keys = {each.key for each in plan.of_kind(*RESOURCES)}
    everything = [Document(obj) for resource in RESOURCES.values() for obj in objects_of(runner, resource)]
    workloads = [each for each in everything if each.key in keys and not is_finished(each.obj)]
    if incident is None and _has_servers(plan):
        require_workloads(Plan(workloads, untested=plan.untested, invalid=plan.invalid))
    namespaces = {each.namespace for each in workloads}
    related = [Document(obj) for resource in RELATED for obj in objects_of(runner, resource)]
    related = [each for each in related if each.namespace in namespaces and each.key not in BUILT_IN]
    nodes = [node for node in runner.all("nodes") if not is_control_plane(key_of(node).name)]
    return Baseline(
        checkpoint=runner.state(),
        services=tuple(services),
        workloads=tuple(each.key for each in workloads),
        objects=tuple(each.obj for each in (*workloads, *related)),
        assumptions=redact.notes(plan.assumptions),
        untested=redact.notes(plan.untested),
        problems=redact.notes([*plan.invalid, *plan.mistakes]),
        start_incident=incident and redact.incident(incident),
        nodes=len(nodes),
        zones=len({labels_of(node).get(ZONE) for node in nodes}),
        redact=redact,
        rates=rates,
        calls=calls,
        internal=frozenset(internal),
    )


def _list_mistakes(startup: Startup, users: Users) -> None:
    """What is missing is only untested if an operator or a chart could define it."""
    plan, configuration = startup.plan, users.configuration
    plan.mistakes += [*users.refusing, *configuration.wrong_ports()]
    missing = [*users.without_pods, *missing_backends(startup.runner, plan), *configuration.missing_services()]
    if startup.has_all_services:
        plan.mistakes += missing
    else:
        plan.untested += missing


def _wait(startup: Startup) -> Incident | None:
    notes = [each.note(NOT_READY.format(object=each.title)) for each in startup.wait()]
    if not notes:
        return None
    startup.plan.untested += notes
    _delete_jobs(startup.runner, startup.plan)
    return _explained(startup, notes[0])


def _explained(startup: Startup, note: Assumption) -> Incident:
    """If the explanation names no field, the incident gets the location of the note."""
    documents = startup.plan.documents
    before = [each for each in documents if each.file and each.file == note.file and each.line <= note.line]
    subjects = [max(before, key=lambda each: each.line).key.lower()] if before else []
    incident = incident_of(startup.runner, subjects, documents) or Incident(note.text)
    return incident if incident.file else replace(incident, file=note.file, line=note.line)


def _delete_jobs(runner: Runner, plan: Plan) -> None:
    """A Job may prepare the application. Afterward, its failures would only be mistaken for the effects of a fault."""
    for job in plan.of_kind("Job"):
        if stored(runner, job):
            runner.execute(replace(request_for("delete", job), options={"propagationPolicy": "Background"}))
            runner.run(1)
