"""Checks how the options of a list or a watch are combined.

Reference: apimachinery `pkg/apis/meta/internalversion/validation`.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from core.lib.apimachinery.causes import Cause, forbidden, invalid, not_supported

MATCH = "resourceVersionMatch"
MATCH_WITHOUT_REVISION = "resourceVersionMatch is forbidden unless resourceVersion is provided"
MATCH_WITH_CONTINUE = "resourceVersionMatch is forbidden when continue is provided"
EXACT_ZERO = 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'
INITIAL_IN_LIST = "sendInitialEvents is forbidden for list"
NEEDS_MATCH = "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"
NEEDS_INITIAL = "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"


def check(options: Mapping[str, Any], *, is_watch: bool) -> None:
    """Raise Invalid with every option that is wrong."""
    if causes := list(_of_watch(options) if is_watch else _of_list(options)):
        raise invalid("ListOptions.meta.k8s.io", "", causes)


def _of_list(options: Mapping[str, Any]) -> Iterator[Cause]:
    if match := options.get(MATCH):
        version = options.get("resourceVersion")
        if version in (None, ""):
            yield forbidden(MATCH, MATCH_WITHOUT_REVISION)
        if options.get("continue"):
            yield forbidden(MATCH, MATCH_WITH_CONTINUE)
        if match not in ("Exact", "NotOlderThan"):
            yield not_supported(MATCH, str(match), ("Exact", "NotOlderThan", ""))
        if match == "Exact" and str(version) == "0":
            yield forbidden(MATCH, EXACT_ZERO)
    if options.get("sendInitialEvents") is not None:
        yield forbidden("sendInitialEvents", INITIAL_IN_LIST)


def _of_watch(options: Mapping[str, Any]) -> Iterator[Cause]:
    match, has_initial = options.get(MATCH), options.get("sendInitialEvents") is not None
    if has_initial and match != "NotOlderThan":
        yield forbidden(MATCH, NEEDS_MATCH)
    if match:
        if not has_initial:
            yield forbidden(MATCH, NEEDS_INITIAL)
        if match != "NotOlderThan":
            yield not_supported(MATCH, str(match), ("NotOlderThan",))
        if options.get("continue"):
            yield forbidden(MATCH, MATCH_WITH_CONTINUE)
