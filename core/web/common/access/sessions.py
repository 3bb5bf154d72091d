"""Django's database sessions, with a prepared query. Each request reads its row, so a logout takes effect at once."""

from datetime import datetime
from typing import Any

import orjson
from django.contrib.sessions.backends import db
from django.contrib.sessions.models import Session
from django.db.models import QuerySet
from django.utils import timezone

from core.lib.kube.remembering import remembered
from core.models.prepared import prepared
from core.models.turns import turn

SESSIONS_MAX, DATA_MAX = 1024, 1024  # whose signature is remembered, and the characters of each


class SessionStore(db.SessionStore):
    """The class name is part of the salt that signs the stored data, so it must stay that of Django's class."""

    def load(self) -> dict[str, Any]:
        """Return the session's data. Django handles a session that is missing or has expired."""
        for data, expiry in _stored(self.session_key or ""):
            if expiry > timezone.now():
                return dict(orjson.loads(_verified(data)))
        return super().load()

    def save(self, must_create: bool = False) -> None:
        """Queue for the write lock. Outside the queue, SQLite polls with growing sleeps while the workers write."""
        with turn():
            super().save(must_create)


@remembered(SESSIONS_MAX, DATA_MAX)
def _verified(data: str) -> bytes:
    """Check the signature, and return JSON, so that each request gets objects of its own."""
    return orjson.dumps(SessionStore().decode(data))


@prepared
def _stored(key: str) -> QuerySet[Session, tuple[str, datetime]]:
    return Session.objects.filter(session_key=key).values_list("session_data", "expire_date")
