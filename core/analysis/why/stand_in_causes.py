"""The one rule for a failure that a stand-in may have caused, for explanations, incidents and the search for a fix.

Such an explanation starts with the assumption. It keeps its advice to correct a field only if the manifests show the
mistake by themselves: a reference is broken, or exactly one edit is plausible.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from core.analysis.references.model import Path
from core.analysis.why.answer import Answer, Clause, Verdict, worst
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.exit_status import last_record
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.unknown_image import assumptions, lacks_command
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr
from core.linux.kernel.processes import OOM_KILLED

NOTICE = "cluster-viz: "  # starts what the simulator adds to a program's output


def assumptions_first(clauses: Iterable[Clause]) -> list[Clause]:
    """Move the assumptions about stand-ins before all other clauses."""
    return sorted(clauses, key=lambda each: not each.is_assumption)


def without_blame(view: View, found: Answer) -> Answer:
    """Name the stand-in where a clause blames a field that may work with the real image, and withdraw that advice."""
    if worst(found.clauses) == Verdict.HOLDS:
        return found
    has_notice = any(NOTICE in each.message for each in found.clauses)
    clauses: list[Clause] = []
    added: list[Clause] = []
    for clause in found.clauses:
        pod = _doubtful_pod(view, clause, has_notice=has_notice)
        is_withdrawn = pod is not None and not _is_contradiction(clause)
        added += _possible_cause(pod, has_advice=is_withdrawn) if pod else ()
        clauses.append(clause._replace(mismatch=None, advice="") if is_withdrawn else clause)
    if not added:
        return found
    others = (each for each in clauses if not any(one.text.startswith(each.text) for one in added))
    return replace(found, clauses=(*dict.fromkeys(added), *others))


def has_nothing_to_correct(clauses: Iterable[Clause]) -> bool:
    """Return whether an explanation has withdrawn its advice, and blames no other field."""
    clauses = list(clauses)
    is_withdrawn = any(each.is_assumption and each.advice for each in clauses)
    return is_withdrawn and not any(each.mismatch for each in clauses)


def _is_contradiction(clause: Clause) -> bool:
    return bool(clause.mismatch and (clause.mismatch.correction or clause.mismatch.reference))


def _possible_cause(pod: Obj, *, has_advice: bool) -> Iterator[Clause]:
    first, *others = (each._replace(is_assumption=True) for each in assumptions(pod))
    advice = tr("Your manifests may be correct. To run more than a stand-in, describe the image.") if has_advice else ""
    yield first._replace(text=f"{first.text} {tr('The stand-in may be the cause of this failure.')}", advice=advice)
    yield from others


def _doubtful_pod(view: View, clause: Clause, *, has_notice: bool) -> Obj | None:
    """Return the Pod whose stand-in decides whether the field that a clause blames is wrong."""
    if clause.mismatch is None:
        return None
    for field in (each for each in clause.fields if each.resource == "pods"):
        pod, inner = view.objects.get(*field.address), field.path[3:]
        is_blamed = bool(inner) and clause.mismatch.field.path[-len(inner) :] == inner
        if not (pod and is_blamed and unknown_containers(pod)):
            continue
        for container in (each for each in reported(pod) if each.path == field.path[:3]):
            if _is_doubtful(view, pod, container, inner, has_notice=has_notice):
                return pod
    return None


def _is_doubtful(view: View, pod: Obj, container: ContainerReport, path: Path, *, has_notice: bool) -> bool:
    """`path` starts in the container. `omitted_files.py` has already judged the failed command of a probe or hook."""
    is_stand_in = container.name in unknown_containers(pod)
    if path[0] in ("command", "args"):
        return has_notice or (is_stand_in and (lacks_command(container) or _has_assumed(view, pod, container)))
    if path[0] == "lifecycle" or "exec" in path:
        return has_notice
    if path[1:] == ("httpGet", "path"):
        return is_stand_in
    return is_stand_in and path[0] == "resources" and container.last_end.get("reason") == OOM_KILLED


def _has_assumed(view: View, pod: Obj, container: ContainerReport) -> bool:
    """Return whether the simulator has replaced a program or a file in the container's last run."""
    record = last_record(view, Subject(address_of("pods", key_of(pod)), "pods", obj=pod), container)
    return bool(record and record.task and record.task.notices)
