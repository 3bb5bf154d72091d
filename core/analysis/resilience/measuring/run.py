"""Injects one fault into a copy, and observes each second until the application has recovered or stays broken."""

from collections import defaultdict
from dataclasses import dataclass, field, replace

from core.analysis.resilience import injection
from core.analysis.resilience.incidents import cause_of, incident_of, view_of
from core.analysis.resilience.measuring.application import RESOURCES, Application, Target, label_of, name_of
from core.analysis.resilience.measuring.availability import PodState, Sample
from core.analysis.resilience.measuring.outages import Outages
from core.analysis.resilience.measuring.requests import RequestCounter, figures_of
from core.analysis.resilience.measuring.timeline import Timeline
from core.analysis.resilience.results import Experiment, Figures, Incident, TimelineEntry
from core.analysis.why.subjects import address_of
from core.journal.traffic import totals_of
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.pods import containers_of, grace_period, is_awaited, node_of, template_of, workload_of
from core.lib.kube.selectors import matches
from core.lib.kube.services import selects
from core.lib.language import noted
from core.simulator.engine.injection.node_drain import Drain
from core.simulator.faults import NothingToDo
from core.simulator.jobs.runner import Runner

QUIET = 15  # seconds without a failure or a missing Pod that end a run
STALLED = 120  # seconds without a new or removed Pod, beyond the delays in the manifests, after which none is expected
SECONDS_MAX = 3600
EXPLAINED_AFTER = (1, 15)  # seconds of outage; the later incident replaces the earlier one
COUNTED_MIN = 0.9  # of the requests that users send


@dataclass(frozen=True, slots=True)
class Measurement:
    """What one run has shown. `flaw` explains why it may have missed failures.

    unavailable   the watched Services and workloads that were down at some time
    affected      the workloads that lacked a Pod during the outage;  incomplete  those that lack one at the end
    racing        the workloads that at some time had only terminating Pods to do their work
    replaced      the Pods from before the fault that are gone
    blockers      what keeps the drain or the rollout from finishing;  blocked_node  where a drain of all nodes stops
    blocking      the workloads to which the blockers belong
    workloads     the failures that each workload has caused itself, if any
    lost_majority the stores that had no majority at some time;  lost_data  those whose data was deleted
    uncertain     the workloads that may have lost a primary or a majority;  lost_copies  those that lost a member's data
    unknown_hooks the workloads whose Pods stopped at once, because their preStop hook is not simulated
    """

    seconds: int = 0
    figures: Figures = field(default_factory=Figures)
    services: dict[str, Figures] = field(default_factory=dict)
    unavailable: tuple[str, ...] = ()
    affected: tuple[str, ...] = ()
    incomplete: tuple[str, ...] = ()
    racing: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()
    blockers: tuple[str, ...] = ()
    incident: Incident | None = None
    flaw: str = ""
    workloads: dict[str, Figures] = field(default_factory=dict)
    lost_majority: tuple[str, ...] = ()
    lost_data: tuple[str, ...] = ()
    blocked_node: str = ""
    uncertain: tuple[str, ...] = ()
    unknown_hooks: tuple[str, ...] = ()
    latency_ms: int = 0  # the mean of the users' requests during a delay
    blocking: tuple[str, ...] = ()
    lost_copies: tuple[str, ...] = ()
    unstarted: tuple[str, ...] = ()  # the workloads that end with a Pending Pod, or with none
    causes: dict[str, dict[str, str]] = field(default_factory=dict)  # by workload and language


def measure(runner: Runner, application: Application, target: Target) -> Measurement:
    """Run the target's experiment on a fresh copy."""
    run = Run(runner, application, target)
    try:
        injection.start(runner, target.experiment or Experiment())
    except (ApiError, NothingToDo) as error:
        return Measurement(flaw=noted("The fault could not be injected: {error}", error=error))
    for second in runner.steps(range(SECONDS_MAX + 1)):
        run.observe(int(second))
        if run.is_over():
            break
    return run.result()


class Run:
    """The observations of one run. Create it before the fault starts."""

    def __init__(self, runner: Runner, application: Application, target: Target) -> None:
        self.runner = runner
        self.application = application
        self.target = target
        self.drain_nodes = target.experiment.drain_nodes if target.experiment else ()
        ignored = {
            target.ignored,
            *(name.removeprefix("Service/") for name in (*application.unhealthy, *application.unrelated)),
        }
        self.counter = RequestCounter(runner, application.generators, ignored)
        self.first = self.sample = Sample(runner, application.listening)
        self.workloads = list(filter(self.first.is_complete, application.workloads))
        self.timeline = Timeline(self.first, runner.all("nodes"), application.workloads)
        self.outages = Outages(application, target, self.first)
        self.down: list[str] = []
        self.stalled_after = STALLED + max(map(_delays, application.workloads.values()), default=0)
        self.unavailable: defaultdict[str, set[int]] = defaultdict(set)
        self.affected: set[str] = set()
        self.racing: set[str] = set()
        self.incomplete: list[str] = []
        self.incident: Incident | None = None
        self.has_defect_run = False
        self.second = self.recovered_at = self.failing_seconds = 0

    def observe(self, second: int) -> None:
        """Look at the copy."""
        self.second = second
        self.sample = Sample(self.runner, self.application.listening, self.sample if second else None)
        self.timeline.add(second, self.sample, self.runner.all("nodes"))
        self.outages.add(second, self.sample)
        if self.sample.has_changed:
            self.down = [name for name, obj in self.application.watched.items() if self._is_down(name, obj)]
        for name in self.down:
            self.unavailable[name].add(second)
        self.incomplete = [name for name in self.workloads if not self.sample.is_complete(name)]
        self.racing.update(filter(self.sample.has_only_terminating_pods, self.incomplete))
        self.has_defect_run = self.has_defect_run or self._is_defect_running()
        if self.down or self.incomplete or self._awaited():
            self.recovered_at = second + 1
        self.recovered_at = max(self.recovered_at, self.counter.last_failure + 1)
        if self._has_just_failed():
            self.affected.update(self.incomplete)
            self.failing_seconds += 1
            if self.failing_seconds in EXPLAINED_AFTER:
                self.incident = self._current_incident() or self.incident

    def is_over(self) -> bool:
        """Return whether nothing more is to be expected."""
        if self.second < self.target.min_s:
            return False
        if self.second >= max(self.recovered_at, self.timeline.replaced_at) + QUIET:
            return True
        return self.second >= max(self.target.max_s, self.timeline.replaced_at + self.stalled_after)

    def result(self) -> Measurement:
        """Add up the observations."""
        counted = self.counter.services
        self.outages.fail_requests(self.counter)
        unavailable = {second for seconds in self.unavailable.values() for second in seconds}
        figures = figures_of(counted.values(), unavailable, self.second)
        has_recovered = self.recovered_at <= self.second and not figures.is_ongoing
        figures = replace(
            figures, recovery_s=max(self.recovered_at, figures.recovery_s or 0) if has_recovered else None
        )
        watched = {name.removeprefix("Service/") for name in self.unavailable if name.startswith("Service/")}
        services = {name: self._figures_of(name) for name in sorted({*counted, *watched})}
        workloads = self.outages.own_figures(self.counter, self.second)
        harmed = {*workloads, *self.outages.lost_data, *(pod.workload for pod in self._awaited())}
        affected = tuple(sorted(harmed - self.application.unrelated)) or self._affected(services)
        worst = max(services.values(), key=lambda each: each.failed, default=figures)
        figures = replace(figures, outage_share=worst.outage_share)
        return Measurement(
            seconds=self.second,
            figures=figures,
            services=services,
            unavailable=tuple(sorted(self.unavailable, key=lambda name: -len(self.unavailable[name]))),
            affected=affected,
            incomplete=tuple(self.incomplete),
            racing=tuple(sorted(self.racing)),
            replaced=tuple(name_of(pod.obj) for uid, pod in self.first.pods.items() if uid not in self.sample.pods),
            blockers=tuple(sorted(self._blockers())),
            blocked_node=next(map(node_of, self._bare_pods()), self._draining_node()),
            incident=self._incident(figures, affected),
            flaw=self._flaw(),
            latency_ms=self._latency_ms() if self.target.delay_s else 0,
            blocking=self._blocking(),
            workloads=workloads,
            lost_majority=tuple(sorted(self.outages.lost_majority)),
            lost_data=tuple(sorted(self.outages.lost_data)),
            lost_copies=tuple(sorted(self.outages.lost_copies)),
            unstarted=tuple(name for name in self.workloads if self._pending(name) or not self.sample.pods_of(name)),
            causes={name: self._cause(name) for name in self.workloads if name in affected and not has_recovered},
            uncertain=tuple(sorted(self.outages.uncertain - self.outages.lost_majority)),
            unknown_hooks=tuple(sorted(self.outages.unknown_hooks)),
        )

    def _cause(self, name: str) -> dict[str, str]:
        """The run's incident can be about another workload, and so can a drain that several of them block."""
        awaited = {pod.workload: f"node/{node_of(pod.obj)}" for pod in self._awaited()}
        subjects = [awaited[name]] if awaited.keys() == {name} else []
        if name in awaited or name in self.incomplete:
            own = address_of(RESOURCES[name.partition("/")[0]], key_of(self.application.workloads[name]))
            subjects += [own, *self._pending(name)[:1]]
        services = [f"service/{each}" for each in sorted(self.application.services_of(name))]
        return cause_of(view_of(self.runner), subjects or services)

    def _pending(self, name: str) -> list[str]:
        pods = (pod.obj for pod in self.sample.pods_of(name))
        return [f"pod/{name_of(pod)}" for pod in pods if pod["status"].get("phase") == "Pending"]

    def _is_down(self, name: str, obj: Obj) -> bool:
        return name.removeprefix("Service/") in self.outages.without_majority or not self.sample.is_available(name, obj)

    def _is_defect_running(self) -> bool:
        running = (pod.obj for pod in self.sample.pods.values() if pod.obj["status"].get("phase") == "Running")
        defect = self.target.defect
        return defect is not None and any(defect in annotations_of(pod).items() for pod in running)

    def _has_just_failed(self) -> bool:
        """At 0 s, the cluster has not reacted yet, so there would be nothing to explain."""
        is_down = any(self.second in seconds for seconds in self.unavailable.values())
        return self.second > 0 and (is_down or self.counter.last_failure >= self.second - 1)

    def _current_incident(self) -> Incident | None:
        return incident_of(self.runner, {name.lower() for name in self.unavailable})

    def _figures_of(self, service: str) -> Figures:
        unavailable = self.unavailable.get(f"Service/{service}", set())
        return figures_of([self.counter.services[service]], unavailable, self.second)

    def _affected(self, services: dict[str, Figures]) -> tuple[str, ...]:
        """Leave out the workloads that only shared a node with one that failed."""
        application = self.application
        failing = {name for name, figures in services.items() if figures.outage_s}
        suspects = [obj for name, obj in application.services.items() if name in failing | application.called]
        behind = {workload_of(pod) for pod in application.own_pods if any(selects(each, pod) for each in suspects)}
        changed = {self.target.name} & application.workloads.keys()
        affected = (self.affected | changed or behind) & behind if failing else set()
        affected |= self.unavailable.keys() & application.workloads.keys()
        return tuple(sorted(affected | {pod.workload for pod in self._awaited()}))

    def _awaited(self) -> list[PodState]:
        """Return the Pods that the drain or the rollout still has to remove."""
        if node := self._draining_node():
            return [pod for pod in self.sample.pods.values() if node_of(pod.obj) == node and is_awaited(pod.obj)]
        old = (pod for uid, pod in self.sample.pods.items() if uid in self.first.pods)
        return [pod for pod in old if pod.workload == self.target.rollout or self._is_drained(pod.obj)]

    def _draining_node(self) -> str:
        """Return the node that a drain of all nodes has reached."""
        draining = (key_of(node).name for node in self.runner.all("nodes") if self.drain_nodes and Drain.of(node))
        return next((name for name in draining if name in self.drain_nodes), "")

    def _bare_pods(self) -> list[Obj]:
        """Return the Pods that a drain deletes for good."""
        bare = (pod for pod in self.application.own_pods if not controller_of(pod))
        return [pod for pod in bare if self._is_drained(pod) or node_of(pod) in self.drain_nodes]

    def _is_drained(self, pod: Obj) -> bool:
        return bool(self.target.drain) and node_of(pod) == self.target.drain and is_awaited(pod)

    def _blockers(self) -> set[str]:
        if self.target.rollout:
            waiting = [pod for pod in self.sample.pods_of(self.target.rollout) if not pod.is_serving]
            return {_pod_label(waiting[0].obj)} if waiting else {label_of(pod.workload) for pod in self._awaited()}
        blockers = set(map(_pod_label, self._bare_pods()))
        for pod in self._awaited():
            budgets = [] if pod.is_deleting else self._budgets_of(pod.obj)
            blockers.update(budgets or [_pod_label(pod.obj)])
        return blockers

    def _blocking(self) -> tuple[str, ...]:
        names = {self.target.rollout, *(pod.workload for pod in self._awaited())} if self._blockers() else set()
        return tuple(sorted(names & self.application.workloads.keys()))

    def _budgets_of(self, pod: Obj) -> list[str]:
        budgets = self.runner.all("poddisruptionbudgets.policy", key_of(pod).namespace)
        matching = (each for each in budgets if matches(each["spec"].get("selector"), labels_of(pod)))
        return [label_of(f"PodDisruptionBudget/{name_of(each)}") for each in matching]

    def _incident(self, figures: Figures, affected: tuple[str, ...]) -> Incident:
        """If the run ends badly, the reason for that matters more than how it began."""
        last = self._current_incident() if figures.recovery_s is None else None
        entries = self.timeline.entries(affected)
        failing = [second for series in self.counter.services.values() for second in series.failed]
        if failing:
            entries.append(TimelineEntry(min(failing), noted("The first request fails.")))
        if failing and not figures.is_ongoing:
            entries.append(TimelineEntry(max(failing) + 1, noted("All requests succeed again.")))
        if figures.recovery_s is None:
            entries.append(TimelineEntry(self.second, noted("The run ends without a full recovery.")))
        incident = (last or self.incident) if figures.is_ongoing else (self.incident or last)
        return replace(incident or Incident(""), timeline=tuple(sorted(entries, key=lambda entry: entry.at_s)))

    def _latency_ms(self) -> int:
        start = self.runner.now() - self.second
        counts = self.runner.counts(start + 1, start + self.target.delay_s - 1)
        return round(totals_of(each for each in counts if each.service in self.application.rates).millis)

    def _flaw(self) -> str:
        if not self.is_over():
            return noted("The fault was still taking effect after {seconds} s.", seconds=self.second)
        if self.target.stops_pods and not (self.timeline.has_changes or self._awaited()):
            return noted("The fault did not affect any Pod.")
        if self.target.defect and not self.has_defect_run:
            return noted("No Pod of the defective release started.")
        expected = {name: COUNTED_MIN * rate * self.second for name, rate in self.application.rates.items()}
        if missing := sorted(name for name, least in expected.items() if self.counter.outside[name] < int(least)):
            return noted("Some requests to Service {service} could not be counted.", service=missing[0])
        return ""


def _pod_label(pod: Obj) -> str:
    return label_of(f"Pod/{name_of(pod)}")


def _delays(workload: Obj) -> int:
    """Return the seconds that a workload's manifest allows for replacing one Pod."""
    spec = template_of(workload)["spec"]
    probes = [each[name] for each in containers_of(spec) for name in ("startupProbe", "readinessProbe") if name in each]
    starting = sum(
        each.get("initialDelaySeconds", 0) + each["periodSeconds"] * each["successThreshold"] for each in probes
    )
    return int(grace_period(spec) + starting + workload["spec"].get("minReadySeconds", 0))
