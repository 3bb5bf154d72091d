"""Writes the kubectl commands that create, change and delete an object. Pure."""

import json
import re
import shlex
from typing import Any

from core.lib.kube.manifests import manifest_of, merge_patch, template_of
from core.lib.kube.objects import Obj, clone, key_of
from core.teaching.drills.guard_rails import reference

CLUSTER_INFO = "configmap/cluster-info -n kube-public"  # has the CA, which differs between clusters
AUTHORITY = "AUTHORITY_OF_THE_CLUSTER"  # stands for that CA, in Base64
READ_AUTHORITY = (
    f"kubectl get {CLUSTER_INFO} -o jsonpath={{.data.kubeconfig}} | sed -n 's/.*certificate-authority-data: //p'"
)
OWNER_UID = "UID_OF_OWNER_{}"


def name_of(obj: Obj) -> str:
    """Return the name of an object as a person reads it, as in `service/web -n shop`."""
    namespace = obj["metadata"].get("namespace")
    return f"{reference(obj)} -n {namespace}" if namespace else reference(obj)


def argument_of(obj: Obj) -> str:
    """Return the object as the arguments of a kubectl command. The names of RBAC objects can contain any character."""
    return name_of(obj).replace(reference(obj), shlex.quote(reference(obj)), 1)


def quoted_json(value: Any) -> str:
    """Quote JSON for bash. Two braces in a string would be a variable of the drill."""
    return shlex.quote(re.sub(r"(?<=\{)\{", r"\\u007b", json.dumps(value, separators=(",", ":"))))


def change_command(built_in: Obj, current: Obj | None) -> str:
    """Return the command that changes or deletes an object of a new cluster."""
    if current is None:
        return delete_command(argument_of(built_in))
    patch = merge_patch(manifest_of(built_in), manifest_of(current))
    quoted = quoted_json(patch).replace(AUTHORITY, f"""'"$({READ_AUTHORITY})"'""")
    return f"kubectl patch {argument_of(built_in)} --type=merge -p {quoted}"


def create_command(manifest: Obj) -> str:
    """Return the command that creates an object."""
    return f"printf %s {_with_owners(manifest, key_of(manifest).namespace)} | kubectl create -f -"


def delete_command(argument: str, *flags: str) -> str:
    """Return the command that deletes an object. It does not wait, because a finalizer or a lost node can block that."""
    return " ".join(["kubectl delete", argument, "--wait=false", *flags])


def as_earlier_revision(deployment: Obj, replica_set: Obj) -> str:
    """Give the manifest of a Deployment the Pod template of a ReplicaSet, and return the command that rolls out its own."""
    patch = [{"op": "replace", "path": "/spec/template", "value": template_of(deployment)}]
    deployment["spec"]["template"] = template_of(replica_set)
    return f"kubectl patch {argument_of(deployment)} --type=json -p {quoted_json(patch)}"


def patch_command(argument: str, patch: Obj, namespace: str = "") -> str:
    """Return the command that applies a merge patch."""
    return f"kubectl patch {argument} --type=merge -p {_with_owners(patch, namespace)}"


def _with_owners(body: Obj, namespace: str) -> str:
    """Quote a manifest or a patch for bash, with a look-up for the UID of each owner."""
    body = clone(body)
    owners = (body.get("metadata") or {}).get("ownerReferences") or []
    for number, owner in enumerate(owners):
        owner["uid"] = OWNER_UID.format(number)
    quoted = quoted_json(body)
    for owner in reversed(owners):
        argument = argument_of({"kind": owner["kind"], "metadata": {"name": owner["name"], "namespace": namespace}})
        quoted = quoted.replace(owner["uid"], f"""'"$(kubectl get {argument} -o jsonpath={{.metadata.uid}})"'""")
    return quoted
