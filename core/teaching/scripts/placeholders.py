"""Placeholders for names that differ between runs, as in `kill LEADER` or `kubectl delete pod A-POD`."""

from collections.abc import Callable
from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView

Status = dict[str, Any]


class Seen(NamedTuple):
    """The status of a cluster, and the Pod names and Services in `default`."""

    status: Status
    pods: list[str]
    services: list[dict[str, Any]]

    def members(self, **like: str) -> list[str]:
        """Return the names of the etcd members that have these fields."""
        members = self.status["etcd"]["members"]
        return [member["name"] for member in members if all(member[name] == like[name] for name in like)]


NAMES: dict[str, Callable[[Seen], str]] = {
    "LEADER": lambda seen: seen.status["etcd"]["leader"],
    "A-FOLLOWER": lambda seen: seen.members(role="follower")[0],
    "ANOTHER-FOLLOWER": lambda seen: seen.members(role="follower")[-1],
    "A-DEAD-MEMBER": lambda seen: seen.members(state="stopped")[0],
    "A-SLOW-MEMBER": lambda seen: next(row["name"] for row in seen.status["etcd"]["members"] if row["fsync"]),
    "A-FAST-MEMBER": lambda seen: next(row["name"] for row in seen.status["etcd"]["members"] if not row["fsync"]),
    "A-CUT-WIRE": lambda seen: "{target} {peer}".format(**seen.status["faults"][0]),
    "A-POD": lambda seen: seen.pods[0],
    "A-NODE-PORT": lambda seen: next(
        str(port["nodePort"]) for service in seen.services for port in service["spec"]["ports"] if "nodePort" in port
    ),
}


def named(words: list[str], look: Callable[[], Seen]) -> list[str]:
    """Replace the placeholders among `words`. Raises LookupError or StopIteration if nothing matches one."""
    if not NAMES.keys() & set(words):
        return words
    seen = look()
    return " ".join([NAMES[word](seen) if word in NAMES else word for word in words]).split()


def seen_in(view: ClusterView) -> Seen:
    """Return what placeholders are chosen from."""
    pods = [pod["metadata"]["name"] for pod in view.objects.all("pods", "default")]
    return Seen(view.status, pods, view.objects.all("services", "default"))


def with_names(line: str, look: Callable[[], ClusterView]) -> str:
    """Replace the placeholders in a line. Raises ValueError if nothing matches one."""

    def resolve(word: str) -> str:
        try:
            return " ".join(named([word], lambda: seen_in(look())))
        except LookupError, StopIteration, TypeError:
            raise ValueError(f"nothing in the cluster matches {word} now") from None

    return " ".join(map(resolve, line.split(" ")))
