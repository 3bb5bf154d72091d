"""Turns the writes of users into commands. Each object passes the filter for Secrets before a command is made of it."""

import shlex
from collections.abc import Callable, Iterator

from core.lib.kube.manifests import manifest_of, merge_patch
from core.lib.kube.objects import Obj, clone, controller_of, finalizers_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import grace_period, is_finished, node_of
from core.lib.kube.resources import CRDS
from core.lib.kube.selectors import matches
from core.lib.kube.wellknown import DELETION_COST, LAST_APPLIED
from core.simulator.engine.injection.node_drain import DRAIN
from core.teaching.history_scripts.endpoint_writes import endpoint_commands, is_managed_slice
from core.teaching.history_scripts.history import History, Write
from core.teaching.history_scripts.object_commands import (
    argument_of,
    create_command,
    delete_command,
    patch_command,
    quoted_json,
)
from core.teaching.history_scripts.shell_names import ShellNames
from core.teaching.history_scripts.timeline import Step
from core.teaching.history_scripts.user_objects import UserObjects, is_generated_secret, is_of_chaos_mesh, owners_of
from core.teaching.history_scripts.yaml_text import as_yaml

METADATA_FIELDS = ("name", "namespace", "labels", "annotations", "finalizers", "ownerReferences")
OF_DEPENDENT = ("generateName", "labels", "ownerReferences")
CASCADES = {"orphan": "orphan", "foregroundDeletion": "foreground"}  # by their finalizer
STATUS_BY_SERVER = ("resourcequotas", "poddisruptionbudgets.policy", CRDS)
"""The API server updates the status of these in the name of the user whose request it handles."""


def is_repeated(write: Write) -> bool:
    """Return whether a script can have the write. Chaos Mesh has steps of its own."""
    return not is_generated_secret(write.obj) and not is_of_chaos_mesh(write.obj)


def writable(obj: Obj) -> Obj:
    """Return a copy of an object without the metadata that only the cluster, `kubectl apply` and `drain` write."""
    metadata = {name: obj["metadata"][name] for name in METADATA_FIELDS if name in obj["metadata"]}
    annotations = metadata.get("annotations") or {}
    metadata["annotations"] = {key: text for key, text in annotations.items() if key not in (LAST_APPLIED, DRAIN)}
    metadata.setdefault("labels", {})
    return clone(obj | {"metadata": metadata})


class WriteCommands:
    """`shown` returns an object with placeholders, or None if the filter cannot read it.

    With `is_readable`, a new object is a manifest of several lines, and the cluster allocates the address of a Service.
    """

    def __init__(
        self, objects: UserObjects, names: ShellNames, shown: Callable[[Obj], Obj | None], *, is_readable: bool = False
    ) -> None:
        self._is_readable = is_readable
        self._objects = objects
        self._names = names
        self._shown = shown

    def steps(self, history: History) -> Iterator[Step]:
        """Yield a step for each write since the start of the history."""
        victims = _victims(history)
        for write in filter(is_repeated, history.writes):
            costs = (self._lower_cost(pod) for pod in victims.get(write.revision, ()))
            if commands := (*costs, *self.commands(write.resource, write.before, write.after)):
                yield Step(write.time, commands, revision=write.revision)

    def commands(self, resource: str, before: Obj | None, after: Obj | None) -> Iterator[str]:
        """Yield the commands that turn one version of an object into the next."""
        if after and is_managed_slice(after):
            if (slice_shown := self._shown(manifest_of(after))) is not None:
                yield from endpoint_commands(slice_shown, before, after, self._names)
        elif before is None:
            yield from self._create(after or {})
        elif after is None or _deletion_of(after) != _deletion_of(before):
            yield from self._delete(before, after)
        elif (old := self._shown(writable(before))) and (new := self._shown(writable(after))):
            yield from self._update(resource, self._argument(before, old), old, new)
            if resource == "pods" and node_of(after) and not node_of(before):
                yield self._bind(before, new)

    def _argument(self, obj: Obj, shown: Obj) -> str:
        if _is_pod(obj):
            return f"pod/{self._names.mark(obj)} -n {key_of(shown).namespace}"
        return argument_of(shown)

    def _create(self, obj: Obj) -> Iterator[str]:
        manifest = self._objects.manifest(obj, keeps_address=not self._is_readable)
        if owners_of(obj):  # its owner's selector needs all labels
            manifest["metadata"] |= {name: value for name, value in obj["metadata"].items() if name in OF_DEPENDENT}
        if not (shown := self._shown(manifest)):
            return
        is_plain = self._is_readable and not owners_of(obj)
        yield f"kubectl apply -f -\n{as_yaml(shown).rstrip()}" if is_plain else create_command(shown)

    def _delete(self, before: Obj, after: Obj | None) -> Iterator[str]:
        if not (shown := self._shown(writable(before))):
            return
        argument = self._argument(before, shown)
        if after is None and is_deleting(before) and finalizers_of(before):
            yield patch_command(argument, {"metadata": {"finalizers": None}})
            return
        flags = [f"--cascade={CASCADES[each]}" for each in finalizers_of(after or before) if each in CASCADES]
        if _is_pod(before) and node_of(before) and not is_finished(before):
            grace = after["metadata"]["deletionGracePeriodSeconds"] if after else 0
            if grace != grace_period(before["spec"]):
                flags.append(f"--grace-period={grace}" if grace else "--force")
        yield delete_command(argument, *flags)

    def _update(self, resource: str, argument: str, old: Obj, new: Obj) -> Iterator[str]:
        patch = merge_patch(old, new)
        status = None if self._objects.has_own_status(new) else patch.pop("status", None)
        has_pod_spec = resource == "pods" and patch.pop("spec", None)  # a merge patch would remove the token's mount
        if has_pod_spec and (spec := merge_patch(manifest_of(old)["spec"], manifest_of(new)["spec"])):
            yield f"kubectl patch {argument} -p {quoted_json({'spec': spec})}"
        if resource == "nodes" and "taints" in (patch.get("spec") or {}):
            del patch["spec"]["taints"]
            yield f"kubectl taint {argument} --overwrite {shlex.join(_taint_changes(old, new))}"
        patch = {name: value for name, value in patch.items() if value != {}}
        if patch.keys() == {"spec"} and resource.endswith(".apps") and patch["spec"].keys() == {"replicas"}:
            yield f"kubectl scale {argument} --replicas={patch['spec']['replicas']}"
        elif patch:
            yield patch_command(argument, patch, key_of(new).namespace)
        if status and resource not in STATUS_BY_SERVER:
            yield f"{patch_command(argument, {'status': status})} --subresource=status"

    def _bind(self, pod: Obj, shown: Obj) -> str:
        metadata = {"name": "POD_NAME", "namespace": key_of(shown).namespace}
        binding = {"apiVersion": "v1", "kind": "Binding", "metadata": metadata, "target": {"name": node_of(shown)}}
        return create_command(binding).replace("POD_NAME", f"'{self._names.mark(pod)}'")

    def _lower_cost(self, pod: Obj) -> str:
        """Among equal Pods, a ReplicaSet chooses by the UID, which differs in the new cluster."""
        namespace = key_of(self._shown(writable(pod)) or pod).namespace
        return f"kubectl annotate pod/{self._names.mark(pod)} -n {namespace} --overwrite {DELETION_COST}=-1"


def _is_pod(obj: Obj) -> bool:
    return (obj["apiVersion"], obj["kind"]) == ("v1", "Pod")


def _deletion_of(obj: Obj) -> tuple[bool, int | None]:
    return is_deleting(obj), obj["metadata"].get("deletionGracePeriodSeconds")


def _taint_changes(old: Obj, new: Obj) -> Iterator[str]:
    """A patch would replace all taints, including those that the new cluster's controllers have set."""
    before, after = ({(t["key"], t["effect"]): t.get("value") for t in n["spec"].get("taints", ())} for n in (old, new))
    yield from (f"{key}:{effect}-" for key, effect in before if (key, effect) not in after)
    for (key, effect), value in after.items():
        if before.get((key, effect), False) != value:
            yield f"{key}={value}:{effect}" if value else f"{key}:{effect}"


def _victims(history: History) -> dict[int, list[Obj]]:
    """Return the Pods with a node that each scale-down has removed, unless it removed all."""
    victims: dict[int, list[Obj]] = {}
    scales = [each for each in history.writes if each.resource in ("deployments.apps", "replicasets.apps")]
    for removal in history.removals:
        pod = removal.before or {}
        if not removal.after or not is_deleting(removal.after) or is_deleting(pod) or not controller_of(pod):
            continue
        earlier = (each for each in reversed(scales) if removal.created < each.revision < removal.revision)
        cause = next((each for each in earlier if _selects(each.obj, pod)), None)
        if cause and 0 < _replicas_of(cause.after) < _replicas_of(cause.before):
            victims.setdefault(cause.revision, []).append(pod)
    return victims


def _replicas_of(workload: Obj | None) -> int:
    replicas: int = workload["spec"]["replicas"] if workload else 0
    return replicas


def _selects(workload: Obj, pod: Obj) -> bool:
    is_nearby = key_of(workload).namespace == key_of(pod).namespace
    return is_nearby and matches(workload["spec"]["selector"], labels_of(pod))
