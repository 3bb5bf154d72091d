"""The last stored write of each controller. A snapshot carries it, because a first visit finds no recorded reconciles."""

from collections.abc import Mapping
from typing import Any

from core.analysis.readmodel.last_writes import StoredWrite
from core.journal.actors import OWN_CLIENTS
from core.simulator.engine.components import CONTROL_LOOPS

MANAGERS = ("controller-manager", "cloud-controller-manager")
LEADER_ELECTION = "leader-election"
USERS = {loop.name: loop.user.name for manager in MANAGERS for loop in CONTROL_LOOPS[manager]}
"""The API user of each controller."""


def controllers_with_same_user(name: str) -> list[str]:
    """Return the other controllers that write as this one's user. A revision does not tell them apart."""
    return [other for other, user in USERS.items() if user == USERS[name] and other != name]


def shared_account(name: str) -> str:
    """Return the name of a controller's ServiceAccount if others use it too, or else an empty string."""
    return USERS[name].removeprefix(OWN_CLIENTS) if controllers_with_same_user(name) else ""


def controller_writes(writes: Mapping[str, StoredWrite]) -> dict[str, dict[str, Any]]:
    """Return the snapshot's `last_writes`, by the name of the controller. Leader election only renews its Lease."""
    return {
        name: {"text": write.text, "at": write.time, "account": shared_account(name)}
        for name, user in USERS.items()
        if name != LEADER_ELECTION and (write := writes.get(user))
    }
