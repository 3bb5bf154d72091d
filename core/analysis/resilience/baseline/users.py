"""Sends users to the application's entry points."""

from collections import defaultdict
from collections.abc import Iterable

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.resilience.baseline.applying import patch, stored
from core.analysis.resilience.baseline.calls import Configuration
from core.analysis.resilience.baseline.entry_points import Service, entry_points
from core.analysis.resilience.baseline.replicas import AUTOSCALERS
from core.analysis.resilience.baseline.startup import Startup
from core.analysis.resilience.manifests.model import bad_input
from core.analysis.resilience.measuring.application import background_services
from core.analysis.resilience.results import Assumption, Options
from core.journal.events import Outcome
from core.journal.traffic import counted_between
from core.lib.kube.ingresses import INGRESSES, service_backends
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import is_ready, workload_of
from core.lib.kube.rates import RATE_MAX
from core.lib.kube.services import has_virtual_ip, selects
from core.lib.kube.times import parse_timestamp
from core.lib.kube.users import GROUP, USERS, users_of
from core.lib.language import noted
from core.models import LOAD, Fault
from core.simulator.engine.injection.user_arrival import DELAY_MIN
from core.terminal.kubectl.cli.kustomize.items import maps_at

TRIAL_RATE = 2
TRIAL_SECONDS = 6
LAG = 3  # seconds until the requests of an earlier trial have ended
SCALING_SECONDS = 90
QUEUE_SECONDS = 30  # until the queues of an overload are empty

BAD_RATE = noted("the rate must be from 1 to {most} requests per second")
UNKNOWN = noted("the application has no Service {name}; choose from: {names}")
NO_PODS = noted("{object} selects no running Pod.")
EXTERNAL = noted("{object} leads out of the cluster. The report assumes that its target never fails.")
NO_ADDRESS = noted(
    "{object} gets no users, because it is headless or its first port is not TCP. It is judged by its ready Pods."
)
NO_ANSWER = noted(
    "{object} gets no users, because their requests fail even without a fault. It is judged by its ready Pods."
)
REFUSES = noted("{object} refuses connections even without a fault. Check its targetPort.")
OTHER_PATH = noted("The users of {object} request {path}, because / fails.")
LOWERED = noted("At its estimated capacity, {object} cannot serve {requested} requests per second. It gets {rate}.")
OWN_USERS = noted("{object} keeps the users that it already has.")
SENT = noted("Users send requests to the first port of these Services, wait one second and never retry: {verbatim}.")


class Users:
    """`without_pods` and `refusing` have a message for each Service that cannot work. `Baseline` describes `internal`."""

    def __init__(self, startup: Startup, options: Options) -> None:
        runner, plan = startup.runner, startup.plan
        self.startup = startup
        self.runner = runner
        self.plan = plan
        self.options = options
        self.configuration = Configuration(runner, plan)
        self.without_pods: list[Assumption] = []
        self.refusing: list[Assumption] = []
        self.assumed_calls: dict[str, tuple[str, ...]] = {}
        self.internal: set[str] = set()
        self._callers: dict[str, set[str]] = defaultdict(set)  # the workloads that were seen to call each Service
        self._routed: set[str] = set()
        ready = sorted(filter(is_ready, runner.all("pods")), key=key_of)
        self._services = [
            Service(document, obj, [pod for pod in ready if selects(obj, pod)])
            for document in sorted(plan.of_kind("Service"), key=lambda each: each.key)
            if (obj := stored(runner, document))
        ]

    def start(self) -> list[str]:
        """Start the requests, and return the Services that get them. Raises BadInput, ApiError."""
        if not 1 <= self.options.rate <= RATE_MAX:
            raise bad_input(BAD_RATE.format(most=RATE_MAX))
        self.assumed_calls = dict(self.configuration.assume_calls({each.name for each in self._services if each.pods}))
        routes = references_of(ClusterView.bare(self.runner.cluster), Kind.BACKEND)
        self._routed = self.plan.routed | {f"{end.namespace}/{end.name}" for each in routes for end in each.found}
        named = self._named()
        usable = [each for each in named or self._candidates() if self._is_usable(each)]
        kept = [] if named else list(filter(self._has_users, usable))
        for each in kept:
            self.plan.assume(each.document, "", OWN_USERS)
        chosen = self._answering(usable if named else self._distinct(usable, kept), kept)
        self._raise_rates(chosen)
        chosen = [each for each in chosen if each.rate]
        if chosen:
            rates = ", ".join(f"{each.name.removeprefix('default/')} ({each.rate}/s)" for each in chosen)
            self.plan.assumptions.append(Assumption(SENT.format(verbatim=rates)))
        return sorted(each.name for each in (*kept, *chosen))

    def rates(self) -> dict[str, int]:
        """Return the requests per second that `start` has chosen for each Service."""
        return {each.name: each.rate for each in self._services if each.rate}

    def _named(self) -> list[Service]:
        known = {name for each in self._services for name in (each.name, each.document.name)}
        for name in self.options.services:
            if name not in known:
                raise bad_input(UNKNOWN.format(name=name, names=", ".join(each.name for each in self._services) or "-"))
        return [each for each in self._services if {each.name, each.document.name} & set(self.options.services)]

    def _candidates(self) -> list[Service]:
        services = {each.name: each.obj for each in self._services}
        skipped = background_services(services, self.assumed_calls.values()) - self._routed
        self.internal |= {each.name for each in self._services if each.name in skipped and not self._has_users(each)}
        return [each for each in self._services if each.name not in self.internal]

    def _is_usable(self, service: Service) -> bool:
        spec, document = service.obj["spec"], service.document
        if not spec.get("selector") or spec["type"] == "ExternalName":
            self.plan.assume(document, "", EXTERNAL)
        elif not service.pods and self._is_scaled_down(service):
            self.plan.untested.append(document.note(NO_PODS.format(object=document.title), "spec.selector"))
        elif not service.pods:
            self.without_pods.append(document.note(NO_PODS.format(object=document.title), "spec.selector"))
        elif not has_virtual_ip(service.obj) or spec["ports"][0]["protocol"] != "TCP":
            self.plan.assume(document, "", NO_ADDRESS)
        else:
            return True
        return False

    def _is_scaled_down(self, service: Service) -> bool:
        """Return whether a Service selects a workload that has no Pods on purpose, such as the last release."""
        known = self.configuration.application.services.get(key_of(service.obj))
        has_others = any(each.pods for each in self._services)
        return (
            has_others and known is not None and any(each.obj["spec"].get("replicas") == 0 for each in known.workloads)
        )

    def _ingresses_of(self, service: Service) -> list[Obj]:
        namespace, name = key_of(service.obj)
        ingresses = self.runner.all(INGRESSES, namespace)
        return [each for each in ingresses if any(backend.get("name") == name for _, backend in service_backends(each))]

    def _is_exposed(self, service: Service) -> bool:
        is_routed = service.name in self._routed or bool(self._ingresses_of(service))
        return is_routed or service.obj["spec"]["type"] != "ClusterIP"

    def _has_users(self, service: Service) -> bool:
        loads = Fault.open(self.runner.cluster.pk).filter(kind=LOAD, target=f"service/{service.name}")
        return any(map(users_of, (service.obj, *self._ingresses_of(service)))) or loads.exists()

    def _distinct(self, services: list[Service], kept: list[Service]) -> list[Service]:
        """Of the Services with the same Pods and port, only one gets users."""
        found: dict[tuple[object, ...], Service] = {}
        for each in (*kept, *filter(self._is_exposed, services), *services):
            found.setdefault((each.obj["spec"]["ports"][0]["targetPort"], *map(key_of, each.pods)), each)
        return [each for each in found.values() if each not in kept]

    def _answering(self, services: list[Service], kept: list[Service]) -> list[Service]:
        """Try a few requests, and return the Services that need users and answer them."""
        created = [parse_timestamp(each.obj["metadata"]["creationTimestamp"]) for each in self._services]
        self.runner.run(max(max(created, default=0) + DELAY_MIN - self.runner.now(), 0))
        self._send(services, TRIAL_RATE)
        failures = self._trial()
        if retried := [each for each in services if each.name in failures and _probe_path(each) != "/"]:
            for each in retried:
                each.path = _probe_path(each)
            self._send(retried, TRIAL_RATE)
            failures = self._trial()
        if not self.options.services:
            internal = self._internal(services, kept, failures)
            self._send(internal, 0)
            self.internal |= {each.name for each in internal} - failures.keys()
        for each in services:
            if each.rate and each.name in failures:
                self._give_up(each, failures[each.name])
            elif each.rate and each.path != "/":
                self.plan.assume(each.document, "", OTHER_PATH, path=each.path)
        return [each for each in services if each.rate]

    def _internal(self, services: list[Service], kept: list[Service], failures: dict[str, set[str]]) -> list[Service]:
        """Return the Services that need no users. A failing entry point or a wrong target port must still be reported."""
        calls = defaultdict(list)
        for each in self._services:
            assumed = (workload for workload, names in self.assumed_calls.items() if each.name in names)
            for workload in (*assumed, *self._callers.get(each.name, ())):
                calls[workload].append(each)
        needed = entry_points([each for each in services if each.name not in failures], kept, calls, self._is_exposed)
        needed += [each for each in entry_points(services, kept, calls, self._is_exposed) if each.name in failures]
        refusing = {name for name, outcomes in failures.items() if outcomes == {Outcome.REFUSED}} - self._callers.keys()
        return [each for each in services if each not in needed and each.name not in refusing]

    def _give_up(self, service: Service, outcomes: set[str]) -> None:
        self._send([service], 0)
        document = service.document
        if outcomes == {Outcome.REFUSED}:
            self.refusing.append(document.note(REFUSES.format(object=document.title), "spec.ports[0].targetPort"))
        elif Outcome.ERROR in outcomes:
            self.plan.untested.append(document.note(NO_ANSWER.format(object=document.title)))
        else:  # another protocol, or a NetworkPolicy
            self.plan.assume(document, "", NO_ANSWER)

    def _raise_rates(self, services: list[Service]) -> None:
        """Send the full rate, and lower it where it overloads the application even without a fault."""
        for each in services:
            self._send([each], self.options.rates.get(each.name, self.options.rate))
        while services:
            self._wait_for_autoscalers()
            failures = self._trial()
            if not (overloaded := [(each, each.rate) for each in services if each.rate and each.name in failures]):
                break
            self._send([each for each, _ in overloaded], 0)
            self.runner.run(QUEUE_SECONDS)
            self.startup.wait()
            for each, rate in overloaded:
                self._send([each], rate // 4)
        is_requested = self.options.services or self.options.rate != Options().rate
        for each in services:
            if each.rate < self.options.rate:
                text = LOWERED.format(object=each.document.title, requested=self.options.rate, rate=each.rate)
                notes = self.plan.untested if is_requested else self.plan.assumptions
                notes.append(each.document.note(text))

    def _wait_for_autoscalers(self) -> None:
        rules = (next(maps_at(each, "spec.behavior.scaleUp"), {}) for each in self.runner.all(AUTOSCALERS))
        if any(rule.get("selectPolicy") != "Disabled" for rule in rules):
            self.runner.run(SCALING_SECONDS)

    def _send(self, services: Iterable[Service], rate: int) -> None:
        for each in services:
            each.rate = rate
            annotations = {USERS: f"{rate} {each.path}" if rate else None}
            patch(self.runner, "services", each.obj, {"metadata": {"annotations": annotations}})

    def _trial(self) -> dict[str, set[str]]:
        """Return how the users' requests fail, by Service, and note which Services the servers call."""
        since = self.runner.now() + LAG
        self.runner.run(LAG + TRIAL_SECONDS)
        self.runner.save()
        servers = {str(key_of(pod)): workload_of(pod) for each in self._services for pod in each.pods}
        failures = defaultdict(set)
        for entry in counted_between(self.runner.cluster.pk, since, self.runner.now()):
            for path in entry.paths:
                if path.client in servers:
                    self._callers[path.service].add(servers[path.client])
                elif not path.client and path.outcome != Outcome.SUCCESS:
                    failures[path.service].add(path.outcome)
        return failures


def _probe_path(service: Service) -> str:
    probes = (f"spec.containers.{name}.httpGet" for name in ("readinessProbe", "livenessProbe"))
    paths = (request["path"] for probe in probes for request in maps_at(service.pods[0], probe))
    return next((path for path in paths if GROUP.fullmatch(f"1 {path}") and ";" not in path), "/")
