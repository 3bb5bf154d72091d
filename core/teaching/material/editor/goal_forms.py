"""The forms with which an author adds a goal that a recording does not propose."""

import re
from typing import Any, ClassVar

from django import forms
from django.http import QueryDict

from core.lib.apimachinery.formats import LABEL_PATTERN
from core.lib.language import marked, tr
from core.teaching.material.editor.edit import EditRefused, OutdatedPage

NAME = rf"{LABEL_PATTERN}(\.{LABEL_PATTERN})*"
OBJECT = r"[a-zA-Z][a-zA-Z0-9.]*/[-a-z0-9.:*]+"
PATH = r"[-\w/]+(\[\d*\])?(\.[-\w/]+(\[\d*\])?){0,15}"
FREE_KEY = re.compile(r"((?:.*?\.)?(?:labels|matchLabels|annotations|nodeSelector|data))\.(.+)")
"""A path into a mapping of strings, whose keys can have dots."""
Goal = dict[str, Any]


def _text(label: str, example: str, *, pattern: str = "", required: bool = True) -> forms.Field:
    widget = forms.TextInput({"placeholder": example, "autocomplete": "off", "spellcheck": "false"})
    options: dict[str, Any] = {"label": label, "required": required, "max_length": 2000, "widget": widget}
    return forms.RegexField(rf"^(?:{pattern})\Z", strip=True, **options) if pattern else forms.CharField(**options)


class GoalForm(forms.Form):
    """Describes one goal. The labels are `marked`, and the template translates them."""

    name: ClassVar[str]
    title: ClassVar[str]

    def goal(self) -> Goal:
        """Return the goal of a valid form."""
        raise NotImplementedError

    def filled(self, *names: str) -> Goal:
        """Return those of the fields that are not empty."""
        return {name: self.cleaned_data[name] for name in names if self.cleaned_data[name]}


class RequestForm(GoalForm):
    """An HTTP request succeeds."""

    name = "request"
    title = marked("A request")
    request = _text(marked("Address"), "http://front/api/", pattern=r"\S+")
    shows = _text(marked("Text in the response (optional)"), "", required=False)

    def goal(self) -> Goal:
        """An address without a scheme uses HTTP."""
        address = self.cleaned_data["request"]
        return {"request": address if "://" in address else f"http://{address}", **self.filled("shows")}


class CommandForm(GoalForm):
    """A command succeeds."""

    name = "run"
    title = marked("A command")
    run = _text(marked("Command"), "kubectl exec deploy/api -- env")
    shows = _text(marked("Text in the output (optional)"), "", required=False)

    def goal(self) -> Goal:
        """Return a `run` goal."""
        return self.filled("run", "shows")


class FieldForm(GoalForm):
    """An object exists, and has a value in a field."""

    name = "field"
    title = marked("A field")
    exists = _text(marked("Object"), "deployment/api", pattern=OBJECT)
    path = _text(marked("Field (optional)"), "spec.template.spec.containers[].image", pattern=PATH, required=False)
    expected = _text(marked("Value (empty for any)"), "nginx:1.27", required=False)

    def goal(self) -> Goal:
        """Return an `exists` goal."""
        path, expected = self.cleaned_data["path"], self.cleaned_data["expected"]
        if expected and not path:
            raise EditRefused(tr("Name the field that must have this value."))
        return self.filled("exists") | ({"has": nested(path, _scalar(expected or "*", path))} if path else {})


class ConnectionForm(GoalForm):
    """NetworkPolicies allow or block a connection."""

    name = "connections"
    title = marked("A connection")
    sender = _text(marked("From (empty for all Pods)"), "deployment/api", pattern=OBJECT, required=False)
    receiver = _text(marked("To"), "statefulset/db", pattern=OBJECT)
    port = forms.IntegerField(label=marked("Port (optional)"), min_value=1, max_value=65535, required=False)
    is_only = forms.BooleanField(label=marked("Block all other Pods"), required=False)
    is_blocked = forms.BooleanField(label=marked("This connection must be blocked"), required=False)

    def goal(self) -> Goal:
        """Return a `connections` goal."""
        sender, port = self.cleaned_data["sender"], self.cleaned_data["port"]
        receiver = {"to": {"workload": self.cleaned_data["receiver"]}}
        connection = ({"from": {"workload": sender}} if sender else {}) | receiver | ({"ports": [port]} if port else {})
        rules = [{"deny" if self.cleaned_data["is_blocked"] else "allow": connection}]
        if self.cleaned_data["is_only"]:
            rules.append({"deny": {"to": {"workload": self.cleaned_data["receiver"]}}})
        return {"connections": rules}


class PermissionForm(GoalForm):
    """RBAC gives a ServiceAccount exactly these permissions."""

    name = "permissions"
    title = marked("A permission")
    service_account = _text("ServiceAccount", "pipeline", pattern=NAME)
    verbs = _text(marked("Verbs"), "get, list", pattern=r"[a-z][a-z, ]*")
    resources = _text(marked("Resources"), "pods, deployments.apps", pattern=r"[a-z][-a-z0-9./, ]*")

    def goal(self) -> Goal:
        """Return a `permissions` goal."""
        required = {name: self.cleaned_data[name].replace(",", " ").split() for name in ("verbs", "resources")}
        return {"permissions": self.filled("service_account") | {"required": [required]}}


class RouteForm(GoalForm):
    """An Ingress or a Gateway sends a request to a Service."""

    name = "routes"
    title = marked("A route")
    host = _text(marked("Host"), "quiz.example.com", pattern=NAME)
    path = _text(marked("Path (optional)"), "/api", pattern=r"/\S*", required=False)
    service = _text("Service", "api", pattern=NAME)
    gateway = _text(marked("Gateway (empty for an Ingress)"), "", pattern=rf"({NAME}/)?{NAME}", required=False)

    def goal(self) -> Goal:
        """Return a `routes` goal."""
        return {"routes": self.filled("gateway") | {"rules": [self.filled("host", "path", "service")]}}


FORMS = (RequestForm, CommandForm, FieldForm, ConnectionForm, PermissionForm, RouteForm)


def empty_forms() -> list[GoalForm]:
    """Return one form of each type."""
    return [form(auto_id=f"goal-{form.name}-%s") for form in FORMS]


def goal_from(data: QueryDict) -> Goal:
    """Return the goal that the form `value` describes. Raises EditRefused."""
    for form_class in FORMS:
        if form_class.name == data.get("value"):
            form = form_class(data)
            for name in form.errors:
                raise EditRefused(_problem(form.fields[name]))
            return form.goal()
    raise OutdatedPage


def _problem(field: forms.Field) -> str:
    label, example = tr(str(field.label)), field.widget.attrs.get("placeholder")
    if example:
        return tr("“{label}” needs a value such as {example}.", label=label, example=example)
    return tr("“{label}” is not valid.", label=label)


def nested(path: str, value: object) -> Any:
    """Return the partial manifest that has `value` at `path`. `[]` or `[0]` after a name means any item of that list."""
    if found := FREE_KEY.fullmatch(path):
        path, value = found[1], {found[2]: value}
    for segment in reversed(path.split(".")):
        name, bracket, _ = segment.partition("[")
        value = {name: [value] if bracket else value}
    return value


def _scalar(text: str, path: str) -> object:
    if FREE_KEY.fullmatch(path) or path.endswith("].value"):
        return text
    if re.fullmatch(r"-?[0-9]{1,15}", text):
        return int(text)
    return {"true": True, "false": False}.get(text, text)
