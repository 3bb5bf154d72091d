"""Names the control loops whose job a user can do by hand."""

from enum import StrEnum

BY_HAND_AGENT = "by-hand"
"""The user agent of a role's requests. The diagram starts them at the role's card."""


class ManualRole(StrEnum):
    """A control loop that a user can take over. The value is the loop's name in the journal and in a gap."""

    REPLICA_SET = "replicaset"
    SCHEDULER = "scheduler"
    ENDPOINT_SLICE = "endpoint-slice"
    NODE_LIFECYCLE = "node"

    @property
    def target(self) -> str:
        """The target of the verbs `take-over` and `hand-back`."""
        return self.value if self is ManualRole.SCHEDULER else f"controller/{self.value}"


def role_at(target: str) -> ManualRole | None:
    """Return the role that has this fault target, if there is one."""
    return next((role for role in ManualRole if role.target == target), None)
