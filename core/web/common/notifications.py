"""The notification that a page shows, and announces to screen readers, after a command (`static/js/commands.js`)."""

from django.http import HttpResponse
from django_htmx.http import trigger_client_event

from core.lib.language import translate_noted

NOTIFICATION_EVENT = "said"  # the name of the htmx event; its detail is {message, tone}


def with_notification(response: HttpResponse, message: str, tone: str = "ok") -> HttpResponse:
    """Add the event that makes the page show `message`. `tone` is `ok`, `wait` or `bad`."""
    return trigger_client_event(response, NOTIFICATION_EVENT, {"message": translate_noted(message), "tone": tone})
