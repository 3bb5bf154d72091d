"""Tells the operator how to log in to an instance that is not shared, as after a restore into a new folder."""

from django.contrib.auth.models import User
from django.db import DatabaseError, connection

from core.lib.instance import paths

NAMES_MAX = 5


def login_names() -> list[str]:
    """Return the oldest logins, instructors first. Closes the connection, because the caller may fork."""
    try:
        return list(User.objects.order_by("-is_staff", "pk").values_list("username", flat=True)[:NAMES_MAX])
    except DatabaseError:  # the database does not exist yet
        return []
    finally:
        connection.close()


def login_notice() -> str:
    """Return how to log in, or an empty string if the instance has no logins."""
    if not (names := login_names()):
        return ""
    return (
        f"this instance has logins ({', '.join(names)}), so visitors must log in;"
        f" to reset a password or add an instructor, run `{paths.COMMAND} instructor NAME`"
    )
