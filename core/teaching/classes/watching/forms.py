"""What a student's page sends about projecting the terminal."""

from core.models import Projection
from core.teaching.classes.forms import Button, Count
from core.teaching.classes.watching.projection import LEVELS
from core.web.common.forms import CommandForm


class ConsentForm(CommandForm):
    """A student's answer to a request, or the view of the diagram that the student has selected."""

    projection = Count()
    answer = Button(Projection.Consent.UNNAMED, Projection.Consent.NAMED, Projection.Consent.REFUSED)
    level = Button(*LEVELS, "closed")
