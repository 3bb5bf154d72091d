"""The form of *Save as drill*."""

from typing import Any

from django import forms

from core.lib.language import tr
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS
from core.teaching.drills.goals import GOALS_MAX
from core.teaching.drills.saving.files import Draft
from core.teaching.drills.saving.suggestions import exceptions, health_suggestions
from core.teaching.drills.steps import OTHERS_MIN
from core.teaching.history_scripts.capture import Capture
from core.teaching.parsing.variants import VARIABLE
from core.teaching.scripts.comparison import ABSENT

TITLE_MAX, LINE_MAX, TEXT_MAX = 80, 500, 5000  # characters


def _no_variable(text: str) -> None:
    if found := VARIABLE.search(text):
        raise forms.ValidationError(tr("{text} would be a variable of the drill. Remove the braces.", text=found[0]))


class Line(forms.CharField):
    """One line of text."""

    def to_python(self, value: Any) -> str:
        """Replace line breaks with spaces."""
        return " ".join((super().to_python(value) or "").splitlines())


def _text(rows: int, **options: Any) -> forms.CharField:
    return forms.CharField(max_length=TEXT_MAX, widget=forms.Textarea({"rows": rows}), **options)


def _lines(text: str) -> list[str]:
    return [line.strip() for line in text.splitlines() if line.strip()]


def _commands(text: str) -> list[str]:
    return [line.removeprefix("$ ").removeprefix("> ") for line in _lines(text) if not line.startswith("#")]


class DrillForm(forms.Form):
    """The template has the labels."""

    title = Line(max_length=TITLE_MAX, validators=[_no_variable])
    domain = forms.ChoiceField()
    difficulty = forms.ChoiceField()
    ticket = _text(3)
    hints = _text(3)
    object = forms.ChoiceField()
    cause = Line(max_length=LINE_MAX)
    others = _text(3)
    command = Line(max_length=LINE_MAX, validators=[_no_variable])
    output = Line(max_length=LINE_MAX, validators=[_no_variable])
    healthy = forms.MultipleChoiceField(widget=forms.CheckboxSelectMultiple)
    allow = forms.MultipleChoiceField(widget=forms.CheckboxSelectMultiple, required=False)
    repair = _text(2, validators=[_no_variable])
    second_repair = _text(2, validators=[_no_variable], required=False)
    debrief = _text(3)
    prevention = _text(2)

    def __init__(self, found: Capture, data: Any = None) -> None:
        self.suggestions = health_suggestions(found)
        namespace = next(
            (obj["metadata"]["namespace"] for obj in reversed(found.objects) if "namespace" in obj["metadata"]), ""
        )
        initial = {
            "healthy": [key for key, each in self.suggestions.items() if each.is_selected],
            "command": f"kubectl get pods -n {namespace}" if namespace else "kubectl get nodes",
            "repair": "\n".join(found.repair),
        }
        super().__init__(data, initial=initial)
        choices = {
            "domain": {key: label.translated() for key, label in DOMAINS.items()},
            "difficulty": {key: label.translated() for key, label in DIFFICULTIES.items()},
            "object": {"": "…"} | {name: name for name in found.suspects},
            "healthy": {key: each.label for key, each in self.suggestions.items()},
            "allow": exceptions(found),
        }
        for name, labels in choices.items():
            field = self.fields[name]
            assert isinstance(field, forms.ChoiceField)
            field.choices = list(labels.items())

    def clean(self) -> dict[str, Any]:
        """Check the rules that span fields or lines."""
        data = self.cleaned_data
        others = _lines(data.get("others", ""))
        if others and len(set(others) - {data.get("cause")}) < max(OTHERS_MIN, len(others)):
            self.add_error("others", tr("Enter at least {least} different wrong causes.", least=OTHERS_MIN))
        if data.get("output", "").startswith(ABSENT):
            self.add_error("output", tr("Leave out the exclamation mark at the start."))
        if sum(self.suggestions[key].goal is not None for key in data.get("healthy", ())) > GOALS_MAX:
            self.add_error("healthy", tr("Select at most {most} checks besides the workloads.", most=GOALS_MAX))
        if data.get("repair") and _commands(data["repair"]) == _commands(data.get("second_repair", "")):
            self.add_error("second_repair", tr("Enter a different repair, or leave this field empty."))
        return data

    def draft(self) -> Draft:
        """Return the input of a valid form."""
        data = self.cleaned_data
        texts = (
            "title",
            "domain",
            "difficulty",
            "ticket",
            "object",
            "cause",
            "command",
            "output",
            "debrief",
            "prevention",
        )
        rails = [each.rail for key, each in self.suggestions.items() if each.rail and key not in data["healthy"]]
        return Draft(
            **{name: data[name] for name in texts},
            hints=_lines(data["hints"]),
            others=_lines(data["others"]),
            wants=[each.goal for key, each in self.suggestions.items() if each.goal and key in data["healthy"]],
            allow=[*data["allow"], *rails],
            repairs=[_commands(data[name]) for name in ("repair", "second_repair") if data[name]],
        )
