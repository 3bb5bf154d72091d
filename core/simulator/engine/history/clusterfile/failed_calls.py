"""Checks the parts of a failed call that explanations read as paths, numbers or Pods."""

import re
from typing import Any

from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.kube.stops import OF_COMMANDS
from core.simulator.engine.history.clusterfile.type_checks import fits

PATH, SECONDS = "/.*", r"-?[0-9]{1,20}(\.[0-9]{1,20})?(e[+-][0-9]{1,2})?"
PATTERNS: dict[str, tuple[str, str]] = {
    # of `about` and `detail`
    **dict.fromkeys((ReasonKind.NO_FILE, ReasonKind.NO_INDEX, ReasonKind.REDIRECT_LOOP), (PATH, PATH)),
    ReasonKind.UNREADABLE: (PATH, "[0-9]+:[0-9]+"),
    ReasonKind.DELAYED: (SECONDS, ".*"),
    ReasonKind.BUILT_IN: (f"({SECONDS})?", ".*"),
}


def is_valid_call(call: FailedCall) -> bool:
    """Return whether a call whose fields have the right types can be explained."""
    has_pod = bool(call.client) or call.stop not in OF_COMMANDS
    return has_pod and (call.server_reason is None or is_valid_reason(list(call.server_reason)))


def is_valid_reason(fields: Any) -> bool:
    """Return whether a value is None, or has the fields of a `ServerReason`."""
    if fields is None:
        return True
    if not (fits(fields, list[str]) and len(fields) == len(ServerReason._fields)):
        return False
    reason = ServerReason(*fields)
    about, detail = PATTERNS.get(reason.kind, (".*", ".*"))
    return bool(re.fullmatch(about, reason.about, re.DOTALL) and re.fullmatch(detail, reason.detail, re.DOTALL))
