"""The forms that validate the data posted from the pages of a live drill."""

from core.lib.language import marked
from core.models.live_drills import TEAM_SIZE_MAX
from core.teaching.classes.forms import Count, Label, ShortText, TimeZone
from core.web.common.forms import Choice, CommandForm

TEAM_SIZES = tuple(str(size) for size in range(1, TEAM_SIZE_MAX + 1))


class TeamSizeForm(CommandForm):
    """The number of students in a team."""

    team_size = Choice(TEAM_SIZES, marked("the team size must be one of: {names}"))

    def clean_team_size(self) -> int:
        """Convert the choice to a number."""
        return int(self.cleaned_data["team_size"])


class NewLiveDrillForm(TeamSizeForm):
    """`course` is the code of a class. Without it, the other fields describe a new class."""

    exercise = ShortText()
    course = ShortText()
    name = Label()
    time_zone = TimeZone()
    request_key = ShortText()


class LiveActionForm(CommandForm):
    """`live` is the ID of the live drill that the page showed, and `seen` its number of actions."""

    live = Count()
    seen = Count()


class MoveForm(CommandForm):
    """The ID of a student's enrollment, and the number of a team. Without a number, the student gets a new team."""

    student = Count()
    team = Count()
