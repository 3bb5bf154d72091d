"""The warning for an instance that has logins but does not ask for them, as after a restore into a new folder."""

from django.conf import settings
from django.contrib.auth.models import User
from django.db import DatabaseError, connection

from core.lib.instance import paths


def unused_logins_warning() -> str:
    """Return the warning, or an empty string. Closes the connection, because the caller may fork."""
    try:
        if settings.IS_SHARED or not User.objects.filter(is_staff=True, is_active=True).exists():
            return ""
    except DatabaseError:  # the database does not exist yet
        return ""
    finally:
        connection.close()
    return (
        "warning: this instance has instructor logins but is not shared, so anyone on this machine can open grades and"
        " access words without logging in. Other computers cannot connect. To share it on your network, run"
        f" `{paths.COMMAND} up --host 0.0.0.0`. Behind a proxy, run `{paths.COMMAND} up --public-url URL`;"
        " a backup does not contain that URL."
    )
