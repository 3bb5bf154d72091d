"""Bounds a validation: its work by the request's step limit (`core.lib.apimachinery.steps`), and its errors by their
size."""

from collections.abc import Iterable, Iterator

from core.lib.apimachinery import steps
from core.lib.apimachinery.causes import Cause, forbidden

VALUE_STEPS = 12
"""The cost of checking one value against one schema."""
BYTES_PER_STEP = 16
MESSAGES_MAX = 1024 * 1024
"""Characters in the errors of one validation. An error repeats parts of the schema, which can be large."""
ROOT = "<nil>"
"""How Kubernetes prints the path of an error that belongs to no field."""


def truncated(causes: Iterable[Cause]) -> Iterator[Cause]:
    """Yield causes until they exceed `MESSAGES_MAX`."""
    size = 0
    for cause in causes:
        yield cause
        size += len(cause.field) + len(cause.message)
        if size > MESSAGES_MAX:
            return


def bounded(causes: Iterable[Cause], path: str = ROOT) -> list[Cause]:
    """Run a validation. If it exceeds the step limit, its last error says so."""
    found: list[Cause] = []
    try:
        with steps.counting():
            found.extend(truncated(causes))
    except steps.StepLimitExceeded as error:
        found.append(forbidden(path, str(error)))
    return found
