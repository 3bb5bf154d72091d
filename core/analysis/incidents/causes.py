"""Follows the explanation of a problem to the change that began it."""

from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from math import inf
from typing import NamedTuple

from core.analysis.incidents import evidence, service_inputs
from core.analysis.incidents.call_inputs import call_onset
from core.analysis.incidents.candidates import Candidate, best, joined
from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog
from core.analysis.incidents.component_inputs import needed_component, of_component
from core.analysis.incidents.components import component_problems
from core.analysis.incidents.deadlines import created
from core.analysis.incidents.explanations import Step, steps_of
from core.analysis.incidents.flag_causes import cause_behind, flag_cause
from core.analysis.incidents.held_gaps import explains_failure
from core.analysis.incidents.inputs import Faults, Weight, missing
from core.analysis.incidents.objects import JOBS, object_problems, pod_warn_at, workload_of
from core.analysis.incidents.onsets import IDLE_SECONDS, QUIET_SECONDS, Onset, Outages, is_healthy, outages
from core.analysis.incidents.open_work import of_role, role_behind
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.reference_inputs import shared_defects
from core.analysis.incidents.requests import SERVICE
from core.analysis.incidents.triggers import with_other_changes
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.names import used_by
from core.analysis.why.answer import Answer
from core.analysis.why.calls.question import service_of
from core.analysis.why.request_paths import calls_of, pods_of
from core.analysis.why.rollout import SETS
from core.analysis.why.slow_service import AUTOSCALERS
from core.analysis.why.subjects import Subject, address_of, subject_at
from core.analysis.why.target_port import REFUSES, has_closed_port
from core.journal.traffic import WINDOW, is_troubled
from core.lib.impairments import ETCD
from core.lib.kube.objects import condition, is_true, key_of
from core.lib.kube.pods import containers_of, is_mirror, node_of
from core.linux.network.objects import POLICIES
from core.simulator.engine.history.past import Forgotten

STOPPING_ACTIONS = (Action.FAULT, Action.FILE, Action.REMOVE, Action.STOP)
INCIDENTS_MAX, EXAMINED_MAX = 100, 500  # separate causes and subjects, after which no more problems are examined
ALIKE_MAX = 10  # problems with the same signature; if these have one cause, the rest are not examined
LOOKBACKS_MAX = 4  # faults and repairs before which the cluster is read again


class Finding(NamedTuple):
    """`root` is the subject at which an explanation ends, and `since` the start of its symptom, if that is known.

    `defects` is what it can share with other subjects, such as a missing Secret.
    """

    root: str
    candidate: Candidate | None = None
    since: float | None = None
    is_examined: bool = True
    has_worked: bool = True
    defects: tuple[object, ...] = ()

    @property
    def cause(self) -> Change | None:
        """The change that began the problem, if one fits."""
        return self.candidate.change if self.candidate else None

    @property
    def is_firm(self) -> bool:
        """Whether the cause is more than an indirect one."""
        return self.candidate is not None and self.candidate.weight > Weight.INDIRECT


class CauseFinder:
    """Finds causes in one view, and examines each subject once."""

    def __init__(self, view: ClusterView) -> None:
        self.view = view
        self.log = ChangeLog(view)
        self._findings: dict[str, Finding] = {}
        self._steps: dict[str, list[Step]] = {}
        self._alike: dict[str, list[Finding]] = {}
        self._roots: set[Change | str] = set()
        self._earlier: dict[float, CauseFinder] = {}

    @cached_property
    def _warnings(self) -> dict[str, Problem]:
        return {each.subject: each for each in object_problems(self.view) if each.warn_at <= self.view.now}

    @cached_property
    def _holders(self) -> list[Problem]:
        return [problem for problem in component_problems(self.view) if problem.gaps]

    @cached_property
    def outages(self) -> Outages:
        """The latest period of slow or failing requests of each Service."""
        return outages(self.view) if any(map(is_troubled, self.view.recent_traffic.edges)) else {}

    def steps(self, subject: str) -> list[Step]:
        """Return the steps of a subject's explanation."""
        if subject not in self._steps:
            self._steps[subject] = steps_of(self.view, subject)
        return self._steps[subject]

    def find(self, problem: Problem) -> Finding:
        """Return the root and the cause of a problem."""
        if problem.fault:
            return Finding(problem.subject, best(self.log, [Faults(problem.target, (problem.fault,))], None))
        if problem.has_disabled_loops:
            return Finding(problem.subject, flag_cause(self.view, self.log, problem.target))
        if problem.target and problem.source != Source.CONTROL_PLANE:
            root = problem.subject.replace("component/runtime/", "node/")  # the node reports that its runtime is down
            return Finding(root, self._of_component(problem.target))
        alike = self._alike.setdefault(_signature(self.view, problem), [])
        if len(alike) == ALIKE_MAX and len({each.cause or each.root for each in alike}) == 1:
            return alike[0]
        if len(self._roots) >= INCIDENTS_MAX or len(self._findings) > EXAMINED_MAX:
            return Finding(_signature(self.view, problem), is_examined=False)
        finding = self._of_problem(problem)
        if finding.cause is None or self._has_ended_fault_since(finding, problem.subject):
            finding = self._before_repair(finding.root) or self._before_repair(problem.subject) or finding
        if finding.cause is None:
            finding = self._at_onset(finding.root) or self._at_onset(problem.subject) or finding
        finding = self._before_last_repair(finding, problem.subject) or finding
        self._roots.add(finding.cause or finding.root)
        alike.append(self._before_fault(problem, finding.cause) or finding)
        return alike[-1]

    def _of_component(self, target: str) -> Candidate | None:
        own = best(self.log, of_component(self.view, target), None)
        needed = needed_component(self.view, target)
        if needed and (own is None or (own.change.edit and own.weight < Weight.CITED)):
            return self._of_component(needed) or own
        return own

    def _with_missing_members(self, candidate: Candidate) -> Candidate:
        """etcd loses its quorum only when several members are missing, so all their causes count."""
        found = (best(self.log, [each], None) for each in of_component(self.view, ETCD))
        firm = (each for each in found if each and each.weight >= (Weight.USED if each.change.edit else Weight.CITED))
        return joined(candidate, (each.change for each in firm))

    def _before_fault(self, problem: Problem, cause: Change | None) -> Finding | None:
        """An explanation ends at a stopped component, even if its subject was already failing for another reason."""
        if problem.source != Source.OBJECT or cause is None or cause.action not in STOPPING_ACTIONS:
            return None
        finder = self._finder_at(cause.time - SLACK)
        if finder is None or finder.view.now >= self.view.now or problem.subject not in finder._warnings:
            return None
        finding = finder.find(finder._warnings[problem.subject])
        candidate = finding.candidate
        return finding if candidate and candidate.undone == inf and candidate.change.time < cause.time else None

    def _has_ended_fault_since(self, finding: Finding, subject: str) -> bool:
        """A fault that has ended is in no explanation, so an earlier, harmless change can seem to be the cause."""
        outage = self.outages.get(SERVICE + subject.removeprefix("service/"))
        candidate = finding.candidate
        if outage is None or candidate is None or candidate.weight >= Weight.CITED:
            return False
        ended_faults = ((fault.time, end) for fault, end in self.log.faults if end is not None)
        return any(
            candidate.change.time < start <= outage.onset.time and outage.start < end for start, end in ended_faults
        )

    def _before_repair(self, subject: str) -> Finding | None:
        """A Service can still be overloaded when its dependency has recovered, and has left the explanation."""
        outage = self.outages.get(SERVICE + subject.removeprefix("service/"))
        if outage is None:
            return None
        later = [time for time in self.log.times if outage.onset.time < time < self.view.now]
        finder = self._finder_at(min(later) - SLACK) if later else None
        finding = finder._of_subject(subject) if finder else None
        return finding if finding and finding.candidate and finding.candidate.undone < inf else None

    def _before_last_repair(self, finding: Finding, subject: str) -> Finding | None:
        """Of two overlapping faults, the one that began an outage can end first. The other then keeps the blame."""
        candidate = finding.candidate
        if candidate is None or candidate.undone == inf:
            return None
        outage = self.outages.get(SERVICE + subject.removeprefix("service/"))
        if outage is None or outage.last <= candidate.undone:
            return None
        overlapping = {fault: end for fault, end in self.log.faults if end and fault.time <= candidate.undone < end}
        finder = self._finder_at(max(overlapping.values()) - SLACK) if overlapping else None
        if finder is None:
            return None
        earlier = CauseFinder(finder.view)._of_subject(subject)  # with its own log, in which that fault is active
        if earlier.candidate is None or earlier.candidate.change not in overlapping:
            return None
        return earlier._replace(candidate=earlier.candidate._replace(undone=overlapping[earlier.candidate.change]))

    def _at_onset(self, subject: str) -> Finding | None:
        """An overload turns into failed probes and back-offs, which hide it. Its first seconds still show the cause."""
        for key in evidence.services_of(self.view, subject):
            outage = self.outages.get(SERVICE + key)
            if outage is None or outage.last < self.view.now - IDLE_SECONDS:
                continue
            time = min(outage.onset.time + WINDOW, outage.last)
            finder = self._finder_at(time) if time < self.view.now else None
            finding = finder._of_subject(f"service/{key}") if finder else Finding(subject)
            candidate = finding.candidate
            if candidate and candidate.undone == inf and candidate.change.action in (Action.UPDATE, Action.LOAD):
                return finding
        return None

    def _finder_at(self, time: float) -> CauseFinder | None:
        """The earlier finder shares the log, so it knows which changes have been undone since."""
        if time not in self._earlier and len(self._earlier) < LOOKBACKS_MAX:
            with suppress(Forgotten):
                finder = self._earlier[time] = CauseFinder(ClusterView.at(self.view.cluster, time))
                finder.log, finder._earlier = self.log, self._earlier
        return self._earlier.get(time)

    def _of_problem(self, problem: Problem) -> Finding:
        if problem.source == Source.OBJECT and role_behind(self.view, problem.subject):
            failing = (pod for pod in problem.affected if not role_behind(self.view, pod))
            return self._of_subject(next(failing, problem.subject))  # the user's open work is not why a Pod fails
        finding = self._of_subject(problem.subject)
        if problem.target == ETCD and not self.view.status["etcd"]["quorum"]:
            candidate = finding.candidate or self._of_component(ETCD)
            return finding._replace(candidate=candidate and self._with_missing_members(candidate))
        if not finding.is_firm and problem.source == Source.OBJECT and problem.affected:
            return _first_firm([finding, self._of_subject(problem.affected[0])])
        return finding

    def _of_subject(self, subject: str) -> Finding:
        """Start at the root of the explanation, and go back toward the symptom until a change fits."""
        if holder := self._holder_of(subject):
            return self.find(holder)
        for _, answer in self.steps(subject)[-1:]:
            if candidate := cause_behind(self.view, self.log, answer.because):
                return Finding(answer.because, candidate)
        if role := role_behind(self.view, subject):
            return Finding(role.target, best(self.log, of_role(self.view, role, subject), None))
        findings = []
        for target, answer in reversed(self.steps(subject)):
            if target.address == subject or not self._is_bystander(target):
                findings.append(self._of_step(target, answer))
                if findings[-1].is_firm:
                    break
        word, *key = subject.split("/")
        absent = missing("services", *key) if word == "service" and not findings else ()
        return _first_firm(findings) if findings else Finding(subject, best(self.log, absent, None))

    def _holder_of(self, subject: str) -> Problem | None:
        """Return the part whose undone work is why a subject fails. The write that asked for that work is no cause."""
        for address in (subject, *(each.address for each, _ in self.steps(subject))) if self._holders else ():
            failing_pods = self._warnings[address].affected if address in self._warnings else ()
            for holder in self._holders:
                if explains_failure(self.view, holder, address, failing_pods):
                    return holder
        return None

    def _is_bystander(self, subject: Subject) -> bool:
        """A Pod that is starting normally, or an autoscaler at its maximum, does not begin an incident."""
        if subject.kind == "pods":
            return (pod_warn_at(subject.obj, self.view.now) or 0.0) > self.view.now
        return subject.kind == AUTOSCALERS

    def _of_step(self, subject: Subject, answer: Answer) -> Finding:
        if subject.address not in self._findings:
            self._findings[subject.address] = Finding(subject.address)  # Services can call each other in a circle
            self._findings[subject.address] = self._examine(subject, answer)
        return self._findings[subject.address]

    def _examine(self, examined: Subject, answer: Answer) -> Finding:
        view, root = self.view, examined
        node = view.objects.get("nodes", "", node_of(examined.obj)) if examined.kind == "pods" else None
        if node and not is_true(node, "Ready") and not is_mirror(examined.obj):
            return self._of_subject(f"node/{key_of(node)}")
        if (target := evidence.target_of(view, examined)) and needed_component(view, target):
            return Finding(examined.address, self._of_component(target))
        for pod in evidence.restarted_backends(view, examined, answer)[:1]:
            if (finding := self._of_subject(pod)).is_firm:
                return finding
        inputs = list(evidence.inputs_of(view, examined, answer))
        for subject in evidence.overloaded_services(view, examined)[:1]:
            root = subject_at(view, subject)
            inputs += service_inputs.of_service(view, root, answer)
            inputs += service_inputs.of_capacity(view, root.obj)
        onsets = (evidence.onset_of(view, each, self.outages, self.log) for each in (root, examined))
        onset = call_onset(view, self.log, answer.call) if answer.call else next(filter(None, onsets), None)
        candidate, since = best(self.log, inputs, onset), min(onset.time, onset.first) if onset else None
        candidate = candidate and with_other_changes(self.log, root, candidate, since, inputs)
        has_worked = _has_worked(root, candidate, onset)
        if answer.symptom is REFUSES and candidate and not (onset and onset.has_worked):
            has_worked = has_worked and not _was_always_closed(self.log, candidate.change)
        defects = tuple(shared_defects(view, answer))
        own = Finding(_workload_address(view, root), candidate, since, has_worked=has_worked, defects=defects)
        return self._with_dependencies(own, self._dependencies(root, answer))

    def _dependencies(self, subject: Subject, answer: Answer) -> Iterator[str]:
        """Yield the failing Services that a Service or a Pod calls."""
        if subject.kind == "services":
            calls = filter(is_troubled, calls_of(self.view, pods_of(self.view, subject.obj)))
            yield from (f"service/{edge.target.removeprefix(SERVICE)}" for edge in calls)
        elif subject.kind == "pods":
            services = (service_of(self.view, call) for call in evidence.failed_calls(self.view, subject, answer))
            yield from filter(self.steps, (f"service/{key}" for key in services if key))

    def _with_dependencies(self, own: Finding, dependencies: Iterator[str]) -> Finding:
        """A failing dependency can overload or crash its caller, where the explanation then ends."""
        others = map(self._of_subject, dependencies)
        if own.candidate and own.candidate.weight >= Weight.CITED:
            return own
        after = own.cause.time if own.cause and own.is_firm and own.has_worked else 0.0
        closer = [each for each in others if each.cause and after < each.cause.time <= (own.since or self.view.now)]
        return _first_firm([*closer, own])


def _workload_address(view: ClusterView, subject: Subject) -> str:
    """A workload stands for its Pods, which come and go."""
    if subject.kind not in ("pods", JOBS):
        return subject.address
    resource, owner = workload_of(view.objects, subject.kind, subject.obj, ("pods", SETS, JOBS))
    return address_of(resource, key_of(owner))


def _has_worked(subject: Subject, candidate: Candidate | None, onset: Onset | None) -> bool:
    """Where no status records it, assume that a subject worked until it was changed."""
    if (onset and onset.has_worked) or not subject.obj:
        return True
    if candidate is None:
        return False
    change = candidate.change
    if change.replaced and change.as_update.fields:
        return is_healthy(change.resource, change.replaced)
    if change.action == Action.UPDATE:
        return onset is None or onset.reach < inf
    is_policy = change.resource == POLICIES and subject.kind == "services"
    return change.action != Action.CREATE or (is_policy and change.time > created(subject.obj) + QUIET_SECONDS)


def _was_always_closed(log: ChangeLog, change: Change) -> bool:
    """Return whether a change is to a Service whose earlier versions all have a closed target port too."""
    writes = (each for each in log.writes("services", change.namespace) if each.address == change.address)
    earlier = [each.before for each in writes if each.before]
    return bool(earlier) and all(has_closed_port(log.view, each) for each in earlier)


def _signature(view: ClusterView, problem: Problem) -> str:
    """Return a text that is equal for workloads and Pods that run the same programs and fail in the same way."""
    word, *key = (*problem.affected, problem.subject)[0].split("/")
    pod = view.objects.get("pods", *key) if word == "pod" and problem.source == Source.OBJECT else None
    if pod is None:
        return problem.subject
    node = view.objects.get("nodes", "", node_of(pod))
    if node and not is_true(node, "Ready"):
        return node_of(pod)
    programs = [[each.get(name) for name in ("image", "command", "args")] for each in containers_of(pod["spec"])]
    scheduling = (condition(pod, "PodScheduled") or {}).get("message")
    return repr((key[0], problem.symptom, programs, sorted(used_by(pod)), scheduling))


def _first_firm(findings: list[Finding]) -> Finding:
    return max(findings, key=lambda finding: (finding.is_firm, finding.cause is not None))
