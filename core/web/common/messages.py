"""The storage of Django's one-time messages."""

from django.contrib.messages.storage.base import Message
from django.contrib.messages.storage.fallback import FallbackStorage


class DistinctStorage(FallbackStorage):
    """Keeps equal messages once, because a double click submits a form twice before the next page loads."""

    def add(self, level: int, message: str, extra_tags: str | None = "") -> None:
        """Queue a message, unless an equal one has not been shown yet."""
        if self.used or Message(level, message) not in self:
            super().add(level, message, extra_tags)
