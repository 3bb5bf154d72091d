"""The forms that validate the data posted to the lab pages. Each kind of question validates its own answers."""

from typing import Any

from django import forms

from core.web.common.forms import CommandForm, Text

INDEX_DIGITS = 9


def parse_index(text: str | None) -> int | None:
    """Return the index of a step or scene, or None if `text` is not one."""
    return int(text) if text and text.isdecimal() and len(text) <= INDEX_DIGITS else None


class StepActionForm(forms.Form):
    """An action on the lab page. `step` is the index of the step that the page showed; `answer` can be repeated."""

    step = forms.Field(required=False)
    answer = forms.Field(required=False, widget=forms.MultipleHiddenInput)

    def clean_answer(self) -> list[str]:
        """Return the values exactly as they were sent, because whitespace matters in a program."""
        return self.cleaned_data["answer"] or []

    def is_for(self, step: int) -> bool:
        """Whether the action applies to this step. The second click of a double-click names the previous step."""
        return self.is_valid() and self.cleaned_data["step"] in (None, str(step))


class DraftForm(CommandForm):
    """The text that a student has typed so far."""

    answer = Text()


class SceneActionForm(forms.Form):
    """An action of a demo's presenter. `act` is the index of the scene that the page showed."""

    act = forms.Field()

    def clean_act(self) -> int:
        """Return the index. Raises ValidationError."""
        index = parse_index(self.cleaned_data["act"])
        if index is None:
            raise forms.ValidationError("`act` must be the index of a scene")
        return index


class UploadForm(forms.Form):
    """A file to install (`labs`), a demo to present (`file`), or in `remove` the name of an upload to delete."""

    labs = forms.FileField(required=False, allow_empty_file=True)
    file = forms.FileField(required=False, allow_empty_file=True)
    remove = forms.Field(required=False)

    def clean(self) -> dict[str, Any]:
        """Raise ValidationError if all fields are missing."""
        if all(value is None for value in self.cleaned_data.values()):
            raise forms.ValidationError("send `labs`, `file` or `remove`")
        return self.cleaned_data
