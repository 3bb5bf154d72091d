"""Writes the description of a cluster from its current objects and faults. It runs in a job.

A draft has no seed, and no confidential value. `trial.py` then tests it.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from core.kubernetes.scheduler.placement import placement_key
from core.lib.chaos_mesh import kinds as chaos_mesh
from core.lib.confidential import Value
from core.lib.confidential.names import words_of
from core.lib.kube import bootstraptokens, unreadable
from core.lib.kube.manifests import manifest_of, template_of
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.selectors import matches
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.models import DRIFT, Fault
from core.simulator.engine.injection.chaos_mesh.experiments import owner_of
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.faults.pods import owner_label
from core.teaching.drills.guard_rails import is_rolled_out
from core.teaching.drills.saving import capture
from core.teaching.drills.saving.capture import argument_of, quoted_json
from core.teaching.drills.saving.files import as_yaml
from core.teaching.links.description import DEFAULTS, Placement
from core.teaching.links.faults import fault_steps
from core.teaching.links.node_files import edit_step, net_edits
from core.teaching.links.timeline import Step, with_waits
from core.teaching.placeholders import NO_CONTENT, NO_UNREADABLE, Placeholders
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.terminal.kubectl.manifest.documents import DOCUMENTS_MAX

SCALED = ("Deployment", "StatefulSet", "ReplicaSet")
RESTRICTIONS = (
    "ResourceQuota",
    "MutatingWebhookConfiguration",
    "ValidatingWebhookConfiguration",
    "ValidatingAdmissionPolicyBinding",
)
GENERATED_SECRETS = (bootstraptokens.TYPE, "helm.sh/release.v1")
INSTALL_CHAOS_MESH = "kubectl apply -f /usr/share/addons/chaos-mesh.yaml"
PLACEHOLDER = "secret-{}"  # also valid in a name or a label

HAS_ALIASES = noted("a link cannot have the node names of a course kit")
TOO_MANY = noted("a link can have at most {most:d} objects, and this cluster has more")
NO_SECRET_DATA = noted("The data of Secrets, which is replaced with placeholders")
NO_RELEASES = noted("Helm’s records of its releases")
NO_FILE = noted("The change to {path} on {node}")
NO_FAULT = noted("The fault {name}")
NO_EXPERIMENT = noted("The remaining steps of the chaos experiment")
NO_ADMISSION = noted("The admission plugins that you turned on or off")


@dataclass(slots=True)
class Draft:
    """`omitted` says what the description lacks. Show each with `translate_noted`."""

    settings: dict[str, Any]
    objects: list[Obj]
    commands: list[str]
    placeholders: Placeholders
    omitted: list[str] = field(default_factory=list)

    def shown(self, obj: Obj) -> Obj | None:
        """Return an object with placeholders. If the filter cannot read it, list it as omitted instead."""
        replaced = self.placeholders.object(obj)
        if replaced is None:
            self.omitted.append(NO_UNREADABLE.format(name=unreadable.name_of(obj)))
        return replaced

    def as_text(self) -> str:
        """Return the description."""
        script = "".join(f"  > {command}\n" for command in self.commands)
        settings = as_yaml(self.settings) + (script and f"script: |\n{script}")
        return "---\n".join([settings, *map(as_yaml, self.objects)])


def draft_of(cluster: VirtualCluster, view: str = "", values: Iterable[Value] = ()) -> Draft:
    """`values` are confidential, beside those in the cluster's current objects. Raises BadCluster."""
    row, found = cluster.cluster, capture.shape_of(cluster)
    if found.has_node_aliases:
        raise BadCluster(HAS_ALIASES)
    own, changed, new_parts = capture.compare_with_new(found, cluster, _objects_of, row.missing_addons)
    _check_count(own.values())
    faults = list(fault_steps(cluster))
    placeholders = _placeholders(cluster, [*own.values(), *(now for _, now in changed if now)], values, faults)
    draft = Draft(_settings(cluster, found, view, placeholders), [], found.setup, placeholders)
    draft.objects += filter(None, map(draft.shown, found.objects))
    for built_in, now in changed:
        if now is None or (now := draft.shown(now)):
            draft.commands.append(capture.change_command(built_in, now))
    steps = list(_file_steps(draft, cluster))
    steps += (step._replace(commands=tuple(map(placeholders.text, step.commands))) for step in faults)
    steps += _chaos_mesh_steps(draft, cluster, own)
    steps += _terminations(cluster, capture.terminations(cluster, new_parts))
    late = {name: obj for name, obj in own.items() if _is_late_restriction(cluster, obj)}
    for obj in late.values():
        if manifest := draft.shown(manifest_of(obj)):
            steps.append(Step(_created(obj), (_create_command(manifest),)))
    faults_end = max((step.since for step in steps if not step.stops_api), default=row.started)
    has_changes = bool(steps or draft.commands)
    for name, obj in own.items():
        if name not in late and not _is_of_chaos_mesh(obj):
            steps += _add_object(draft, cluster, obj, faults_end if has_changes else None)
    if draft.commands:
        draft.commands.append("run 10s")
    draft.commands += with_waits(steps, cluster.now())
    draft.omitted += _omissions(cluster, own, placeholders)
    return draft


def _check_count(objects: Iterable[Obj]) -> None:
    """Refuse before the search for confidential values. The script can create Pods, restrictions and experiments."""
    count = sum(obj["kind"] not in ("Pod", *RESTRICTIONS) and not _is_of_chaos_mesh(obj) for obj in objects)
    if count > DOCUMENTS_MAX:
        raise BadCluster(TOO_MANY.format(most=DOCUMENTS_MAX))


def _placeholders(
    cluster: VirtualCluster, objects: list[Obj], values: Iterable[Value], faults: list[Step]
) -> Placeholders:
    """An earlier revision of a Deployment can get into the link, with its own passwords."""
    replica_sets = cluster.all("replicasets.apps")
    revisions = [{"apiVersion": "apps/v1", "kind": "ReplicaSet", **each} for each in replica_sets]
    names = {word for step in faults for command in step.commands for word in re.findall(r"\w+", command)}
    names.update(word for row in cluster.cluster.components.all() for word in words_of(row.target))
    names.update(key_of(each).name for resource in ("namespaces", "services") for each in cluster.all(resource))
    return Placeholders(PLACEHOLDER, [*objects, *revisions], values, names)


def _objects_of(cluster: VirtualCluster) -> dict[str, Obj]:
    objects = capture.objects_of(cluster, cluster.look().registry.by_name)
    return {name: obj for name, obj in objects.items() if not _is_generated(obj)}


def _is_generated(obj: Obj) -> bool:
    return obj["kind"] == "Secret" and obj.get("type") in GENERATED_SECRETS


def _is_late_restriction(cluster: VirtualCluster, obj: Obj) -> bool:
    """Return whether the object could reject Pods that are older than it, such as those of its own webhook."""
    if obj["kind"] not in RESTRICTIONS:
        return False
    pods = (pod for pod in cluster.all("pods", key_of(obj).namespace) if key_of(pod).namespace != "kube-system")
    return any(_created(pod) < _created(obj) for pod in pods)


def _settings(cluster: VirtualCluster, found: capture.Capture, view: str, placeholders: Placeholders) -> dict[str, Any]:
    optional = {
        "profile": found.profile,
        "layout": found.layout,
        "without": list(cluster.cluster.missing_addons),
        "view": view,
        "placement": _placement(cluster, placeholders) if found.workers > 1 else {},
    }
    changed = {name: value for name, value in optional.items() if value != DEFAULTS[name]}
    return {"members": found.members, "workers": found.workers, **found.options, **changed}


def _placement(cluster: VirtualCluster, placeholders: Placeholders) -> Placement:
    """The oldest Pods come first, because the later ones can be their replacements."""
    placement: Placement = {}
    for pod in sorted(cluster.all("pods"), key=_created):
        has_fixed_node = (controller_of(pod) or {}).get("kind") in ("DaemonSet", "Node")
        if node_of(pod) and not has_fixed_node:
            placement.setdefault(placeholders.text(placement_key(pod)), []).append(node_of(pod))
    return placement


def _add_object(draft: Draft, cluster: VirtualCluster, obj: Obj, faults_end: float | None) -> Iterator[Step]:
    """Add an object as it was before the faults, and yield the steps that bring it to its current state."""
    manifest, after_faults = draft.shown(manifest_of(obj)), faults_end or 0.0
    if manifest is None:
        return
    kind = obj["kind"] if obj["apiVersion"] in ("v1", "apps/v1") else ""
    is_late = faults_end is not None and _created(obj) + 1 > after_faults
    if kind == "Pod" and not node_of(obj) and is_late:
        yield Step(max(after_faults, _created(obj)), (_create_command(manifest),))
        return
    draft.objects.append(manifest)
    if is_deleting(obj):
        draft.commands.append(f"kubectl delete {argument_of(manifest)} --wait=false")
    pods = _pods_of(cluster, obj) if kind in SCALED else []
    is_rolling = kind == "Deployment" and not is_rolled_out(obj, pods)
    if is_rolling and (previous := _previous_revision(draft, cluster, obj)):
        patch = quoted_json([{"op": "replace", "path": "/spec/template", "value": template_of(manifest)}])
        manifest["spec"]["template"] = template_of(previous)
        since = _rollout_start(cluster, obj)
        yield Step(since, (f"kubectl patch {argument_of(manifest)} --type=json -p {patch}",))
    placed = sum(bool(node_of(pod)) for pod in pods)
    if kind in SCALED and faults_end is not None and placed < obj["spec"]["replicas"]:
        manifest["spec"]["replicas"] = placed
        since = max([after_faults, *(_created(pod) for pod in pods if not node_of(pod))])
        yield Step(since, (f"kubectl scale {argument_of(manifest)} --replicas={obj['spec']['replicas']}",))


def _pods_of(cluster: VirtualCluster, workload: Obj) -> list[Obj]:
    """Unlike those that a controller counts, these include the Pods that are being deleted."""
    pods, selector = cluster.all("pods", key_of(workload).namespace), workload["spec"]["selector"]
    return [pod for pod in pods if controller_of(pod) and matches(selector, labels_of(pod)) and not is_finished(pod)]


def _previous_revision(draft: Draft, cluster: VirtualCluster, deployment: Obj) -> Obj | None:
    """Return the ReplicaSet that a rollout is replacing, with placeholders."""
    previous = capture.previous_revision(cluster, deployment)
    if previous is None or not previous["spec"]["replicas"]:
        return None
    return draft.shown({"apiVersion": "apps/v1", **previous})


def _rollout_start(cluster: VirtualCluster, deployment: Obj) -> float:
    replica_sets = cluster.all("replicasets.apps", key_of(deployment).namespace)
    own = [each for each in replica_sets if (controller_of(each) or {}).get("uid") == deployment["metadata"]["uid"]]
    return max(map(_created, own))


def _created(obj: Obj) -> float:
    return parse_timestamp(obj["metadata"]["creationTimestamp"])


def _create_command(manifest: Obj) -> str:
    return f"printf %s {quoted_json(manifest)} | kubectl create -f -"


def _terminations(cluster: VirtualCluster, commands: list[str]) -> Iterator[Step]:
    """No row has the time of a termination, so it counts as old."""
    return (Step(cluster.cluster.started, (command,)) for command in commands)


def _file_steps(draft: Draft, cluster: VirtualCluster) -> Iterator[Step]:
    for node, edit in net_edits(cluster):
        step = edit_step(cluster, node, edit)
        if step and all(draft.placeholders.text(command) == command for command in step.commands):
            yield step
        else:
            draft.omitted.append(NO_FILE.format(path=to_text(edit.path), node=node))


def _is_of_chaos_mesh(obj: Obj) -> bool:
    is_definition = obj["kind"] == "CustomResourceDefinition" and obj["spec"]["group"] == chaos_mesh.GROUP
    return is_definition or chaos_mesh.is_chaos_mesh(obj)


def _chaos_mesh_steps(draft: Draft, cluster: VirtualCluster, own: dict[str, Obj]) -> Iterator[Step]:
    """Yield the experiments that still have an effect. The faults of other owners have no command."""
    objects = list(filter(_is_of_chaos_mesh, own.values()))
    owners = set(Fault.open(cluster.cluster.pk).filter(settings__isnull=False).values_list("peer", flat=True))
    if objects:
        draft.commands.append(INSTALL_CHAOS_MESH)
    for obj in filter(chaos_mesh.is_chaos_mesh, objects):
        owner = owner_label(owner_of(obj["kind"], key_of(obj)))
        if owner in owners or obj["kind"] == chaos_mesh.SCHEDULE:
            owners.discard(owner)
            manifest = manifest_of(obj)
            manifest["metadata"].pop("finalizers", None)
            if shown := draft.shown(manifest):
                yield Step(_created(obj), (_create_command(shown),))
    if not any(obj["kind"] == chaos_mesh.SCHEDULE for obj in objects):  # its runs have owners of their own
        draft.omitted += (NO_FAULT.format(name=owner) for owner in sorted(owners))


def _omissions(cluster: VirtualCluster, own: dict[str, Obj], placeholders: Placeholders) -> Iterator[str]:
    row = cluster.cluster
    if any(obj["kind"] == "Secret" for obj in own.values()):
        yield NO_SECRET_DATA
    for obj in own.values():
        keys = unreadable.chain_each(placeholders.lost_keys, [obj])
        yield from (NO_CONTENT.format(key=key, name=unreadable.name_of(obj)) for key in keys)
    if any(secret.get("type") == GENERATED_SECRETS[1] for secret in cluster.all("secrets")):
        yield NO_RELEASES
    if row.programmes.filter(ended=None).exists():
        yield NO_EXPERIMENT
    if row.admission:
        yield NO_ADMISSION
    yield from (NO_FAULT.format(name=fault) for fault in Fault.open(row.pk).filter(kind=DRIFT))
