"""The forms that validate the data of the dashboard's commands.

The control API sends the same fields as JSON, and `actions.py` validates both with the same form. Rules that depend on
a cluster, such as whether a target exists or a name is free, belong to the engine.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms

from core.lib.kube.manual_roles import ManualRole
from core.lib.language import marked, tr
from core.simulator.engine.injection.dispatch import VERBS
from core.simulator.faults.experiments import SHIPPED
from core.terminal.kubectl.object_actions import ACTIONS
from core.web.common.errors import BadRequest

EXPERIMENT_VERBS = ("start", "stop", "guess")
BAD_EXPERIMENT = marked("`verb` must be one of {verbs}, and `target` and `text` must be strings")
BAD_ENDS = marked("`target` and `peer` must be strings")
BAD_NUMBER = marked("`members`, `workers` and `seed` must be integers")

UNKNOWN_ACTION = marked("unknown action {name!r}; choose from: {names}")


class Text(forms.Field):
    """An optional string, exactly as it was sent. `message` is the error for a JSON value of another type."""

    def __init__(self, message: str = "", **values: str) -> None:
        super().__init__(required=False)
        self.message, self.values = message, values

    def validate(self, value: Any) -> None:
        """Raise ValidationError if the value is not a string."""
        if not isinstance(value, str):
            raise forms.ValidationError(tr(self.message, **self.values))


class Choice(forms.Field):
    """One of `choices`. The error `message` can name the value as `name` or `verb`, the choices as `names` or `verbs`."""

    def __init__(self, choices: Iterable[str], message: str) -> None:
        super().__init__()
        self.choices, self.message = tuple(choices), message

    def validate(self, value: Any) -> None:
        """Raise ValidationError if the value is not one of the choices."""
        if value not in self.choices:
            listed = ", ".join(self.choices)
            raise forms.ValidationError(tr(self.message, name=value, verb=value, names=listed, verbs=listed))


class Number(forms.Field):
    """An optional number. Text that is not a number counts as no value."""

    def clean(self, value: Any) -> float | None:
        """Return the number, or None."""
        try:
            return float(value)
        except ValueError:
            return None


class Integer(forms.Field):
    """An integer field of a new cluster. An empty value is 0."""

    def clean(self, value: Any) -> int:
        """Return the integer. Raises ValidationError."""
        try:
            return int(value or 0)
        except TypeError, ValueError, OverflowError:
            raise forms.ValidationError(tr(BAD_NUMBER)) from None


class Names(forms.Field):
    """An optional list of add-on names."""

    def clean(self, value: Any) -> list[str]:
        """Return the list. Raises ValidationError."""
        if value and not (isinstance(value, list) and all(isinstance(name, str) for name in value)):
            raise forms.ValidationError(tr("`without` must be a list of strings"))
        return value or []


class CommandForm(forms.Form):
    """A form that is never rendered. It reports its first error as BadRequest."""

    @classmethod
    def read(cls, data: Mapping[str, Any]) -> dict[str, Any]:
        """Return the cleaned fields of posted data or of a JSON object. A missing field is an empty string."""
        form = cls({name: data.get(name, "") for name in cls.base_fields})
        for errors in form.errors.values():
            raise BadRequest(errors[0])
        return form.cleaned_data


class NewClusterForm(CommandForm):
    """The settings of a new cluster. `core.simulator.engine.creation.clusters.check` checks the name and the ranges."""

    name = forms.Field(required=False)
    members = Integer()
    workers = Integer()
    profile = forms.Field(required=False)
    seed = Integer()
    layout = forms.Field(required=False)
    without = Names()


class FaultForm(CommandForm):
    """A fault: `verb` applied to `target`, or to the network link between `target` and `peer`, with the amount `value`."""

    verb = Choice(VERBS, marked("unknown verb {verb!r}; choose from: {verbs}"))
    target = Text(BAD_ENDS)
    peer = Text(BAD_ENDS)
    value = Text(marked("`value` must be a string with a unit, such as 200ms"))


class PredictionForm(CommandForm):
    """The answer to one question about a fault that has not been injected yet."""

    question = Text()
    answer = Text()


class ExperimentForm(CommandForm):
    """A command for chaos experiments. `target` is a built-in experiment, or the answer to a blind drill."""

    verb = Choice(EXPERIMENT_VERBS, BAD_EXPERIMENT)
    target = Text(BAD_EXPERIMENT, verbs=", ".join(EXPERIMENT_VERBS))
    text = Text(BAD_EXPERIMENT, verbs=", ".join(EXPERIMENT_VERBS))

    def clean_target(self) -> str:
        """Check that the experiment to start exists."""
        target: str = self.cleaned_data["target"]
        if self.cleaned_data.get("verb") == "start" and target and target not in SHIPPED:
            raise forms.ValidationError(
                tr("unknown chaos experiment {name!r}; choose from: {names}", name=target, names=", ".join(SHIPPED))
            )
        return target


class SpeedForm(CommandForm):
    """The speed of the clock, or the time to skip to. The clock checks the ranges."""

    speed = Number()
    to = Number()


class ResetForm(CommandForm):
    """The ID of the checkpoint to restore. None means the first checkpoint."""

    to = Number()

    def clean_to(self) -> int | None:
        """Convert the number to an ID."""
        try:
            return int(self.cleaned_data["to"] or 0) or None
        except ValueError, OverflowError:  # nan and inf
            raise forms.ValidationError(tr("`to` must be the ID of a checkpoint")) from None


class ForkForm(CommandForm):
    """The time to fork from, in seconds since the cluster started. None means now."""

    at = Number()


class PluginForm(CommandForm):
    """An admission plugin, and whether to enable it."""

    plugin = Text()
    on = Text()

    def clean_on(self) -> bool:
        """Only `true` enables the plugin."""
        return bool(self.cleaned_data["on"] == "true")


class ObjectActionForm(CommandForm):
    """An action on an object, as kubectl would perform it. `to` is its argument, such as a number of replicas."""

    verb = Choice(ACTIONS, UNKNOWN_ACTION)
    target = Text()
    to = Text()


class ByHandForm(CommandForm):
    """The text of an action, such as `bind default/web-x2k9d worker-2`. `parse_action` checks it."""

    action = Text()


class ManualRoleForm(CommandForm):
    """A role that you can do by hand."""

    role = Choice(map(str, ManualRole), marked("unknown role {name!r}; choose from: {names}"))


class ShareForm(CommandForm):
    """`begin` creates or replaces the share link, and `end` revokes it."""

    verb = Choice(("begin", "end"), marked("`verb` must be one of: {verbs}"))


class EditorForm(CommandForm):
    """The editor's text. `verb` is the button; `target` and `original` describe the object that is being edited."""

    text = Text()
    verb = Text()
    target = Text()
    original = Text()
