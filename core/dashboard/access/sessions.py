"""Django's database sessions, read with a prepared query. Nothing is cached, so a logout takes effect in every process."""

from datetime import datetime
from typing import Any

from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.db.models import QuerySet
from django.utils import timezone

from core.models.prepared import prepared


class SessionStore(db.SessionStore):
    """The class name is part of the salt that signs the stored data, so it must stay that of Django's class."""

    def load(self) -> dict[str, Any]:
        """Return the session's data. Django handles a session that is missing or has expired."""
        for data, expiry in _stored(self.session_key or ""):
            if expiry > timezone.now():
                return self.decode(data)
        return super().load()


@prepared
def _stored(key: str) -> QuerySet[Session, tuple[str, datetime]]:
    return Session.objects.filter(session_key=key).values_list("session_data", "expire_date")
