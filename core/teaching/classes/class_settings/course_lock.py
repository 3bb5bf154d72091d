"""Serializes the changes of one class."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from core.models import Course
from core.models.turns import turn


@contextmanager
def locked(course: Course) -> Iterator[Course]:
    """Yield the class as it is now, in a transaction that excludes other changes. Raises Course.DoesNotExist."""
    with turn(), transaction.atomic():
        yield Course.objects.select_for_update().get(pk=course.pk)
