"""Checks that the search proposes the edit that an explanation names."""

from collections.abc import Sequence
from dataclasses import replace

from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.applying import perform
from core.analysis.incidents.fixes.model import Edit
from core.analysis.incidents.fixes.operations import operation_for, pod_replacements
from core.analysis.incidents.fixes.proposals import propose_edit
from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Correction
from core.analysis.why.corrections.derived import Derived
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.subjects import address_of
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj
from core.lib.kube.requests import ADMIN, Request
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.analysis.incidents.manifests import create, manifest
from tests.support.world import World


def named_correction(view: ClusterView, subjects: Sequence[str]) -> Correction | None:
    """Return the correction that is nearest to the root cause of the first subject that has one."""
    for subject in subjects:
        clauses = [each for _, answer in steps_of(view, subject) for each in answer.clauses]
        for clause in reversed(clauses):
            if clause.mismatch and clause.mismatch.correction:
                return clause.mismatch.correction
    return None


def agreed_proposal(view: ClusterView, subjects: Sequence[str]) -> Edit | None:
    """Return the proposal, after comparing it with the correction, if the explanations have one."""
    edit, correction = propose_edit(view, subjects), named_correction(view, subjects)
    if correction:
        assert edit, correction
        if any(isinstance(value, Derived) for _, value in correction.values):  # only the edit has the value
            return edit
        named = {value for _, values in correction.values for _, value in fields_in(values)}
        added = {value for _, value in set(fields_in(edit.after)) - set(fields_in(edit.before))}
        assert named - {None} <= {value for _, value in fields_in(edit.after)}, (correction, edit.fields)
        assert added <= named or _removes_item(correction), (correction, edit.fields)
    return edit


def check_proposals(view: ClusterView) -> None:
    """Compare the proposal for each incident with its correction."""
    for incident in incidents(view):
        subjects = [problem.subject for problem in incident.problems]
        if named_correction(view, subjects):
            agreed_proposal(view, subjects)


def summary(before: Obj, after: Obj) -> str:
    """Return the kind and the new values. Of a command, only the URL is shown. `-name` is a removed field."""
    changed = sorted(set(fields_in(after)) - set(fields_in(before)), key=str)
    changed = [(path, value) for path, value in changed if not str(path[-1]).startswith("terminationMessage")]
    words = [f"{path[-1]}={max(str(value).split(), key=len, default='')}" for path, value in changed]
    removed = (f"-{path[-1]}" for path, _ in fields_in(before) if value_at(after, path) is None)
    return " ".join([after["kind"], *(words or removed)])


def started(cases: dict[str, tuple]) -> tuple[World, dict[str, str]]:
    """Create the objects of each case in a namespace of its own. Return the first one of each as its subject."""
    world, subjects = World(members=1, workers=1), {}
    for namespace, (_, *objects) in cases.items():
        create(world, manifest("Namespace", namespace))
        world.run()
        for obj in reversed(objects):
            create(world, obj, namespace)
        subjects[namespace] = address_of(row_of(objects[0]).name, Key(namespace, objects[0]["metadata"]["name"]))
    return world, subjects


def apply(world: World, view: ClusterView, edit: Edit, subject: str) -> None:
    """Make an edit, and replace the Pods that a fix would replace."""

    def execute(request: Request) -> Obj:
        (response,) = world.host.transport.execute([replace(request, user=ADMIN)])
        if isinstance(response, ApiError):
            raise response
        return response

    operations = [operation_for(edit, execute)]
    for operation in (*operations, *pod_replacements(view, operations, [subject])):
        perform(operation, execute)


def _removes_item(correction: Correction) -> bool:
    """The later items of the list then move."""
    return any(value is None and isinstance(path[-1], int) for path, value in correction.values)
