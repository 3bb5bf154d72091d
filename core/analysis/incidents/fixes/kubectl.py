"""Prints an operation as one line for a POSIX shell. Pure."""

import json
from shlex import join

from core.analysis.incidents.fixes.model import Operation, Verb
from core.analysis.incidents.fixes.secret_commands import secret_command
from core.analysis.references.names import SECRETS
from core.lib.kube.pods import containers_of, template_of
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.kube.storage import CLAIMS


def command_of(operation: Operation) -> str:
    """Return the kubectl command that has the same effect as an operation."""
    verb, edit, body, patch_type = operation
    kind = REGISTRY[edit.resource].kind.lower() if edit.resource in REGISTRY else edit.resource
    target, text = f"{kind}/{edit.name}", json.dumps(body, separators=(",", ":"))
    kubectl = ["kubectl", "-n", edit.namespace] if edit.namespace else ["kubectl"]
    if edit.resource == SECRETS and (command := secret_command(operation)):
        return command
    match verb:
        case Verb.CREATE | Verb.REPLACE:
            arguments = ["create"] if verb == Verb.CREATE else ["replace", "--force"]
            return f"{join(['printf', '%s', text])} | {join([*kubectl, *arguments, '-f', '-'])}"
        case Verb.DELETE if edit.resource in ("pods", CLAIMS):  # kubectl could wait for a new one of the same name
            arguments = ["delete", target, "--ignore-not-found", "--wait=false"]
        case Verb.DELETE:
            arguments = ["delete", target]
        case Verb.RESTART:
            arguments = ["rollout", "restart", target]
        case Verb.PATCH:
            flags = ["--type=json"] if patch_type == PatchType.JSON else []
            arguments = _short_form(operation, target) or ["patch", target, *flags, "-p", text]
    return join([*kubectl, *arguments])


def _short_form(operation: Operation, target: str) -> list[str]:
    """Return the arguments of `scale` or `set image`, if that command does all that a patch does."""
    resource, before, after = operation.edit.resource, operation.edit.before, operation.edit.after
    if resource not in (*WORKLOADS, "pods") or not (before and after):
        return []
    changed = list(operation.edit.fields)
    if changed == ["spec.replicas"]:
        return ["scale", target, f"--replicas={after['spec']['replicas']}"]
    if not changed or not all(path.endswith("].image") for path in changed):
        return []
    unchanged = list(containers_of(template_of(before)["spec"]))
    containers = (each for each in containers_of(template_of(after)["spec"]) if each not in unchanged)
    return ["set", "image", target, *(f"{each['name']}={each['image']}" for each in containers)]
