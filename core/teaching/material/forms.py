"""The forms of the page *Your material*."""

from django import forms

from core.models import ExerciseDraft

TITLE_MAX = 100  # characters


class NewDraftForm(forms.Form):
    """Without a `cluster`, the draft starts with an empty one."""

    kind = forms.ChoiceField(choices=ExerciseDraft.Kind.choices)
    title = forms.CharField(required=False, max_length=TITLE_MAX)
    cluster = forms.SlugField(required=False)

    def clean_title(self) -> str:
        """A title has one line."""
        return " ".join(self.cleaned_data["title"].split())
