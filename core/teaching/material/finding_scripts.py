"""Writes the fault and the fix of a resilience report's finding as the scripts of a drill. Pure.

The report names Pods and nodes, but each run of a drill places its Pods differently. So the scripts look them up.
Kubernetes recovers from most of these faults by itself. A goal therefore repeats the fault, and tests the users' requests.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from math import ceil
from typing import NamedTuple

from core.analysis.references.workloads import workloads_of
from core.analysis.resilience.advice.candidates import candidate_for
from core.analysis.resilience.findings.weaknesses import NO_SPREADING
from core.analysis.resilience.results import DRAIN_ALL_KEY, WORST, Finding, Impact, Report
from core.journal.fault_verbs import FAULT_VERBS
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import template_of
from core.lib.kube.services import selects
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.teaching.expressions.recent_traffic import DELAY, WINDOW
from core.teaching.history_scripts.object_commands import argument_of, quoted_json
from core.teaching.history_scripts.timeline import NOTICE_SECONDS

ACTION = re.compile(r"^at 0s (.+?)(?: for \d+s)?$", re.MULTILINE)
WARM_UP = f"run {WINDOW + DELAY + 1}s"  # until `traffic` has figures
BLOCKED_AFTER = 90  # seconds
WINDOWS = 4  # of traffic, which a goal tests after the fault
OUT_OF_SERVICE = (
    "kubectl taint nodes $(kubectl get nodes | grep NotReady | cut -d ' ' -f 1) --overwrite"
    " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
)


class Trigger(NamedTuple):
    """The commands that start a fault, and those with which an administrator ends its outage.

    No design avoids failed requests in the first `grace` seconds. It is None if the application cannot hide the fault.
    """

    inject: list[str]
    recover: list[str]
    grace: int | None = 0
    is_lasting: bool = False


class FindingScripts(NamedTuple):
    """Each is the text of a script. `goal` and `repair` can be empty."""

    fault: str
    symptom: str
    goal: str
    repair: str


@dataclass(frozen=True, slots=True)
class Subject:
    """A finding, and the manifests of its application. `workload` is one of them."""

    report: Report
    finding: Finding
    objects: Sequence[Obj]
    workload: Obj

    @property
    def fault(self) -> str:
        """The key of the fault that has shown the weakness."""
        key = self.finding.faults[0].removeprefix(WORST)
        return "drain" if key == DRAIN_ALL_KEY else key

    @property
    def services(self) -> list[str]:
        """The Services of the workload, as `namespace/name`."""
        services = (each for each in self.objects if each["kind"] == "Service")
        return [str(key_of(each)) for each in services if selects(each, self.workload)]


def subject_of(report: Report, finding: Finding, objects: Sequence[Obj]) -> Subject | None:
    """Return None if the manifests lack the finding's workload."""
    workload = workloads_of(list(objects)).get(finding.workload)
    return Subject(report, finding, objects, workload.obj) if workload else None


def scripts_of(subject: Subject) -> FindingScripts:
    """Return the scripts of the drill."""
    is_crowded = subject.finding.is_worst_placement or subject.finding.weakness == NO_SPREADING.key
    trigger, fix = _trigger(subject, _crowding(subject) if is_crowded else []), list(_fix(subject))
    failing = _failing(subject)
    fault = [*trigger.inject, f"run {NOTICE_SECONDS}s"] if trigger.is_lasting else trigger.inject
    repair = _script([*trigger.recover, *fix, "settle"]) if fix else ""
    if subject.finding.impact == Impact.BLOCKED:
        goal = _script([*trigger.inject, _wait_for_end(subject)])
        return FindingScripts(_script(fault), f"{goal}exit status 1\n", goal, repair)
    if trigger.grace is None:
        return FindingScripts(_script(fault), _symptom([WARM_UP], failing), "", repair)
    inject = _spreading_test(subject) if subject.finding.weakness == NO_SPREADING.key else trigger.inject
    repeated = [WARM_UP, *inject, f"run {trigger.grace + DELAY}s"]
    tests = [f"run {WINDOW}s", f"within 1s !({failing})"] * WINDOWS
    symptom = _symptom([WARM_UP] if trigger.is_lasting else repeated, failing)
    return FindingScripts(_script(fault), symptom, _script([*repeated, *tests]), repair)


def _wait_for_end(subject: Subject) -> str:
    """Return the command that fails if a drain or a rollout is blocked."""
    if subject.fault == "drain":
        return f"kubectl drain {{node}} --ignore-daemonsets --delete-emptydir-data --timeout={BLOCKED_AFTER}s"
    return f"kubectl rollout status {argument_of(subject.workload)} --timeout={BLOCKED_AFTER}s"


def _script(commands: list[str]) -> str:
    return "".join(f"> {command}\n" for command in commands)


def _symptom(commands: list[str], failing: str) -> str:
    """A check tests a symptom only if it expects some output."""
    wait = f"within {WINDOW * WINDOWS}s {failing}"
    return _script([*commands, wait, "echo Requests fail"]) + "Requests fail\n"


def _failing(subject: Subject) -> str:
    """Return the expression that is true while requests fail. Users may reach a Service only through another."""
    if subject.fault == "crash":  # every design loses some requests, and a container restarts within seconds
        return f"{_pods(subject.workload)}.size() < 2"
    own = f"s in {subject.services!r}"
    return f"traffic.exists(s, traffic[s].failed > 0 && ({own} || !traffic.exists(s, {own})))"


def _spreading_test(subject: Subject) -> list[str]:
    """Cordoned nodes defeat a preference, and the scheduler usually spreads Pods without one. So ask for the rule."""
    spec = f"{_first_pod(subject.workload)}.spec"
    rules = "has(s.topologySpreadConstraints) || (has(s.affinity) && has(s.affinity.podAntiAffinity))"
    return [f"within 1s [{spec}].all(s, {rules})", *_trigger(subject, []).inject]


def _trigger(subject: Subject, crowding: list[str]) -> Trigger:
    locate = [f"let node = {_first_pod(subject.workload)}.spec.nodeName", *crowding]
    match subject.fault:
        case "node":
            return Trigger([*locate, "kill node/{node}"], [OUT_OF_SERVICE], NOTICE_SECONDS, is_lasting=True)
        case "zone":
            return Trigger([*locate, *_zone_loss(subject.report)], [OUT_OF_SERVICE], NOTICE_SECONDS, is_lasting=True)
        case "drain":
            uncordon = "kubectl uncordon $(kubectl get nodes | grep SchedulingDisabled | cut -d ' ' -f 1)"
            return Trigger([*locate, "drain node/{node}"], [uncordon])
        case "crash":
            pod = f"let pod = {_first_pod(subject.workload)}.metadata.name"
            return Trigger([pod, f"kill pod/{key_of(subject.workload).namespace}/{{pod}}"], [])
        case "rollout":
            return Trigger([f"kubectl rollout restart {argument_of(subject.workload)}"], [])
        case "bad-release":
            return _bad_release(subject)
    return _scripted(subject)


def _first_pod(workload: Obj) -> str:
    return f"{_pods(workload)}[0]"


def _pods(workload: Obj) -> str:
    """Return the expression for the running Pods of a workload."""
    tests = [f"p.metadata.namespace == {key_of(workload).namespace!r}", "!has(p.metadata.deletionTimestamp)"]
    tests += ["has(p.spec.nodeName)", "has(p.metadata.labels)"]
    for name, value in labels_of(template_of(workload)).items():
        tests.append(f"{name!r} in p.metadata.labels && p.metadata.labels[{name!r}] == {value!r}")
    return f"objects.pods.filter(p, {' && '.join(tests)})"


def _crowding(subject: Subject) -> list[str]:
    """Return the commands that move the Pods to one node, if their rules allow it."""
    labels = ",".join(map("=".join, labels_of(template_of(subject.workload)).items()))
    others = f"-l '{HOSTNAME}!={{node}}'"
    delete = f"kubectl delete pods -n {key_of(subject.workload).namespace} -l {labels} --wait=false"
    return [f"kubectl cordon {others}", delete, "settle", f"kubectl uncordon {others}", "run 30s", "settle"]


def _zone_loss(report: Report) -> Iterator[str]:
    yield f"let zone = objects.nodes.filter(n, n.metadata.name == answers.node)[0].metadata.labels[{ZONE!r}]"
    nodes = f"objects.nodes.filter(n, n.metadata.labels[{ZONE!r}] == answers.zone)"
    for index in range(ceil(report.options.nodes / report.options.zones)):
        yield f"let member = {nodes}[{index} % {nodes}.size()].metadata.name"
        yield "kill node/{member} || true"


def _bad_release(subject: Subject) -> Trigger:
    target, experiment = argument_of(subject.workload), subject.finding.experiment
    patches = experiment.patches if experiment else ()
    inject = [f"kubectl patch {target} -p {quoted_json(each.body)}" for each in patches]
    return Trigger(inject, [f"kubectl rollout undo {target}"])


def _scripted(subject: Subject) -> Trigger:
    """The fault lasts until the repair ends it, which more traffic does not allow."""
    experiment = subject.finding.experiment
    inject = ACTION.findall(experiment.text if experiment else "")
    if subject.fault == "spike":
        rate = subject.report.options.rate * (experiment.users_factor if experiment else 1)
        return Trigger(inject or [f"load service/{name} {rate}" for name in subject.report.services], [], None)
    words = (action.split() for action in inject)
    return Trigger(inject, [f"{FAULT_VERBS[verb].undo} {target}" for verb, target, *_ in words], None)


def _fix(subject: Subject) -> Iterator[str]:
    """Yield the report's patch as commands. The report may show it as a diff of files, which a drill does not have."""
    advice = subject.finding.advice
    remedies = advice.remedy.split("+") if advice else []
    for change in candidate_for(subject.finding.workload, remedies, subject.objects).changes:
        if change.before is None:
            yield f"printf %s {quoted_json(change.partial_object())} | kubectl apply -f -"
        else:
            yield f"kubectl patch {argument_of(change.after)} -p {quoted_json(change.patch())}"
