"""Turns the explanations of an incident's problems into a few steps that lead from the cause to the symptom."""

import re
from collections.abc import Iterator
from itertools import islice
from typing import NamedTuple

from core.analysis.incidents.changes import SLACK, Action
from core.analysis.incidents.disabled_loops import flag_clause, remedy
from core.analysis.incidents.explanations import Step, steps_of
from core.analysis.incidents.grouping import Incident, Origin
from core.analysis.incidents.held_gaps import explains_failure
from core.analysis.incidents.open_work import role_behind
from core.analysis.incidents.overload import overload_clauses
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.requests import incoming
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import failure_reasons
from core.analysis.why.answer import Answer, Clause, Next, Verdict, fails
from core.analysis.why.endpoints import NO_ENDPOINT
from core.analysis.why.floods import OVERLOADED
from core.analysis.why.formatting import capitalized
from core.analysis.why.leader import LEADS
from core.analysis.why.slow_service import FAILING, SLOW, autoscaler_check
from core.analysis.why.stand_in_causes import assumptions_first
from core.analysis.why.subjects import ETCD, Subject
from core.analysis.why.symptoms import NOT_READY
from core.journal.traffic import is_failing
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of, workload_of
from core.lib.kube.services import selects
from core.lib.language import tr

STEPS_MAX = 5
PROBLEMS_MAX = 6  # of one incident, that are explained
RETRY_COUNTS = ("scheduler/", "component/runtime/")  # their facts only show how often they have tried


class Section(NamedTuple):
    """The steps about one workload, Service or component, and what happens to it next."""

    name: str
    clauses: list[Clause]
    next: tuple[Next, ...] = ()
    is_root: bool = False
    advice: str = ""


def explanations_of(view: ClusterView, incident: Incident) -> list[list[Step]]:
    """Return the explanations of the first problems that have one, except those that the undone work explains."""
    holders = [problem for problem in incident.problems if problem.gaps]
    problems = (each for each in incident.problems if not any(_is_held(view, each, part) for part in holders))
    return list(filter(None, (_explanation(view, problem) for problem in islice(problems, PROBLEMS_MAX))))


def _is_held(view: ClusterView, problem: Problem, part: Problem) -> bool:
    return not problem.target and explains_failure(view, part, problem.subject, problem.affected)


def _explanation(view: ClusterView, problem: Problem) -> list[Step]:
    """Between two crashes a workload is complete, so only its Pod has an explanation."""
    subjects = [problem.subject, *problem.affected[:1]]
    if problem.source == Source.OBJECT and role_behind(view, problem.subject):  # which is not why a Pod fails
        subjects[:0] = islice((pod for pod in problem.affected if not role_behind(view, pod)), 1)
    found = (steps_of(view, subject, is_named=True) for subject in subjects)
    steps = next(filter(None, found), [])
    return [(subject, answer) for subject, answer in steps if answer.symptom is not LEADS]  # leading is no failure


def sections_of(view: ClusterView, incident: Incident, explanations: list[list[Step]]) -> list[Section]:
    """Return the first explanation from its root on, with what the others add to it."""
    for problem in incident.problems:
        if problem.has_disabled_loops:
            flag = Section("", [flag_clause(view, problem)], (remedy(view, problem),), is_root=True)
            if problem.gaps:  # the undone work has the same content as its explanations
                return [flag]
            return [flag, *(_section(incident, *steps[-1]) for steps in explanations)]
    if found := _overload(view, incident, explanations):
        return found
    sections: dict[str, Section] = {}
    for explanation in sorted(explanations, key=_has_only_figures):
        root, *effects = (_section(incident, *step) for step in reversed(explanation))
        has_field = any(clause.mismatch for clause in root.clauses)
        is_effect = root.name in sections and incident.origin != Origin.FAULT
        if not sections or is_effect or has_field or incident.origin == Origin.NEW:
            known = set(sections)
            for section in (root._replace(is_root=True), *effects):
                earlier = sections.setdefault(section.name, section)
                if earlier is not section and section.name not in known:  # a workload after its Pod
                    earlier.clauses.extend(section.clauses)
    if not sections:
        return []
    first, *others = sections.values()
    lost = [each for each in _lost_with_node(view, incident, explanations) if each.name not in sections]
    return [first, *lost[:1], *others, *_proxy(view, incident.problems[0])]


def _lost_with_node(view: ClusterView, incident: Incident, explanations: list[list[Step]]) -> Iterator[Section]:
    """Yield each Service whose Pods were all on a failed node. The first explanation can reach that node without it."""
    for (service, answer), (root, _) in ((each[0], each[-1]) for each in explanations):
        if (service.kind, root.kind) == ("services", "nodes"):
            pods = (pod for pod in view.objects.all("pods", service.key.namespace) if selects(service.obj, pod))
            if set(map(node_of, pods)) == {root.key.name}:
                yield _section(incident, service, answer)._replace(is_root=True)


def _has_only_figures(explanation: list[Step]) -> bool:
    _, answer = explanation[-1]
    return answer.symptom is FAILING and len(answer.clauses) == 1 and not answer.clauses[0].mismatch


def _proxy(view: ClusterView, problem: Problem) -> list[Section]:
    """Return the last step for a Service whose users come through an Ingress or a Gateway."""
    for edge in filter(is_failing, incoming(view, problem.subject.removeprefix("service/"))):
        if edge.via:
            kind, _, name = edge.via.split("/")
            text = tr("The users of {kind} {name} get errors", kind=kind, name=name)
            return [Section("", [fails(text, problem.subject)])]
    return []


def _overload(view: ClusterView, incident: Incident, explanations: list[list[Step]]) -> list[Section]:
    """Look at the changed workload, and then at the last Service of the first explanation."""
    cause = incident.cause
    if not explanations or (cause and cause.action == Action.FAULT):
        return []
    if any(step[1].symptom is OVERLOADED for step in explanations[0]):
        return []  # the explanation of a flood also names its sender
    first, *others = ([each for each, _ in steps if each.kind == "services"] for steps in explanations)
    changed = [
        each for found in (first, *others) for each in found if cause and selects(each.obj, cause.after or each.obj)
    ]
    for service in changed[:1] or first[-1:]:
        if clauses := list(overload_clauses(view, incident, service)):
            advice = tr("Raise the CPU limit, add replicas, or reduce the load.")
            sections = [Section("", clauses, tuple(autoscaler_check(view, service)), is_root=True, advice=advice)]
            sections = _with_lost_requests(view, service, sections)
            if first and first[0].address != service.address:
                text = tr("{name} depends on {other}, so it is affected too", name=first[0].name, other=service.name)
                sections.append(Section("", [fails(text, first[0].address)], is_root=True))
            return [*_lost_pods(incident, service, explanations), *sections]
    return []


def _with_lost_requests(view: ClusterView, service: Subject, overload: list[Section]) -> list[Section]:
    """Add the endpoint that has no running Pod. It comes first if most of the failed requests went there."""
    reasons = failure_reasons.reasons_of(view, str(service.key))
    if failure_reasons.NO_RUNNING_POD not in reasons:
        return overload
    advice = tr("Requests to an endpoint without a running Pod fail even with more CPU.")
    lost = Section("", failure_reasons.lost_clauses(view, str(service.key)), is_root=True, advice=advice)
    return [lost, *overload] if reasons[0] == failure_reasons.NO_RUNNING_POD else [*overload, lost]


def _lost_pods(incident: Incident, service: Subject, explanations: list[list[Step]]) -> list[Section]:
    """Pods that cannot start can be why the others are overloaded."""
    for subject, answer in (explanation[-1] for explanation in explanations):
        fields = [each.mismatch.field for each in answer.clauses if each.mismatch]
        is_probe = any(str(key).endswith("Probe") for field in fields for key in field.path)
        if fields and not is_probe and subject.obj and selects(service.obj, subject.obj):
            return [_section(incident, subject, answer)._replace(is_root=True)]
    return []


def _section(incident: Incident, subject: Subject, answer: Answer) -> Section:
    name, is_title = _name(subject), subject.address == incident.problems[0].subject
    assumed = [each for each in answer.clauses if each.is_assumption]
    clauses = [each for each in answer.clauses if not (each.is_assumption or _is_redundant(incident, each))]
    if answer.symptom in (FAILING, SLOW) and (len(clauses) > 1 or is_title) and not answer.clauses[0].mismatch:
        clauses = clauses[1:]  # the title has the figures
        if answer.because.startswith("service/"):  # its queues are then an effect, which the last clause sums up
            of_pods = [each for each in clauses if each.evidence.subject.startswith("pod/") and not each.mismatch]
            clauses = [*(each for each in clauses if each not in of_pods), *of_pods[-1:]]
    elif answer.symptom is NO_ENDPOINT and answer.because.startswith(("pod/", "object/")):
        clauses = [
            *(each for each in clauses if each.mismatch),
            fails(answer.symptom.statement_about(name), subject.address),
        ]
    elif subject.kind == ETCD:
        clauses = [*(each for each in clauses[1:] if each.verdict != Verdict.WAITS), *clauses[:1]]
    is_probing = subject.kind == "pods" and answer.symptom is NOT_READY
    return Section(name, [*clauses, *assumed], () if is_probing else answer.next)


def _name(subject: Subject) -> str:
    if subject.kind == "pods":
        kind, _, name = workload_of(subject.obj).split("/", 2)
        return f"{kind} {name}"
    return f"{subject.obj['kind']} {subject.key.name}" if subject.obj else subject.name


def _is_redundant(incident: Incident, clause: Clause) -> bool:
    """Return whether a clause only counts retries, or repeats the injected fault that is shown as the cause."""
    if clause.verdict == Verdict.HOLDS and clause.evidence.subject.startswith(RETRY_COUNTS):
        return not clause.mismatch
    return any(each.event and abs(each.time - (clause.evidence.at or 0.0)) < SLACK for each in incident.causes)


def select_steps(view: ClusterView, sections: list[Section], title: str) -> list[Clause]:
    """Return the most important clauses in their order: those that name a field, and then those of a root."""
    ranks: dict[str, tuple[int, Clause]] = {}
    for section in sections:
        for number, clause in enumerate(section.clauses):
            is_decisive = section.is_root and (not number or bool(clause.message or clause.fields))
            is_needed = clause.mismatch or clause.is_assumption
            rank = 0 if is_needed else 1 if is_decisive else 2 if section.is_root else 3 + bool(number)
            text = about_workloads(view, clause.text, clause.message)
            lacks_name = _words(section.name.rpartition(" ")[2]) - _words(text.partition(". ")[0])
            if lacks_name and not number and len(sections) > 1 and not clause.is_assumption:
                text = f"{section.name}: {text}"
            if len(_words(text.lower()) - _words(title.lower())) > 1:  # it adds more than a verb
                ranks.setdefault(text, (rank, clause._replace(text=text)))
    assumed = [text for text, (_, clause) in ranks.items() if clause.is_assumption]
    candidates = (text for text in ranks if text not in assumed[1:])  # more assumptions would displace the effects
    kept = sorted(candidates, key=lambda text: ranks[text][0])[:STEPS_MAX]
    return assumptions_first(clause for text, (_, clause) in ranks.items() if text in kept)


def about_workloads(view: ClusterView, text: str, quoted: str = "") -> str:
    """Replace the generated names of Pods, except those in a message that the text has `quoted`."""
    words = _words(text.replace(quoted, ""))
    for pod in (each for each in view.objects.all("pods") if each["metadata"]["name"] in words):
        kind, _, workload = workload_of(pod).split("/", 2)
        if kind not in ("Pod", "StatefulSet") and re.fullmatch(r"[\w.-]+", workload):
            name, phrase = key_of(pod).name, tr("a Pod of {workload}", workload=workload)
            text = re.sub(rf"^((The )?Pod )?{name}\b", capitalized(phrase), text)
            text = re.sub(rf"(?<= )((the )?Pod )?{name}\b", phrase, text)
            text = re.sub(rf"({phrase}, )+(?={phrase}(?![\w-]))", "", text)
    return text


def _words(text: str) -> set[str]:
    return set(re.findall(r"[\w-]+", text))
