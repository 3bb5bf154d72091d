"""Prints an operation on a Secret as a shell line that reads the values from the cluster, and so shows none. Pure."""

import json
from shlex import join

from core.analysis.incidents.fixes.model import Edit, Operation, Verb
from core.analysis.why.corrections.derived import Derivation, derive_encoded
from core.lib.kube.objects import Obj, key_of

FILTERS = {Derivation.TRIM: r"tr -d ' \t\r\n'", Derivation.DECODE: "base64 -d"}


def secret_command(operation: Operation) -> str:
    """Return nothing if the new values do not follow from those that the cluster has."""
    edit = operation.edit
    if operation.verb == Verb.CREATE and edit.original:
        return _copy_command(edit, edit.original)
    if operation.verb != Verb.PATCH or len(edit.fields) != 1:
        return ""
    old, new = ((each or {}).get("data") or {} for each in (edit.before, edit.after))
    for key in (key for key in old.keys() & new.keys() if old[key] != new[key]):
        for derivation, command in FILTERS.items():
            if derive_encoded(old[key], derivation) == new[key]:
                return _patch_command(edit, key, command)
    return ""


def _patch_command(edit: Edit, key: str, command: str) -> str:
    """A key has only letters, digits, dashes, dots and underscores."""
    read = _read(edit.namespace, edit.name, ".data." + key.replace(".", r"\."))
    value = rf"$({read} | base64 -d | {command} | base64 | tr -d '\n')"
    patch = join(["kubectl", "-n", edit.namespace, "patch", f"secret/{edit.name}", "-p"])
    return f"""{patch} '{{"data":{{"{key}":"'"{value}"'"}}}}'"""


def _copy_command(edit: Edit, original: Obj) -> str:
    if not original.get("data"):
        return ""
    header = json.dumps(
        {key: value for key, value in (edit.after or {}).items() if key != "data"}, separators=(",", ":")
    )
    start = join(["printf", "%s", header.removesuffix("}") + ',"data":'])
    create = join(["kubectl", "-n", edit.namespace, "create", "-f", "-"])
    return f"""{start} "$({_read(*key_of(original), ".data")})" '}}' | {create}"""


def _read(namespace: str, name: str, path: str) -> str:
    return join(["kubectl", "-n", namespace, "get", f"secret/{name}", "-o", f"jsonpath={{{path}}}"])
