"""Actions on a single object that panel buttons and terminal commands share.

Each action takes the client, the object and an argument (`to`), and returns the line that kubectl prints. Reference:
kubectl `pkg/cmd/{scale,rollout,delete,drain}`, `pkg/polymorphichelpers/{objectrestarter,rollback}.go`.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from core.kubernetes.controllers.workloads import history
from core.kubernetes.controllers.workloads.deployment.newset import HASH_LABEL
from core.kubernetes.controllers.workloads.deployment.revisions import OWN_ANNOTATIONS
from core.lib.kube.errors import BadRequest, Conflict, NotFound
from core.lib.kube.objects import Obj, annotations_of, controller_of, labels_of
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import Resource
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import RESTARTED, REVISION
from core.lib.language import marked, tr
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.target import Target

CHANGE_CAUSE = "kubernetes.io/change-cause"
TRIES = 5  # of a step up or down that somebody else's comes before

DEPLOYMENTS = "deployments.apps"
ROLLED_OUT = (DEPLOYMENTS, "daemonsets.apps", "statefulsets.apps")
"""Whose pods are replaced when their template changes."""

NOT_SCALED = marked("{target} cannot be scaled: it has no replicas field")
NO_NUMBER = marked("{to!r} is not a valid number of replicas")
NOT_ROLLED_OUT = marked("{target} has no rollouts: only Deployments, DaemonSets and StatefulSets do")
PAUSED = marked("{target} is paused: resume its rollout first")
NO_HISTORY = 'no rollout history found for {kind} "{name}"'
NO_REVISION = "unable to find specified revision {revision} in history"
SKIPPED = "skipped rollback (current template already matches revision {revision})"


class Revision(NamedTuple):
    """One version of a workload: the Pod template and the annotations of its ReplicaSet or ControllerRevision."""

    stored_template: Obj
    annotations: dict[str, str]

    @property
    def template(self) -> Obj:
        """The template as the workload had it."""
        return without_hash(self.stored_template)


def scale(client: Client, target: Target, to: str) -> str:
    """`to` is a number, or a step from what it is now: +1, -1. Of two who step at the same time, both count."""
    if "scale" not in target.row.subresources:
        raise BadRequest(tr(NOT_SCALED, target=target))
    if not to.lstrip("+-").isdecimal() or len(to) > 10:
        raise BadRequest(tr(NO_NUMBER, to=to))
    for left in reversed(range(TRIES)):
        found = client.ask("get", *place(target), subresource="scale")
        now = found["spec"].get("replicas", 0)
        wanted = max(0, now + int(to)) if to[0] in "+-" else int(to)
        try:
            body = {**found, "spec": {"replicas": wanted}}
            client.ask("update", *place(target), body=body, subresource="scale")
        except Conflict:
            if not left:
                raise
        else:
            break
    return f"{target} scaled"


def restart(client: Client, target: Target, to: str = "") -> str:
    """All its pods are replaced by new ones, a few at a time: its template gets the time as an annotation."""
    if rolled_out(client, target)["spec"].get("paused"):
        raise BadRequest(tr(PAUSED, target=target))
    template = {"metadata": {"annotations": {RESTARTED: timestamp(client.now)}}}
    change(client, target, {"spec": {"template": template}}, "kubectl-rollout")
    return f"{target} restarted"


def undo(client: Client, target: Target, to: str = "") -> str:
    """Back to the template of the revision `to`, or of the one before the newest."""
    obj = rolled_out(client, target)
    number, revision = revision_to_restore(client, target, obj, int(to or 0))
    if revision.template == obj["spec"]["template"]:
        return f"{target} {SKIPPED.format(revision=number)}"
    change(client, target, rollback_patch(target, obj, revision), "kubectl-rollout", PatchType.JSON)
    return f"{target} rolled back"


def delete(client: Client, target: Target, to: str = "", *, command: str = "") -> str:
    """With what it owns; `to` is another propagation policy, as Orphan."""
    client.ask("delete", *place(target), options={"propagationPolicy": to or "Background"}, command=command)
    return f"{target.quoted} deleted"


def cordon(client: Client, target: Target, to: str = "") -> str:
    """The node takes no new pods; with `to` = off it takes them again."""
    is_off = to != "off"
    did = "cordoned" if is_off else "uncordoned"
    if bool(client.ask("get", *place(target))["spec"].get("unschedulable")) == is_off:
        return f"{target} already {did}"
    change(client, target, {"spec": {"unschedulable": is_off or None}}, "kubectl-cordon")
    return f"{target} {did}"


ACTIONS: dict[str, Callable[[Client, Target, str], str]] = {
    "scale": scale,
    "restart": restart,
    "undo": undo,
    "delete": delete,
    "cordon": cordon,
}


def place(target: Target) -> tuple[Resource, str, str]:
    """Where a request finds it."""
    return target.row, target.namespace, target.name


def change(client: Client, target: Target, patch: Any, manager: str, kind: PatchType = PatchType.MERGE) -> Obj:
    """Patch it, in the name of the part of kubectl that does so."""
    return client.ask("patch", *place(target), body=patch, patch_type=kind, options={"fieldManager": manager})


def rolled_out(client: Client, target: Target) -> Obj:
    """The workload. Raises BadRequest for what is none whose pods follow its template."""
    if target.row.name not in ROLLED_OUT:
        raise BadRequest(tr(NOT_ROLLED_OUT, target=target))
    return client.ask("get", *place(target))


def revisions(client: Client, target: Target, obj: Obj) -> dict[int, Revision]:
    """Return the revisions of a workload by number. The newest has its current template."""
    is_deployment = target.row.name == DEPLOYMENTS
    resource = "replicasets.apps" if is_deployment else history.RESOURCE
    listed = client.ask("list", resource, target.namespace)["items"]
    uid = obj["metadata"]["uid"]
    own = [each for each in listed if (owner := controller_of(each)) and owner["uid"] == uid]
    if not is_deployment:
        return {history.number_of(each): Revision(history.template_of(each), annotations_of(each)) for each in own}
    numbered = {int(annotations_of(each).get(REVISION) or 0): each for each in own}
    return {
        number: Revision(each["spec"]["template"], annotations_of(each)) for number, each in numbered.items() if number
    }


def revision_to_restore(client: Client, target: Target, obj: Obj, number: int) -> tuple[int, Revision]:
    """Return the revision with a number, or for 0 the one before the newest. Raises NotFound."""
    past = revisions(client, target, obj)
    if not number and len(past) < 2:
        raise NotFound(NO_HISTORY.format(kind=target.row.singular, name=target.name))
    number = number or sorted(past)[-2]
    if number not in past:
        raise NotFound(NO_REVISION.format(revision=number))
    return number, past[number]


def rollback_patch(target: Target, obj: Obj, revision: Revision) -> list[Obj]:
    """Return the JSON patch that restores a revision. A Deployment also gets the revision's annotations back."""
    patch = [{"op": "replace", "path": "/spec/template", "value": revision.template}]
    if target.row.name == DEPLOYMENTS:
        kept = {key: value for key, value in annotations_of(obj).items() if key in OWN_ANNOTATIONS}
        restored = {key: value for key, value in revision.annotations.items() if key not in OWN_ANNOTATIONS}
        patch.append({"op": "add", "path": "/metadata/annotations", "value": kept | restored})
    return patch


def without_hash(template: Obj) -> Obj:
    """A ReplicaSet's template as its Deployment has it."""
    labels = {name: value for name, value in labels_of(template).items() if name != HASH_LABEL}
    return {**template, "metadata": {**template["metadata"], "labels": labels}}
