"""The forms that validate the data posted to the classroom's pages.

They check the shape of each field. Rules that depend on the class, such as whether a name is taken, are in `roster.py`.
"""

from contextlib import suppress
from datetime import date

from django import forms

from core.lib.language import marked, tr
from core.models import AssignmentWork
from core.teaching.classes import dates
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.enrollment import names
from core.teaching.classes.faults.choices import DURATIONS
from core.teaching.runs.activities import activities
from core.teaching.topics.topics import Topic, topic_named, topics
from core.web.common.forms import Choice, CommandForm, Text

TEXT_MAX = 1000  # characters: far more than any valid code, name, target or step id
LABEL_MAX = 100  # characters of a name, a title or a student ID
DIGITS_MAX = 18  # so that the number fits a 64-bit column


class ShortText(forms.Field):
    """An optional string that any database can store, exactly as it was typed."""

    def validate(self, value: str) -> None:
        """Raise ValidationError if the text is too long or contains a null character."""
        if len(value) > TEXT_MAX:
            raise forms.ValidationError(tr("a field cannot be longer than {most} characters", most=TEXT_MAX))
        if "\0" in value:
            raise forms.ValidationError(tr("a field cannot contain a null character"))


class Label(ShortText):
    """An optional name or title, with single spaces and without control characters."""

    def clean(self, value: str) -> str:
        """Return the text to store. Raises ValidationError."""
        self.validate(value)
        text = names.clean(value)
        if len(text) > LABEL_MAX:
            raise forms.ValidationError(tr("a field cannot be longer than {most} characters", most=LABEL_MAX))
        return text


class TimeZone(ShortText):
    """The IANA name of a time zone. An empty field means UTC."""

    def clean(self, value: str) -> str:
        """Return the name. Raises ValidationError."""
        self.validate(value)
        if value and value not in dates.time_zones():
            raise forms.ValidationError(tr("unknown time zone {name!r}; use a name such as Europe/Berlin", name=value))
        return value or "UTC"


class ActivityName(ShortText):
    """Something to assign, as `kind/name`."""

    def clean(self, value: str) -> tuple[str, str]:
        """Return the kind and the name. Raises ValidationError."""
        self.validate(value)
        kind, _, name = value.partition("/")
        if kind not in activities() or name not in (choice.name for choice in activities()[kind].choices()):
            raise forms.ValidationError(tr("choose an activity from the list"))
        return kind, name


class Topics(ShortText):
    """The name of a topic, or `all`."""

    def clean(self, value: str) -> tuple[Topic, ...]:
        """Return the topics. Raises ValidationError."""
        if value == "all":
            return topics()
        if (topic := topic_named(value)) is None:
            raise forms.ValidationError(tr("choose a topic from the list"))
        return (topic,)


class Day(ShortText):
    """A date without a time."""

    def clean(self, value: str) -> date:
        """Return the date. Raises ValidationError."""
        with suppress(ValueError):
            if (day := date.fromisoformat(value.strip())).year in dates.YEARS:
                return day
        raise forms.ValidationError(tr("enter a date in the format 2030-01-31"))


class Count(forms.Field):
    """An optional integer that is not negative."""

    def clean(self, value: str) -> int | None:
        """Return the number, or None for an empty field. Raises ValidationError."""
        if not value:
            return None
        if not value.isdecimal() or len(value) > DIGITS_MAX:
            raise forms.ValidationError(tr("minutes, counts, IDs and column numbers must be non-negative integers"))
        return int(value)


class Points(ShortText):
    """An optional number, with a decimal point or a decimal comma."""

    def clean(self, value: str) -> float | None:
        """Return the number with at most two decimals, or None for an empty field. Raises ValidationError."""
        self.validate(value)
        try:
            return round(float(value.replace(",", ".")), 2) + 0.0 if value.strip() else None  # -0.0 + 0.0 is 0.0
        except ValueError:
            raise forms.ValidationError(tr("the points must be a number")) from None


class Button(forms.Field):
    """The value of the button that was clicked."""

    def __init__(self, *values: str) -> None:
        super().__init__()
        self.values = values

    def clean(self, value: str) -> str:
        """Return the value. An unknown one counts as no click, so the page is only displayed again."""
        return value if value in self.values else ""


class OpenClassForm(CommandForm):
    """A new class. The lab catalog checks that the optional first lab exists. `request_key` identifies a double click."""

    name = Label()
    time_zone = TimeZone()
    lab = Text()
    request_key = ShortText()


class ClassSettingsForm(CommandForm):
    """The fields of a class that an instructor can change."""

    name = Label()
    time_zone = TimeZone()
    is_roster_only = forms.BooleanField(required=False)


class NewAssignmentForm(CommandForm):
    """What a new assignment is. `ScheduleForm` has its other fields."""

    activity = ActivityName()
    in_week = forms.BooleanField(required=False)


class WeekForm(CommandForm):
    """What an instructor does with a week. `remove` is the ID of one of its assignments."""

    action = Button("save", "add")
    remove = Count()


class AssignTopicsForm(CommandForm):
    """What to assign, its first day, and whether existing assignments move to the new dates."""

    topic = Topics()
    start = Day()
    move = forms.BooleanField(required=False)


class ScheduleForm(CommandForm):
    """The title, the attempts and the local dates of an assignment. `dates.py` parses the dates."""

    title = Label()
    opens = ShortText()
    due = ShortText()
    closes = ShortText()
    debriefs_open = ShortText()
    attempts = Count()
    answer_attempts = Count()
    refuses_preparation = forms.BooleanField(required=False)


class AssignmentActionForm(CommandForm):
    """What an instructor does with an assignment."""

    action = Button(
        "save",
        "collect",
        "debriefs",
        "login",
        "open-book",
        "count",
        "delete",
        "drop",
        "restore",
        "regrade",
        "time",
        "maximum",
    )


class ExamForm(CommandForm):
    """The time limit of an exam, and its kind of draw. `exam_settings.py` checks that and the tasks."""

    draw = ShortText()
    minutes = Count()


class ExamLoginForm(CommandForm):
    """How students have to log in to an exam."""

    requires_campus_login = forms.BooleanField(required=False)


class OpenBookForm(CommandForm):
    """Whether students can open their other work during an exam."""

    is_open_book = forms.BooleanField(required=False)


class ResultsForm(CommandForm):
    """The assignment to export, by default the current one."""

    assignment = Count()


class GradeChangeForm(CommandForm):
    """A change to a grade, with its note. Each action reads only its own fields."""

    action = Button(
        *("override", "excuse", "include", "attempt", "time", "extend", "review", "regrade", "maximum"),
        *("task", "undo", "drop", "restore", "reopen"),
    )
    note = ShortText()
    points = Points()
    minutes = Count()
    due = ShortText()
    task = Count()
    name = ShortText()
    edition = ShortText()
    scales_manual_grades = forms.BooleanField(required=False)


class RosterColumnsForm(CommandForm):
    """The columns of a roster file, by index. They apply only with an `action`; an upload has none."""

    action = Button("preview", "import", "print")
    student_id = Count()
    name = Count()
    last_name = Count()
    encoding = ShortText()


class RenameForm(CommandForm):
    """A student's name and ID."""

    name = Label()
    student_id = Label()


class ExtensionForm(CommandForm):
    """A student's own due date for an assignment. An empty date removes the extension."""

    assignment = Count()
    due = ShortText()


class JoinForm(CommandForm):
    """A class code, and a name or a student ID. A new student who joins by name enters no word."""

    code = ShortText()
    name = ShortText()
    word = ShortText()


class FaultDuration(Count):
    """One of the durations of an added fault, in seconds."""

    def clean(self, value: str) -> int | None:
        """Return the number, or None for an empty field. Raises ValidationError."""
        seconds = super().clean(value)
        if seconds is not None and seconds not in DURATIONS:
            raise forms.ValidationError(tr("choose a duration from the list"))
        return seconds


class AddedFaultForm(CommandForm):
    """A fault from the list, for all clusters of a live drill or an assignment."""

    fault = ShortText()
    duration = FaultDuration()
    is_hidden = forms.BooleanField(required=False)


class ClassActionForm(AddedFaultForm):
    """The fields of `core.teaching.classes.console.actions.Arguments`."""

    seen = Count()
    latecomers = Count()
    key = ShortText()
    verb = ShortText()
    target = ShortText()
    peer = ShortText()
    step = ShortText()
    shown = Choice(Reveal, marked("`shown` must be `guesses`, `truth` or empty"))
    student = Count()
    assignment = Count()


class StudentActionForm(CommandForm):
    """What an instructor does on a student's page: show or reset the word, rename, or grant an extension."""

    action = Button("show", "reset", "rename", "extend")


class ProjectorConsentForm(CommandForm):
    """How a student's cluster may appear on the projector."""

    answer = Button(*AssignmentWork.Shown.values)


class MyDataForm(CommandForm):
    """Whether a student wants to log out (`leave`), to delete their data (`forget`) or to `withdraw` that request."""

    deed = Button("leave", "forget", "withdraw")
