"""The forms of the polls: an instructor's question, a change of what the room view shows, and a vote."""

from collections.abc import Iterator
from typing import Any

from django import forms

from core.lib.language import tr
from core.teaching.classes.enrollment import names
from core.teaching.classes.forms import Count, ShortText
from core.teaching.classes.room.own_polls import LETTERS, Phase
from core.web.common.forms import UNKNOWN_ACTION, Choice, CommandForm

QUESTION_MAX = 200  # characters
CHOICE_MAX = 80  # characters


class QuestionForm(forms.Form):
    """A question with a field for each letter. `correct` is a letter, or empty for a question without a correct answer."""

    question = forms.CharField(max_length=QUESTION_MAX)
    correct = forms.ChoiceField(choices=[(letter, letter) for letter in LETTERS], required=False)

    def __init__(self, data: Any = None) -> None:
        super().__init__(data)
        for letter in LETTERS:
            self.fields[letter] = forms.CharField(max_length=CHOICE_MAX, required=False)

    def choice_fields(self) -> Iterator[forms.BoundField]:
        """Return the fields of the choices, for the template."""
        return (self[letter] for letter in LETTERS)

    def clean(self) -> dict[str, Any]:
        """Return the fields of an `OwnPoll`, without the empty choices. Raises ValidationError."""
        if self.errors:
            return self.cleaned_data
        fields = self.cleaned_data
        choices = {letter: names.clean(fields[letter]) for letter in LETTERS if names.key(fields[letter])}
        if not names.key(fields["question"]) or len(choices) < 2:
            raise forms.ValidationError(tr("Enter a question and at least two choices."))
        if len(set(choices.values())) < len(choices):
            raise forms.ValidationError(tr("Two choices have the same text."))
        if fields["correct"] and fields["correct"] not in choices:
            raise forms.ValidationError(tr("The choice that you marked as correct is empty."))
        correct = list(choices).index(fields["correct"]) if fields["correct"] else None
        return {"question": names.clean(fields["question"]), "choices": list(choices.values()), "correct": correct}


class PollActionForm(CommandForm):
    """With `poll`, the new phase of that poll or `delete`. Without it, the lab step to project, if any."""

    poll = Count()
    phase = Choice(("", "delete", *Phase.values), UNKNOWN_ACTION)
    step = ShortText()


class VoteForm(CommandForm):
    """The poll that the student's page showed, and the index of the choice."""

    poll = Count()
    choice = Count()
