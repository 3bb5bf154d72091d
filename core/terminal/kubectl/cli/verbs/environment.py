"""`kubectl set env`. Reference: kubectl `pkg/cmd/set/set_env.go`."""

import re

from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, kind_of
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.setting import pod_spec, selected_containers, update_pod_specs
from core.terminal.kubectl.target import Target

REFERENCES = {"configmaps": "configMapKeyRef", "secrets": "secretKeyRef"}
INVALID = re.compile(r"[^a-zA-Z0-9_]")
LIST_ALONE = marked("the built-in kubectl set env does not support --list together with changes")
CHANGE = re.compile(r"[^=]+(=.*|-)", re.DOTALL)
BAD_CHANGE = 'error: environment variables must be of the form key=value, but is "{word}"'
BAD_SOURCE = "error: unsupported resource specified in --from"
KEYS_NEED_SOURCE = "error: when specifying --keys, a configmap or secret must be provided with --from"
IS_SET = "error: '{name}' already has a value ({value}), and --overwrite is false"


def set_env(call: Invocation) -> Output:
    """Set `NAME=value`, remove `NAME-`, and import the keys of a ConfigMap or Secret."""
    command = call.command
    changes = [word for word in command.names if "=" in word or word.endswith("-")]
    call = call.with_names(word for word in command.names if word not in changes)
    changes = [*command.flags.get("env", ()), *changes]
    for word in changes:
        if not CHANGE.fullmatch(word):
            raise Failed(BAD_CHANGE.format(word=word))
    variables: list[Obj] = [
        {"name": name} | ({"value": value} if value else {})
        for name, equals, value in (change.partition("=") for change in changes)
        if equals
    ]
    for key, reference in imported(call):
        name = INVALID.sub("_", key).upper()
        if name != key:
            yield Notice(f"Warning: key {key} transferred to {name}\n")
        variables.append({"name": name, "valueFrom": reference})
    desired = {(name := command.value("prefix") + each["name"]): each | {"name": name} for each in variables}
    removed = {change[:-1] for change in changes if "=" not in change}
    if command.has("list") and not desired and not removed:
        yield from call.for_each(list_variables)
        return
    if command.has("list"):
        raise Refused(tr(LIST_ALONE))

    def change(spec: Obj) -> None:
        for container in selected_containers(call, spec):
            current = {each["name"]: each for each in container.pop("env", ()) if each["name"] not in removed}
            for name in desired.keys() & current.keys():
                if current[name] != desired[name] and command.value("overwrite") == "false":
                    raise Failed(IS_SET.format(name=name, value=current[name].get("value", "")))
            container.update({"env": list((current | desired).values())} if current or desired else {})

    yield from update_pod_specs(call, change, "env updated", "env update to pod template: ")


def imported(call: Invocation) -> list[tuple[str, Obj]]:
    """Return the keys that `--from` and `--keys` select, each with its `valueFrom`. Raises Failed, ApiError."""
    source, keys = call.command.value("from"), call.values("keys")
    if not source:
        if keys:
            raise Failed(KEYS_NEED_SOURCE)
        return []
    kind, _, name = source.partition("/")
    if (row := kind_of(kind, call.client.registry)).name not in REFERENCES or not name:
        raise Failed(BAD_SOURCE)
    data = call.get(Target(row, call.namespace, name)).get("data") or {}
    return [
        (key, {REFERENCES[row.name]: {"key": key, "name": name}}) for key in sorted(data) if not keys or key in keys
    ]


def list_variables(call: Invocation, target: Target) -> Output:
    """Print the variables of each container."""
    for container in selected_containers(call, pod_spec(target, call.get(target))):
        yield f"# {target.row.kind} {target.name}, container {container['name']}\n"
        for variable in container.get("env") or ():
            if source := variable.get("valueFrom"):
                yield f"# {variable['name']} from {describe_source(source)}\n"
            else:
                yield f"{variable['name']}={variable.get('value', '')}\n"


def describe_source(source: Obj) -> str:
    """Return where a variable's value comes from."""
    match source:
        case {"configMapKeyRef": reference} | {"secretKeyRef": reference}:
            return (
                f"{'secret' if 'secretKeyRef' in source else 'configmap'} {reference['name']}, key {reference['key']}"
            )
        case {"fieldRef": reference}:
            return f"field path {reference['fieldPath']}"
        case {"resourceFieldRef": reference}:
            return f"resource field {reference['resource']}"
    return "invalid valueFrom"
