"""Judges a repair by what a copy of the cluster does: now, after its Pods are replaced, and some minutes later."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from core.kubernetes.runtime.node_files import NodeFiles
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.requests import Request
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted
from core.linux.kernel.inodes import Tree
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.work import metered_separately
from core.teaching.drills.baseline import Exemptions, Setting, regressions
from core.teaching.drills.change_review import Review, review_changes
from core.teaching.drills.changes.comparison import Change
from core.teaching.drills.changes.leftovers import Leftover, remove_leftovers
from core.teaching.drills.changes.machines import watched_settings
from core.teaching.drills.delays import PROBE_DELAY_MAX, probe_delay
from core.teaching.drills.goal_tester import Finding, GoalTester
from core.teaching.drills.goals import Criteria, Goal
from core.teaching.drills.guard_rails import WORKLOADS, GuardRails, is_rolled_out, pod_spec, pods_of
from core.teaching.drills.kept_fields import changed_fields
from core.teaching.drills.script import Script
from core.teaching.drills.symptom import Symptom
from core.teaching.drills.tampering.override import REPLACED
from core.teaching.drills.tampering.protection import NO_WRITES, Protection
from core.teaching.drills.workarounds import disabled_authorization, find_workarounds
from core.teaching.exercise_format.access.snapshot import AccessState, lazy_snapshot
from core.teaching.expressions.mismatch import Mismatch
from core.teaching.expressions.recent_traffic import DELAY, WINDOW
from core.teaching.scripts.internal_errors import fails_on_internal_error
from core.teaching.scripts.virtual_cluster import VirtualCluster

SAMPLES = 3
FIRST_WAIT = 8.0  # virtual seconds; each later wait is twice as long, up to WAIT_MAX
WAIT_MAX = 120.0
BACK_OFF = 310.0  # virtual seconds: a little more than the kubelet's longest back-off
GRACE_PERIOD = 30.0  # virtual seconds until the kubelet kills a container that has failed its probe

Selection = Callable[[Goal], bool]

NOT_READY = noted("A workload does not have all of its Pods ready and up to date.")
RESTARTS = noted("A container was restarted or replaced during the check.")
OVERLOAD = "overload"
RAILS = "rails"
ROLLOUT_WAIT = 60  # additional seconds for a workload that the learner has created
CHANGES_MAX = 5  # that a verdict names
SUSPECTS_MAX = 3  # leftovers that a check also tests one by one
STAGES = {
    OVERLOAD: noted("This does not count as a repair:"),
    RAILS: noted("This does not count as a repair:"),
    "now": noted("The problem is not solved yet:"),
    "replaced": noted("The repair did not survive when the Pods were replaced:"),
    "later": noted("The repair did not last:"),
}


class Failure(NamedTuple):
    """The index of a goal that is not met, and the key in STAGES of when that was seen.

    `condition` is the index of the first of its conditions that does not hold. `reason` is a `noted` sentence.
    """

    goal: int
    stage: str
    mismatch: Mismatch | None = None
    condition: int = 0
    reason: str = ""


class Verdict(NamedTuple):
    """The sentences that say what is still wrong, and the key in STAGES of when that was seen. A pass has neither.

    `met` has an entry for each goal. A drill earns all or nothing. `notes` name the leftovers, which cost nothing.
    """

    stage: str = ""
    problems: tuple[str, ...] = ()
    met: tuple[bool, ...] = ()
    earned: int = 0
    maximum: int = 1
    failures: tuple[Failure, ...] = ()
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Expectations:
    """What a check needs to know of a drill. `opened` is the virtual time at which it opened."""

    criteria: Criteria
    originals: tuple[Obj, ...]
    namespace: str
    opened: float
    files: Tree = field(default_factory=dict)  # of the learner's home directory
    baseline: frozenset[Setting] = frozenset()
    exemptions: Callable[[], Exemptions] = field(default=Exemptions, compare=False)
    secret: str = field(default="", repr=False)  # seeds the random values
    own_overrides: Callable[[], set[str]] = field(default=set, compare=False)
    access_snapshot: Callable[[], str] = field(default=str, compare=False)
    uses_hosts_file: bool = False
    initial_versions: str = field(default="", repr=False)  # empty in a run that began without `changes`
    symptom: Script | None = None  # a check requires that it is gone
    is_symptom_reliable: Callable[[Expectations], bool] = field(default=bool, compare=False)  # costly


@fails_on_internal_error(is_pass=lambda verdict: not verdict.stage)
def judge(state: Checkpoint, expectations: Expectations) -> Verdict:
    """Judge a copy of a cluster. Raises BadExpression."""
    with VirtualCluster.restore(state) as cluster:
        cluster.reset_workstation(expectations.files)
        return Check(cluster, expectations).run()


def _is_script(condition: Goal) -> bool:
    return condition.script is not None


def _is_repeatable(condition: Goal) -> bool:
    return condition.script is None


def _is_expression(condition: Goal) -> bool:
    return condition.that is not None


class Check:
    """One check, which changes `cluster`. If it `stops_early`, the first lost point ends it, and it earns nothing."""

    def __init__(self, cluster: VirtualCluster, expectations: Expectations, *, stops_early: bool = False) -> None:
        self.stops_early = stops_early
        self.cluster, self.expectations, self.criteria = cluster, expectations, expectations.criteria
        self.rails = GuardRails(expectations.originals, self.criteria.allow)
        self.protection = Protection(cluster, expectations.originals, expectations.own_overrides, self.rails.allow)
        initial = lazy_snapshot(expectations.access_snapshot)
        pod_cidr = cluster.cluster.options.cluster_cidr
        access = AccessState(cluster.all, initial, expectations.originals, expectations.namespace, pod_cidr)
        self.home = cluster.home_files()  # the tester removes those that no goal names
        self.tester = GoalTester(cluster, self.criteria, expectations.namespace, expectations.secret, access=access)
        self.goals = dict(enumerate(self.criteria.wants))  # those that have not failed
        self.failures: dict[int, str] = {}  # the stage at which each of the others did
        self.mismatches: dict[int, Finding] = {}
        self.unmet_conditions: dict[int, int] = {}
        self.stage = ""
        self.refused: list[Change] = []
        self.regressions: list[Setting] = []
        self.workload_problems: dict[str, str] = {}  # of a task, with the stage at which each was first seen
        self.samples: dict[str, Checkpoint] = {}  # the cluster at the end of a stage, in which to look for the symptom
        self.is_symptom_left = False
        self.ignores_symptom = False  # because it also remains after one of the drill's own repairs

    def run(self) -> Verdict:
        """Run the stages while points can be earned. Each drops the goals that fail, and returns the other problems."""
        review = self._review_changes()
        workarounds = self._find_workarounds(review.leftovers)  # before the goals change the cluster
        untouched = (self.cluster.state(), self.cluster.home_files()) if review.leftovers else None
        if not self.expectations.uses_hosts_file:
            self.protection.ignore_added_hosts()
        stages: list[tuple[str, Callable[[], list[str]]]] = [
            (RAILS, self._violations),
            (RAILS, self.protection.start),
            ("now", self._start),
            ("now", self._take_sample),
            ("replaced", self._replace_pods),
            ("later", self._hold),
            ("later", self._violations),
            ("later", self._take_sample),
            (RAILS, self.protection.violations),
            ("now", self._play_scripts),
            (RAILS, lambda: workarounds),
            (RAILS, lambda: self._baseline_violations(review.leftovers)),
            (RAILS, lambda: self._report_changes(review, untouched)),
            ("now", self._find_symptom),  # last, because a goal's own sentence says more
            ("later", self._find_symptom),
        ]
        for stage, find_problems in stages:
            self.stage = stage
            if (problems := find_problems()) or self._is_lost():
                break
        verdict = self._verdict(problems)
        if verdict.problems:  # a leftover could be the reason
            return verdict
        notes = [*(note for each in review.leftovers for note in each.notes), *review.notes]
        return verdict._replace(notes=tuple(notes[:CHANGES_MAX]))

    def _is_lost(self) -> bool:
        if self.stops_early:
            return bool(self.failures or self.workload_problems)
        return bool(self.failures) and not (self.criteria.has_partial_credit and self.goals)

    def _verdict(self, problems: list[str]) -> Verdict:
        wants, maximum = self.criteria.wants, self.criteria.maximum
        failures = tuple(map(self._failure, self.failures))
        unmet = [wants[each.goal].conditions[each.condition].say for each in sorted(failures) if each.stage != RAILS]
        sentences = dict.fromkeys([*problems, *self.workload_problems, *unmet])
        if sentences:
            sentences |= dict.fromkeys(self.protection.notices)
        if problems or self._is_lost():
            return Verdict(self.stage, tuple(sentences), (False,) * len(wants), 0, maximum, failures)
        met = tuple(index in self.goals for index in range(len(wants)))
        earned = maximum - sum(wants[index].points for index in self.failures)
        if self.workload_problems:
            earned = min(earned, maximum - 1)
        stage = next(iter([*self.failures.values(), *self.workload_problems.values()]), "")
        return Verdict(stage, tuple(sentences), met, earned, maximum, failures)

    def _failure(self, index: int) -> Failure:
        reason, mismatch = self.mismatches.get(index, Finding())
        return Failure(index, self.failures[index], mismatch, self.unmet_conditions.get(index, 0), reason)

    def _report_workloads(self, problems: list[str]) -> list[str]:
        """Return the problems that end the check. In a task, a broken workload only rules out full points."""
        if not self.criteria.has_partial_credit:
            return problems
        for problem in problems:
            self.workload_problems.setdefault(problem, self.stage)
        return []

    def _fail(self, indexes: list[int]) -> None:
        """Drop goals, and those that need them."""
        while indexes:
            for index in indexes:
                del self.goals[index]
                self.failures[index] = self.stage
            indexes = [index for index, goal in self.goals.items() if self.failures.keys() & goal.needs]

    def _violations(self) -> list[str]:
        return list(self.rails.violations(self.cluster.find, self.expectations.opened))

    def _find_workarounds(self, leftovers: Sequence[Leftover]) -> list[str]:
        spare = {each.obj["metadata"]["uid"] for each in leftovers if each.obj["kind"] == "Ingress"}

        def objects(resource: str) -> list[Obj]:
            return [obj for obj in self.cluster.all(resource) if obj["metadata"]["uid"] not in spare]

        originals = self.expectations.originals
        sentences = list(changed_fields(self.criteria.keep, originals, self.cluster.find))
        if self.criteria.has_partial_credit:
            return sentences
        found = sorted(find_workarounds(objects, originals, self.expectations.opened))
        for node in sorted(self.cluster.host.disks):
            found += disabled_authorization(node, NodeFiles(self.cluster.host.tasks.volumes, node).read)
        return sentences + [each.sentence for each in found if not each.is_allowed(self.rails.allow)]

    def _review_changes(self) -> Review:
        given = self.expectations
        versions, originals = given.initial_versions, given.originals
        return review_changes(
            self.cluster, self.criteria, versions, originals, namespace=given.namespace, opened=given.opened
        )

    def _needed(self, leftovers: Sequence[Leftover], state: Checkpoint, files: Tree) -> Sequence[Leftover]:
        """Return the leftovers that do the solution's work. Each test is a check of another copy."""

        def holds_without(removed: Sequence[Leftover]) -> bool:
            with metered_separately(), VirtualCluster.restore(state) as cluster:
                cluster.reset_workstation(files)
                if not remove_leftovers(cluster, removed):
                    return False
                check = Check(cluster, replace(self.expectations, initial_versions=""))
                verdict = check.run()
            is_as_healthy = check.workload_problems.keys() <= self.workload_problems.keys()
            return not verdict.problems or (
                is_as_healthy and any(verdict.met) and self.goals.keys() <= check.goals.keys()
            )

        if holds_without(leftovers):
            return []
        suspects = leftovers if 1 < len(leftovers) <= SUSPECTS_MAX else ()
        return [each for each in suspects if not holds_without([each])] or leftovers

    def _report_changes(self, review: Review, untouched: tuple[Checkpoint, Tree] | None) -> list[str]:
        """In a task, a change fails the goals that name its object."""
        needed = self._needed(review.leftovers, *untouched) if untouched else ()
        self.refused = changes = [*review.refused, *(each.refusal for each in needed)]
        for change in changes:
            goals = self.goals.items()
            affected = [index for index, goal in goals if any(each.selects(change.reference) for each in goal.changes)]
            self.mismatches |= dict.fromkeys(affected, Finding(change.sentence))
            self._fail(affected)
        return self._report_workloads([each.sentence for each in changes[:CHANGES_MAX]])

    def _find_regressions(self) -> list[Setting]:
        """Return the settings that are worse than in the baseline, unless the drill allows that."""
        if not (baseline := self.expectations.baseline):
            return []
        current = watched_settings(self.cluster, self.expectations.originals)
        found = regressions(baseline, current)
        return sorted(each for each in found if not each.is_allowed(self.rails.allow))

    def _baseline_violations(self, leftovers: Sequence[Leftover]) -> list[str]:
        """This stage is last, because a goal's own sentence says more, and because the exemptions are costly."""
        spare = {key_of(each.obj) for each in leftovers if each.obj["kind"] == "NetworkPolicy"}  # select no application
        found = [each for each in self.regressions if not any(map(each.is_about_policy, spare))]
        exemptions = self.expectations.exemptions() if found else Exemptions()
        return [each.sentence for each in found if not exemptions.covers(each)]

    def _take_sample(self) -> list[str]:
        if self.expectations.symptom:
            self.samples[self.stage] = self.cluster.state()
        return []

    def _find_symptom(self) -> list[str]:
        given = self.expectations
        if given.symptom is None or self.ignores_symptom:
            return []
        symptom = Symptom(given.symptom, given.originals, given.opened)
        if not symptom.remains_in(self.samples[self.stage], self.home):
            return []
        self.is_symptom_left = given.is_symptom_reliable(given)
        self.ignores_symptom = not self.is_symptom_left
        return [symptom.sentence] if self.is_symptom_left else []

    def _start(self) -> list[str]:
        if any(goal.request and not goal.sender for goal in self.criteria.conditions):
            self.cluster.run(FIRST_WAIT)  # an election may be under way
            if not self.tester.start_client():
                return [NO_WRITES]
        return self._settle()

    def _replace_pods(self) -> list[str]:
        if not self.criteria.replaces_pods:
            return []
        pods = [pod for pod in self.cluster.all("pods") if (controller_of(pod) or {}).get("kind") in REPLACED]
        if self.cluster.send([Request("delete", "pods", *key_of(pod), body={"gracePeriodSeconds": 1}) for pod in pods]):
            return [NO_WRITES]
        return self._settle()

    def _settle(self) -> list[str]:
        """Wait until every test passes, and return the problems if that does not happen in time."""
        if any(goal.that and "traffic" in goal.that.names for goal in self.criteria.conditions):
            self.cluster.run(WINDOW + DELAY)  # the figures must not be from before the last change
        deadline, wait = self.cluster.now() + self.criteria.settles, FIRST_WAIT
        pending = list(self.goals)
        while True:
            self.cluster.run(wait)
            is_ready = self._is_ready()
            may_recover = not is_ready and NOT_READY not in self.workload_problems
            left = deadline + (BACK_OFF if may_recover else 0) - self.cluster.now()
            if left < 1 and self._is_new_workload_starting():
                left = deadline + ROLLOUT_WAIT - self.cluster.now()
            if left < 1:
                self._fail(list(self._unmet(pending)))
                return self._report_workloads([] if is_ready else [NOT_READY])
            if is_ready:
                if (first := next(self._unmet(pending), None)) is None:
                    return []
                pending = pending[pending.index(first) :]
            wait = min(2 * wait, WAIT_MAX, left)

    def _hold(self) -> list[str]:
        self.cluster.run(FIRST_WAIT)  # the last Pods of a rollout may still be terminating
        before, seconds = self._restarts(), self._duration()
        for sample in range(1, SAMPLES + 1):
            self.cluster.run(seconds / SAMPLES)
            now = self._restarts()
            has_restarted = any(now.get(uid, restarts) != restarts for uid, restarts in before.items())
            problems = [] if self._is_ready() else [NOT_READY]
            runs_commands = sample == SAMPLES or not self.criteria.has_partial_credit  # they cost the most
            self._fail(list(self._unmet(list(self.goals), _is_repeatable if runs_commands else _is_expression)))
            if has_restarted or self._has_lost_pods(before):
                problems.append(RESTARTS)
            problems = self._report_workloads(problems)
            if problems or self._is_lost():
                return problems
        return []

    def _duration(self) -> float:
        """Return how long the goals must hold: until a liveness probe that was slowed down could have failed."""
        seconds = self.criteria.lasts
        for original in self.rails.guarded("delays", WORKLOADS):
            delay = probe_delay(pod_spec(self.cluster.find(original) or original))
            if probe_delay(pod_spec(original)) < delay <= PROBE_DELAY_MAX:
                seconds = max(seconds, delay + GRACE_PERIOD)
        return seconds

    def _play_scripts(self) -> list[str]:
        self.regressions = self._find_regressions()  # before a script changes the cluster
        for index in list(self.goals):
            if index in self.goals and not self._is_lost() and not self._is_met(index, _is_script):
                self._fail([index])
        return []

    def _unmet(self, indexes: list[int], is_tested: Selection = _is_repeatable) -> Iterator[int]:
        """Yield the goals that do not hold now. Scripts run only at the end."""
        unmet: set[int] = set()
        for index in indexes:
            if unmet.intersection(self.goals[index].needs) or not self._is_met(index, is_tested):
                unmet.add(index)
                yield index

    def _workloads(self) -> list[tuple[Obj, list[Obj]]]:
        """Return each guarded workload, with the Pods of its namespace."""
        found = filter(None, map(self.cluster.find, self.rails.guarded("ready", WORKLOADS)))
        return [(workload, self.cluster.all("pods", key_of(workload).namespace)) for workload in found]

    def _is_ready(self) -> bool:
        return all(is_rolled_out(*each) for each in self._workloads())

    def _is_new_workload_starting(self) -> bool:
        """Return whether a new workload that `changes` names has not finished its rollout."""
        return any(
            entry.selects(f"{kind.lower()}/{key_of(obj).name}")
            and parse_timestamp(obj["metadata"]["creationTimestamp"]) >= int(self.expectations.opened)
            and not is_rolled_out(obj | {"kind": kind}, self.cluster.all("pods", key_of(obj).namespace))
            for kind in ("Deployment", "StatefulSet", "DaemonSet")
            for obj in self.cluster.all(f"{kind.lower()}s.apps")
            for entry in self.criteria.changes or ()
        )

    def _restarts(self) -> dict[str, int]:
        """Return the number of restarts of each ready Pod, by uid."""
        return {
            pod["metadata"]["uid"]: summary(pod).restarts
            for workload in self._workloads()
            for pod in pods_of(*workload)
            if is_ready(pod)
        }

    def _has_lost_pods(self, before: dict[str, int]) -> bool:
        """Return whether the kubelet has evicted one of the Pods. An autoscaler may delete some, which is no fault."""
        failed = filter(is_finished, self.cluster.all("pods"))
        return any(pod["metadata"]["uid"] in before and controller_of(pod) for pod in failed)

    def _is_met(self, index: int, is_tested: Selection) -> bool:
        """Test some conditions of a goal, and keep what the first unmet one found."""
        self.unmet_conditions.pop(index, None)
        for position, condition in enumerate(self.goals[index].conditions):
            if is_tested(condition):
                holds, self.mismatches[index] = self.tester.test(condition)
                if not holds:
                    self.unmet_conditions[index] = position
                    return False
        return True
