"""A notice, and its kinds."""

from enum import StrEnum
from typing import NamedTuple

from core.analysis.why.answer import Clause


class NoticeKind(StrEnum):
    """What has no effect. Each kind has one row in `table.py`."""

    PASSED_OVER_VOLUME = "passed-over-volume"
    UNMOUNTED_VOLUME = "unmounted-volume"
    UNRESOLVED_PROBE = "unresolved-probe"
    UNMOUNTED_CLAIM_TEMPLATE = "unmounted-claim-template"
    REPLACED_CLAIM = "replaced-claim"
    DATA_BESIDE_VOLUME = "data-beside-volume"
    UNREAD_CONFIGURATION = "unread-configuration"
    UNSERVED_FILES = "unserved-files"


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
