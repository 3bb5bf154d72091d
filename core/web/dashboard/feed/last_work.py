"""The last stored write of each controller and of the API server.

A snapshot carries them, because a first visit finds no recorded reconciles or requests.
"""

from collections.abc import Mapping
from typing import Any

from core.analysis.readmodel.last_writes import IMPERSONATED, StoredWrite
from core.journal.actors import OWN_CLIENTS
from core.lib.language import tr
from core.simulator.engine.components import CONTROL_LOOPS

MANAGERS = ("controller-manager", "cloud-controller-manager")
LEADER_ELECTION = "leader-election"
USERS = {loop.name: loop.user.name for manager in MANAGERS for loop in CONTROL_LOOPS[manager]}
"""The API user of each controller."""


def controllers_with_same_user(name: str) -> list[str]:
    """Return the other controllers that write as this one's user. A revision does not tell them apart."""
    if name == LEADER_ELECTION:  # its Lease and its Event count as no other controller's write
        return []
    return [other for other, user in USERS.items() if user == USERS[name] and other not in (name, LEADER_ELECTION)]


def shared_account(name: str) -> str:
    """Return the name of a controller's ServiceAccount if others use it too, or else an empty string."""
    return USERS[name].removeprefix(OWN_CLIENTS) if controllers_with_same_user(name) else ""


def write_of_controller(writes: Mapping[str, StoredWrite], name: str) -> StoredWrite | None:
    """Return the last write of a controller's API user, unless it is the Event that announces a new leader."""
    write = writes.get(USERS[name])
    is_election = write is not None and write.resource == "events" and USERS[name] == USERS[LEADER_ELECTION]
    return None if is_election else write


def author_of(write: StoredWrite) -> str:
    """Return the API user that made a write, or the name of a controller's ServiceAccount."""
    return write.actor.removeprefix(OWN_CLIENTS) or tr("an unknown client")


def newest_write(writes: Mapping[str, StoredWrite]) -> tuple[StoredWrite, str] | None:
    """Return the last write of any user, and its description with that user. An Event does not count."""
    users = [user for user, write in writes.items() if write.resource != "events"]
    if not users:
        return None
    user = max(users, key=lambda user: writes[user].revision)
    write = writes[user]
    author = tr("a client as {user}", user=write.actor) if user == IMPERSONATED else author_of(write)
    return write, f"{author}: {write.text}"


def snapshot_writes(writes: Mapping[str, StoredWrite]) -> dict[str, dict[str, Any]]:
    """Return the snapshot's `last_writes`: by the name of a controller, and the newest of all as `apiserver`."""
    found = {
        name: _entry(write, write.text, shared_account(name))
        for name in USERS
        if name != LEADER_ELECTION and (write := write_of_controller(writes, name))  # it only renews its Lease
    }
    if newest := newest_write(writes):
        found["apiserver"] = _entry(*newest)
    return found


def _entry(write: StoredWrite, text: str, account: str = "") -> dict[str, Any]:
    return {"text": text, "subject": write.subject, "at": write.time, "revision": write.revision, "account": account}
