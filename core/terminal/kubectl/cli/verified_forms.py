"""The commands for which the built-in kubectl prints exactly what the real one prints.

`tests/terminal/kubectl/cli/test_verified_forms.py` generates commands from FORMS, and runs each with both programs.
"""

import re
from typing import NamedTuple

from core.lib.kube.registry import Registry
from core.lib.kube.resources import Resource
from core.terminal.kubectl.cli.arguments import Command


class Form(NamedTuple):
    """A verb with one output format. `kinds` are plural names, and `flags` can be combined freely."""

    verb: str
    output: str
    kinds: str
    flags: str


WORKLOADS = "pods deployments replicasets statefulsets jobs"
DESCRIBED = (
    f"{WORKLOADS} daemonsets cronjobs services ingresses networkpolicies configmaps secrets nodes namespaces "
    "persistentvolumes persistentvolumeclaims horizontalpodautoscalers poddisruptionbudgets roles rolebindings"
)
LISTED = (
    f"{DESCRIBED} replicationcontrollers events endpoints endpointslices serviceaccounts storageclasses ingressclasses "
    "priorityclasses resourcequotas limitranges leases clusterroles clusterrolebindings"
)
SELECTING = "namespace all-namespaces selector field-selector as"
TABLE = f"{SELECTING} no-headers show-labels label-columns"

FORMS = (
    Form("get", "", LISTED, TABLE),
    Form("get", "wide", LISTED, TABLE),
    Form("get", "name", LISTED, SELECTING),
    Form("get", "yaml", LISTED, SELECTING),
    Form("get", "json", LISTED, SELECTING),
    Form("get", "jsonpath", LISTED, SELECTING),
    Form("describe", "", DESCRIBED, "namespace selector"),
    Form("logs", "", WORKLOADS, "namespace selector container tail previous timestamps prefix as"),
)
APPLIED = (
    f"{WORKLOADS} daemonsets cronjobs services ingresses networkpolicies configmaps secrets namespaces serviceaccounts "
    "persistentvolumes persistentvolumeclaims storageclasses horizontalpodautoscalers poddisruptionbudgets "
    "priorityclasses resourcequotas limitranges roles rolebindings clusterroles clusterrolebindings"
)
APPLY = Form("apply", "", APPLIED, "filename namespace as")  # compared in test_class_apply.py

NAME = r"[a-z0-9][a-z0-9.:-]*"
LABEL = r"[a-zA-Z0-9][\w./-]*"
SELECTOR = rf"{LABEL}(!?={LABEL})?(,{LABEL}(!?={LABEL})?)*"
JSON_PATH = r"\{(\.\w+(\[(\d{1,4}|\*)\])?)+\}"
VALUES = {
    # flag → the pattern of its value; any other flag is a switch
    "namespace": NAME,
    "filename": "-",  # stands for the files that `inputs.py` has read
    "container": NAME,
    "as": NAME,
    "selector": SELECTOR,
    "field-selector": SELECTOR,
    "label-columns": rf"{LABEL}(,{LABEL})*",
    "tail": r"-1|0|[1-9]\d{0,5}",
    "output": rf'wide|name|yaml|json|jsonpath=({JSON_PATH}| |\{{"\\n"\}})+',
}


def form_of(command: Command, forms: tuple[Form, ...] = FORMS) -> Form | None:
    """Return the form that has a command's verb, output format and flags."""
    if command.rest or not _matches(NAME, command.default_namespace):
        return None
    for flag, values in command.flags.items():
        if len(values) > 1 or not _matches(VALUES.get(flag, "true"), values[0]):
            return None
    output = command.value("output").partition("=")[0]
    for form in forms:
        if (form.verb, form.output) == (command.verb, output) and {*command.flags} <= {"output", *form.flags.split()}:
            return form
    return None


def has_verified_arguments(form: Form, command: Command, registry: Registry) -> bool:
    """Return whether the arguments are valid, and name only kinds of the form."""
    kinds, names = _kinds_and_names(command)
    is_selecting = not {"selector", "field-selector", "all-namespaces"}.isdisjoint(command.flags)
    if not kinds or (names and is_selecting) or not all(_matches(NAME, name) for name in names):
        return False
    found = [_resources(kind, registry) for kind in kinds]
    rows = [row for each in found for row in each]
    if not all(found) or len(set(rows)) < len(rows) or (names and len(rows) > 1):
        return False
    return all(type(row) is Resource and row.plural in form.kinds.split() for row in rows)


def _kinds_and_names(command: Command) -> tuple[list[str], list[str]]:
    match command.verb, command.names:
        case _, [word] if "/" in word:
            kind, _, name = word.partition("/")
            return [kind], [name]
        case "logs", [name]:
            return ["pods"], [name]
        case "logs", [] if "selector" in command.flags:
            return ["pods"], []
        case (("get" | "describe"), [kinds, *names]):
            return kinds.split(","), names
    return [], []


def _resources(word: str, registry: Registry) -> list[Resource]:
    """Return all that a word can mean. A custom resource can share a name or a category with a built-in one."""
    if len({row.group for row in registry.served if word in row.short_names}) > 1:  # kubectl warns of that
        return []
    stored = (row for row in registry.served if not row.stored_as and row.is_stored)
    return [row for row in stored if word in (row.plural, row.singular, *row.short_names, *row.categories)]


def _matches(pattern: str, text: str) -> bool:
    return re.fullmatch(pattern, text, re.ASCII) is not None
