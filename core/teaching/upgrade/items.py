"""Converts the items of an upgrade step, so that one unreadable item does not stop the others."""

from collections.abc import Callable, Iterable

from django.db.models import Model

from core.lib.instance.progress import Progress
from core.models.unreadable import skipping_unreadable


def convert_each[Item](items: Iterable[Item], convert: Callable[[Item], object], progress: Progress) -> None:
    """Log each item that fails, and count every item as progress."""
    for item in items:
        with skipping_unreadable(f"the {type(item).__name__} {item.pk}" if isinstance(item, Model) else str(item)):
            convert(item)
        progress.advance(1)
