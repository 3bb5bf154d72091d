"""Validates CreateOptions, UpdateOptions, PatchOptions and DeleteOptions, with kube-apiserver's error messages."""

from collections.abc import Iterator
from typing import Any

import orjson

from core.lib.apimachinery.causes import Cause, invalid
from core.lib.kube.errors import BadRequest
from core.lib.kube.requests import Request

DELETE = "DeleteOptions"
KINDS = {
    "create": "CreateOptions",
    "update": "UpdateOptions",
    "patch": "PatchOptions",
    "delete": DELETE,
    "deletecollection": DELETE,
}
DRY_RUN = 'Unsupported value: {value}: supported values: "All"'
FIELD_VALIDATION = 'Unsupported value: "{value}": supported values: "", "Ignore", "Strict", "Warn"'
MODES = ("", "Ignore", "Strict", "Warn")
MANAGER_MAX = 128  # bytes
MANAGER_TOO_LONG = "Too long: may not be more than 128 bytes"
MANAGER_UNPRINTABLE = "Invalid value: {value}: invalid character U+{code:04X} (at position {position})"
NO_MANAGER = "Required value: is required for apply patch"
FORCED = "Forbidden: may not be specified for non-apply patch"
PROPAGATION = ("Foreground", "Background", "Orphan")
POLICY = 'Unsupported value: "{value}": supported values: "Foreground", "Background", "Orphan", "nil"'
BOTH_SET = 'Invalid value: "{value}": orphanDependents and deletionPropagation cannot be both set'
GRACE_MAX = 2**31 - 1
NO_SECONDS = "gracePeriodSeconds: {value!r} is not a number of seconds"
NO_OBJECT = "preconditions must be an object"


def check(request: Request) -> None:
    """Validate the options of a write, such as `dryRun` and `fieldManager`. Raises Invalid or BadRequest."""
    kind = KINDS.get(request.verb)
    if kind is None or not (request.options or request.is_apply):
        return
    causes = list(_policy_errors(request.options) if kind == DELETE else _manager_errors(request))
    causes += _mode_errors(request.options)
    if causes:
        raise invalid(f"{kind}.meta.k8s.io", "", causes)
    if kind == DELETE:
        _check_deletion(request.options)


def _mode_errors(options: dict[str, Any]) -> Iterator[Cause]:
    given = options.get("dryRun")
    if given:
        values = [str(value) for value in given] if isinstance(given, list | tuple) else [str(given)]
        if values != ["All"] and given is not True:
            shown = "[" + ",".join(f'"{value}"' for value in values) + "]"
            yield Cause("dryRun", "FieldValueNotSupported", DRY_RUN.format(value=shown))
    mode = options.get("fieldValidation") or ""
    if not isinstance(mode, str) or mode not in MODES:
        yield Cause("fieldValidation", "FieldValueNotSupported", FIELD_VALIDATION.format(value=mode))


def _policy_errors(options: dict[str, Any]) -> Iterator[Cause]:
    policy = options.get("propagationPolicy")
    if policy is not None and options.get("orphanDependents") is not None:
        yield Cause("propagationPolicy", "FieldValueInvalid", BOTH_SET.format(value=policy))
    if policy is not None and policy not in PROPAGATION:
        yield Cause("propagationPolicy", "FieldValueNotSupported", POLICY.format(value=policy))


def _check_deletion(options: dict[str, Any]) -> None:
    grace = options.get("gracePeriodSeconds")
    if grace is not None and (type(grace) is not int or abs(grace) > GRACE_MAX):
        raise BadRequest(NO_SECONDS.format(value=grace))
    if not isinstance(options.get("preconditions") or {}, dict):
        raise BadRequest(NO_OBJECT)


def _manager_errors(request: Request) -> Iterator[Cause]:
    manager = str(request.options.get("fieldManager") or "")
    if request.is_apply and not manager:
        yield Cause("fieldManager", "FieldValueRequired", NO_MANAGER)
    if request.verb == "patch" and not request.is_apply and request.options.get("force") is not None:
        yield Cause("force", "FieldValueForbidden", FORCED)
    if len(manager.encode()) > MANAGER_MAX:
        yield Cause("fieldManager", "FieldValueTooLong", MANAGER_TOO_LONG)
    for index, character in enumerate(manager):
        if not character.isprintable():
            shown = orjson.dumps(manager).decode().replace("\\u00", "\\x")
            message = MANAGER_UNPRINTABLE.format(
                value=shown, code=ord(character), position=len(manager[:index].encode())
            )
            yield Cause("fieldManager", "FieldValueInvalid", message)
            break
