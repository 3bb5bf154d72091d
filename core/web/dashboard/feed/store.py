"""The etcd group as the picture needs it: of its status much is for panels only, and would travel with every write."""

from typing import Any

from core.lib.language import translate_noted

MEMBER = ("name", "state", "role", "blank", "term", "commit", "last_index", "snapshot_index", "timer", "tally")
LOG_SHOWN = 32  # entries: more than the widest room has places for


def drawn(etcd: dict[str, Any]) -> dict[str, Any]:
    """The verdict as it is; of each member its role, its time-out, and the end of its log."""
    newest = max((member["last_index"] for member in etcd["members"]), default=0)
    return etcd | {
        "say": translate_noted(etcd["say"]),
        "members": [_member(member, newest - LOG_SHOWN) for member in etcd["members"]],
    }


def _member(member: dict[str, Any], before: int) -> dict[str, Any]:
    """`runs`: its log as [term, first index, last index], from the entry after `before` on."""
    runs = [(term, max(first, before + 1), last) for term, first, last in member["runs"] if last > before]
    hidden = {"fog": translate_noted(member["fog"])} if "fog" in member else {}
    machine = {"machine": member["machine"]} if "machine" in member else {}
    return {name: member[name] for name in MEMBER} | {"runs": runs} | hidden | machine
