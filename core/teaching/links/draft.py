"""Writes the description of a cluster: its objects at the start of its `History`, and a script for the rest.

It runs in a job. A draft has no seed, and no confidential value. `trial.py` then tests it.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from core.kubernetes.scheduler.placement import placement_key
from core.lib.chaos_mesh import kinds as chaos_mesh
from core.lib.confidential import Value
from core.lib.confidential.names import words_of
from core.lib.confidential.passwords import passwords_in_object
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Obj, annotations_of, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.models import DRIFT, DROP, Fault
from core.simulator.engine.injection.chaos_mesh.experiments import owner_of
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.faults.pods import owner_label
from core.teaching.drills.guard_rails import is_rolled_out
from core.teaching.history_scripts import capture
from core.teaching.history_scripts.earlier_writes import remaining_writes
from core.teaching.history_scripts.faults import POD, fault_steps
from core.teaching.history_scripts.history import History, creation_time, deletion_time
from core.teaching.history_scripts.node_files import edit_step, net_edits
from core.teaching.history_scripts.object_commands import (
    argument_of,
    as_earlier_revision,
    change_command,
    create_command,
    delete_command,
)
from core.teaching.history_scripts.original import StoppedCluster
from core.teaching.history_scripts.shell_names import ShellNames
from core.teaching.history_scripts.timeline import Step, with_waits
from core.teaching.history_scripts.user_objects import HELM_RELEASE, UserObjects, is_of_chaos_mesh, uid_of
from core.teaching.history_scripts.writes import WriteCommands, is_repeated, writable
from core.teaching.history_scripts.yaml_text import as_yaml
from core.teaching.links import limits
from core.teaching.links.comparison import Scope
from core.teaching.links.description import DEFAULTS, Placement
from core.teaching.placeholders import NO_CONTENT, NO_UNREADABLE, Placeholders
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.terminal.kubectl.manifest.documents import DOCUMENTS_MAX

SCALED = ("Deployment", "StatefulSet", "ReplicaSet")
PLACEHOLDER = "secret-{}"  # also valid in a name or a label

HAS_ALIASES = noted("a link cannot have the node names of a course kit")
TOO_MANY = noted("a link can have at most {most:d} objects, and this cluster has more")
NO_SECRET_DATA = noted("The data of Secrets, which is replaced with placeholders")
NO_FAULT = noted("The fault {name}")
NO_EXPERIMENT = noted("The remaining steps of the chaos experiment")
NO_ORDER = noted("The order of your earlier writes and faults")
NO_ADMISSION = noted("The admission plugins that you turned on or off")


@dataclass(slots=True)
class Draft:
    """`omitted` says what the description lacks. Show each with `translate_noted`."""

    settings: dict[str, Any]
    objects: list[Obj]
    commands: list[str]
    placeholders: Placeholders
    scope: Scope
    omitted: list[str] = field(default_factory=list)
    _documents: list[tuple[Obj, str]] = field(default_factory=list)

    def shown(self, obj: Obj) -> Obj | None:
        """Return an object with placeholders. If the filter cannot read it, list it as omitted instead."""
        replaced = self.placeholders.object(obj)
        if replaced is None and (message := NO_UNREADABLE.format(name=unreadable.name_of(obj))) not in self.omitted:
            self.omitted.append(message)
        return replaced

    def as_text(self) -> str:
        """Return the description. Afterward, you can only change the commands and `remove` objects."""
        self._documents = self._documents or [(obj, as_yaml(obj)) for obj in self.objects]
        script = "".join(f"  > {command}\n" for command in self.commands)
        settings = as_yaml(self.settings) + (script and f"script: |\n{script}")
        return "---\n".join([settings, *(text for _, text in self._documents)])

    def remove(self, obj: Obj) -> None:
        """Remove the manifest of an object."""
        self.objects = [each for each in self.objects if argument_of(each) != argument_of(obj)]
        self._documents = [pair for pair in self._documents if argument_of(pair[0]) != argument_of(obj)]


def draft_of(cluster: StoppedCluster, history: History, view: str = "", values: Iterable[Value] = ()) -> Draft:
    """`values` are confidential, beside those in the objects that the link has. Raises BadCluster."""
    found, past, objects = capture.shape_of(cluster), cluster.at_start(history), UserObjects.of(cluster, history)
    if found.has_node_aliases:
        raise BadCluster(HAS_ALIASES)
    limits.check_workers(found.workers)
    missing_addons = cluster.cluster.missing_addons
    own, changed, new_parts = capture.compare_with_new(found, past, objects, missing_addons)
    _check_count(own.values())
    limits.check_pods(own.values(), found.workers)
    unowned = objects.without_owner(past)
    remaining = list(remaining_writes(past, history, objects, {uid_of(obj) for obj in (own | unowned).values()}))
    faults = list(fault_steps(cluster, history))
    experiments = [obj for obj in objects.without_owner(cluster).values() if is_of_chaos_mesh(obj)]

    described = [*own.values(), *(now for _, now in changed if now), *experiments]
    written = [obj for write in filter(is_repeated, history.writes) for obj in (write.before, write.after) if obj]
    written += (obj for _, *versions in remaining for obj in versions if obj)
    values = [*values, *_passwords_outside_manifests([*filter(objects.has_own_status, described), *written])]
    placeholders = _placeholders(past, [*described, *written], values, faults)
    changed_names = [argument_of(obj) for obj in (*described, *written, *(old for old, _ in changed))]
    ignored = {argument_of(obj) for obj in unowned.values() if obj["kind"] != "Node"}.difference(changed_names)
    scope = Scope(objects.usually_derived(cluster).keys(), ignored)
    pods = _pods_since_start(cluster, past, history)
    settings = _settings(cluster, found, view, _placement(pods, history, placeholders))
    draft = Draft(settings, [], found.setup, placeholders, scope)

    draft.objects += filter(None, map(draft.shown, found.objects))
    for built_in, now in changed:
        if now is None or (now := draft.shown(now)):
            draft.commands.append(change_command(built_in, now))
    names = ShellNames(pods, placeholders.text)
    steps = list(_file_steps(draft, cluster))
    steps += (_with_names(step, names, placeholders) for step in faults)
    steps += _chaos_mesh_steps(draft, cluster, experiments)
    steps += _terminations(cluster, capture.terminations(cluster, new_parts), faults)
    steps += _add_objects(draft, past, objects, own.values(), [each for each in steps if each.since < history.start])
    writes = WriteCommands(objects, names, draft.shown)
    draft.commands += (command for versions in remaining for command in writes.commands(*versions))
    if draft.commands:
        draft.commands.append("run 10s")
    draft.commands += with_waits([*steps, *writes.steps(history)], cluster.now())
    draft.commands = list(names.resolved(draft.commands))
    draft.omitted += dict.fromkeys(_omissions(cluster, history, [*described, *written], placeholders))
    return draft


def _with_names(step: Step, names: ShellNames, placeholders: Placeholders) -> Step:
    """`POD` has one group, so every second part of a split command is the key of a Pod."""
    parts = enumerate(POD.split(step.commands[0]))
    command = "".join(names.mark_key(part) if number % 2 else placeholders.text(part) for number, part in parts)
    return step._replace(commands=(command,))


def _check_count(objects: Iterable[Obj]) -> None:
    """Refuse before the search for confidential values. The script can create Pods, restrictions and experiments."""
    count = sum(obj["kind"] not in ("Pod", *capture.RESTRICTIONS) and not is_of_chaos_mesh(obj) for obj in objects)
    if count > DOCUMENTS_MAX:
        raise BadCluster(TOO_MANY.format(most=DOCUMENTS_MAX))


def _passwords_outside_manifests(objects: Iterable[Obj]) -> Iterator[Value]:
    """`Placeholders` searches only an object's manifest, but a patch can also have these fields."""
    return unreadable.chain_each(
        lambda obj: passwords_in_object([annotations_of(writable(obj)), obj.get("status")]), objects
    )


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


def _is_late_restriction(cluster: VirtualCluster, obj: Obj) -> bool:
    """Return whether the object could reject Pods that are older than it, such as those of its own webhook."""
    if obj["kind"] not in capture.RESTRICTIONS:
        return False
    pods = (pod for pod in cluster.all("pods", key_of(obj).namespace) if key_of(pod).namespace != "kube-system")
    return any(creation_time(pod) < creation_time(obj) for pod in pods)


def _settings(cluster: VirtualCluster, found: capture.Capture, view: str, placement: Placement) -> dict[str, Any]:
    optional = {
        "profile": found.profile,
        "layout": found.layout,
        "without": list(cluster.cluster.missing_addons),
        "view": view,
        "placement": placement if found.workers > 1 else {},
    }
    changed = {name: value for name, value in optional.items() if value != DEFAULTS[name]}
    return {"members": found.members, "workers": found.workers, **found.options, **changed}


def _pods_since_start(cluster: VirtualCluster, past: VirtualCluster, history: History) -> list[Obj]:
    """Return the last version of each Pod that has existed since the start, in the order of their creation."""
    rows = cluster.cluster.objects_now.filter(resource="pods")
    created = dict(rows.values_list("uid", "create_revision"))
    created |= {uid_of(each.obj): each.created for each in (*history.writes, *history.removals) if each.created}
    versions = (*past.all("pods"), *(each.obj for each in history.removals), *cluster.all("pods"))
    pods = {uid_of(pod): pod for pod in versions}
    return sorted(pods.values(), key=lambda pod: (creation_time(pod), created.get(uid_of(pod), 0)))


def _placement(pods: list[Obj], history: History, placeholders: Placeholders) -> Placement:
    """Return a node for each Pod that the new cluster's scheduler places."""
    bindings = (
        each for each in history.writes if each.resource == "pods" and not (each.before and node_of(each.before))
    )
    bound_by_user = {uid_of(each.obj) for each in bindings if node_of(each.obj)}
    placement: Placement = {}
    for pod in pods:
        has_fixed_node = (controller_of(pod) or {}).get("kind") in ("DaemonSet", "Node") or uid_of(pod) in bound_by_user
        is_replaced = deletion_time(pod) + 1 < history.start and controller_of(pod) and not history.is_cut
        if node_of(pod) and not has_fixed_node and not is_replaced:
            placement.setdefault(placeholders.text(placement_key(pod)), []).append(node_of(pod))
    return placement


def _add_objects(
    draft: Draft, cluster: VirtualCluster, objects: UserObjects, own: Collection[Obj], earlier: list[Step]
) -> list[Step]:
    """Add the manifests, and return the steps that complete them. `earlier` are the faults from before the history."""
    steps, others = [], []
    for obj in own:
        if is_of_chaos_mesh(obj) or not (manifest := draft.shown(objects.manifest(obj))):
            continue
        if _is_late_restriction(cluster, obj):
            steps.append(Step(creation_time(obj), (create_command(manifest),)))
        else:
            others.append((obj, manifest))
    times = (step.since for step in (*earlier, *steps) if not step.stops_api)
    faults_end = max(times, default=cluster.cluster.started) if earlier or steps or draft.commands else None
    pods = _pods_by_workload(cluster)
    for obj, manifest in others:
        steps += _add_object(draft, cluster, obj, manifest, pods.get(uid_of(obj), []), faults_end)
    return steps


def _add_object(
    draft: Draft, cluster: VirtualCluster, obj: Obj, manifest: Obj, pods: list[Obj], faults_end: float | None
) -> Iterator[Step]:
    """Add an object as it was before the earlier faults, and yield the steps that bring it to the history's start."""
    after_faults = faults_end or 0.0
    kind = obj["kind"] if obj["apiVersion"] in ("v1", "apps/v1") else ""
    is_late = faults_end is not None and creation_time(obj) + 1 > after_faults
    if kind == "Pod" and not node_of(obj) and is_late:
        yield Step(max(after_faults, creation_time(obj)), (create_command(manifest),))
        return
    draft.objects.append(manifest)
    if is_deleting(obj):
        draft.commands.append(delete_command(argument_of(manifest)))
    is_rolling = kind == "Deployment" and not is_rolled_out(obj, pods)
    if is_rolling and (previous := _previous_revision(draft, cluster, obj)):
        yield Step(_rollout_start(cluster, obj), (as_earlier_revision(manifest, previous),))
    placed = sum(bool(node_of(pod)) for pod in pods)
    if kind in SCALED and faults_end is not None and placed < obj["spec"]["replicas"]:
        manifest["spec"]["replicas"] = placed
        since = max([after_faults, *(creation_time(pod) for pod in pods if not node_of(pod))])
        yield Step(since, (f"kubectl scale {argument_of(manifest)} --replicas={obj['spec']['replicas']}",))


def _pods_by_workload(cluster: VirtualCluster) -> dict[str, list[Obj]]:
    """Return the unfinished Pods by the UID of their top owner, including those that are being deleted."""
    deployments = {uid_of(each): _owner_uid(each) for each in cluster.all("replicasets.apps")}
    pods = (pod for pod in cluster.all("pods") if not is_finished(pod))
    return group_by(pods, lambda pod: deployments.get(_owner_uid(pod)) or _owner_uid(pod))


def _owner_uid(obj: Obj) -> str:
    uid: str = (controller_of(obj) or {}).get("uid", "")
    return uid


def _previous_revision(draft: Draft, cluster: VirtualCluster, deployment: Obj) -> Obj | None:
    """Return the ReplicaSet that a rollout is replacing, with placeholders."""
    previous = capture.previous_revision(cluster, deployment)
    if previous is None or not previous["spec"]["replicas"]:
        return None
    return draft.shown({"apiVersion": "apps/v1", **previous})


def _rollout_start(cluster: VirtualCluster, deployment: Obj) -> float:
    replica_sets = cluster.all("replicasets.apps", key_of(deployment).namespace)
    return max(creation_time(each) for each in replica_sets if _owner_uid(each) == uid_of(deployment))


def _terminations(cluster: VirtualCluster, commands: list[str], faults: list[Step]) -> Iterator[Step]:
    """No row has the time of a termination, so one that the history lacks counts as old."""
    repeated = {command for step in faults for command in step.commands}
    return (Step(cluster.cluster.started, (command,)) for command in commands if command not in repeated)


def _file_steps(draft: Draft, cluster: VirtualCluster) -> Iterator[Step]:
    for node, edit in net_edits(cluster):
        step = edit_step(cluster, node, edit)
        if step and all(draft.placeholders.text(command) == command for command in step.commands):
            yield step
        else:
            draft.omitted.append(capture.NO_FILE.format(path=to_text(edit.path), node=node))


def _chaos_mesh_steps(draft: Draft, cluster: VirtualCluster, objects: list[Obj]) -> Iterator[Step]:
    """Yield the experiments that still have an effect. The faults of other owners have no command."""
    owners = set(Fault.open(cluster.cluster.pk).filter(settings__isnull=False).values_list("peer", flat=True))
    if objects:
        draft.commands.append(capture.INSTALL_CHAOS_MESH)
    for obj in filter(chaos_mesh.is_chaos_mesh, objects):
        owner = owner_label(owner_of(obj["kind"], key_of(obj)))
        if owner in owners or obj["kind"] == chaos_mesh.SCHEDULE:
            owners.discard(owner)
            manifest = manifest_of(obj)
            manifest["metadata"].pop("finalizers", None)
            if shown := draft.shown(manifest):
                yield Step(creation_time(obj), (create_command(shown),))
    if not any(obj["kind"] == chaos_mesh.SCHEDULE for obj in objects):  # its runs have owners of their own
        draft.omitted += (NO_FAULT.format(name=owner) for owner in sorted(owners))


def _omissions(
    cluster: VirtualCluster, history: History, objects: list[Obj], placeholders: Placeholders
) -> Iterator[str]:
    row = cluster.cluster
    if any(obj["kind"] == "Secret" for obj in objects):
        yield NO_SECRET_DATA
    for obj in objects:
        keys = unreadable.chain_each(placeholders.lost_keys, [obj])
        yield from (NO_CONTENT.format(key=key, name=unreadable.name_of(obj)) for key in keys)
    if any(secret.get("type") == HELM_RELEASE for secret in cluster.all("secrets")):
        yield capture.NO_RELEASES
    if row.programmes.filter(ended=None).exists():
        yield NO_EXPERIMENT
    if row.admission:
        yield NO_ADMISSION
    if history.is_cut:
        yield NO_ORDER
    repeated = {each.event.target for each in history.faults if each.event.verb == DROP}
    drifts = Fault.open(row.pk).filter(kind=DRIFT).exclude(target__in=repeated)
    yield from (NO_FAULT.format(name=fault) for fault in drifts)
