"""Masks commands for a log. That cannot be undone, so a value that may also be a name stays unless it is a password."""

from collections.abc import Collection, Iterable
from functools import lru_cache

from core.lib.confidential.texts import values_in_text
from core.lib.confidential.values import ConfidentialValues, masked_by_all
from core.lib.confidential.words import Value

CACHED_MAX = 1024  # texts


def log_filter(values: Collection[Value]) -> ConfidentialValues:
    """Return the filter for a log, in which any word can be the name of an object."""
    return ConfidentialValues(values, public=(value.text for value in values))


def masked_command(text: str, filters: Iterable[ConfidentialValues] = ()) -> str:
    """Mask what the filters know, and what the command itself gives as a password or writes to a Secret."""
    if own := own_values(text):
        filters = (_own_filter(own), *filters)
    return masked_by_all(filters, text)


def masked_log(texts: list[str]) -> list[str]:
    """Mask the values of each command in all commands of a log."""
    values = {value for text in texts for value in own_values(text)}
    return list(map(log_filter(values).mask, texts)) if values else texts


@lru_cache(CACHED_MAX)
def own_values(text: str) -> frozenset[Value]:
    """Return `values_in_text`, for a short text that is read again and again."""
    return frozenset(values_in_text(text))


@lru_cache(CACHED_MAX)
def _own_filter(values: frozenset[Value]) -> ConfidentialValues:
    """Two logs store each command."""
    return log_filter(values)
