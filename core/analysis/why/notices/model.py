"""A notice, and its kinds."""

from enum import StrEnum
from typing import NamedTuple

from core.analysis.why.answer import Clause


class NoticeKind(StrEnum):
    """What has no effect. Each kind has one row in `table.py`."""

    PASSED_OVER_VOLUME = "passed-over-volume"
    UNMOUNTED_VOLUME = "unmounted-volume"
    UNRESOLVED_PROBE = "unresolved-probe"
    UNSTARTED_PROBE = "unstarted-probe"
    UNMOUNTED_CLAIM_TEMPLATE = "unmounted-claim-template"
    REPLACED_CLAIM = "replaced-claim"
    DATA_BESIDE_VOLUME = "data-beside-volume"
    UNREAD_CONFIGURATION = "unread-configuration"
    UNSERVED_FILES = "unserved-files"
    SPLIT_RULE = "split-rule"
    SHADOWED_RULE = "shadowed-rule"
    UNUSED_TLS_HOST = "unused-tls-host"
    DETACHED_ROUTE = "detached-route"
    UNUSED_PULL_SECRET = "unused-pull-secret"
    MISSED_ACCOUNT = "missed-account"
    MISSED_ROLE = "missed-role"
    UNKNOWN_RESOURCE = "unknown-resource"
    CLUSTER_RESOURCE = "cluster-resource"
    UNUSED_POLICY = "unused-policy"
    LEFT_OUT_RULES = "left-out-rules"
    SPLIT_SELECTORS = "split-selectors"
    SERVICE_PORT = "service-port"
    MISSED_TAINT = "missed-taint"
    UNREAD_VARIABLE = "unread-variable"
    LATE_VARIABLE = "late-variable"
    OVERRIDDEN_VARIABLE = "overridden-variable"
    UNEXPANDED_VARIABLE = "unexpanded-variable"


class Notice(NamedTuple):
    """Something that a user wrote has no effect. It is neither a problem nor an incident.

    kind     a member of `NoticeKind`
    subject  the panel address of the object that it is on; the workload, not its Pod
    clause   the candidate and the field that excluded it, with a mismatch and, if there is one, a correction
    related  other panels that show it too, such as that of the volume that was passed over
    """

    kind: str
    subject: str
    clause: Clause
    related: tuple[str, ...] = ()
