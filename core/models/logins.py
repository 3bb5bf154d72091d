"""Whether the instance has logins. One that has requires one, whichever address it listens on."""

from django.conf import settings
from django.contrib.auth.models import User
from django.db.models import QuerySet

from core.models.prepared import prepared


def requires_login() -> bool:
    """Return whether anonymous visitors are locked out. The database decides, so this follows a restore or a new login."""
    return settings.IS_SHARED or bool(_any_login())


@prepared
def _any_login() -> QuerySet[User, tuple[int]]:
    return User.objects.values_list("pk")[:1]
