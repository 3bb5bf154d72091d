"""What a control is given and returns, and the phrases that the messages of all controls share."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of


class Violation(NamedTuple):
    """A control that a Pod violates, and the fields that do so."""

    reason: str
    detail: str
    key: str = "securityContext"  # in the spec of the Pod, or in the containers that `detail` names


class Pod:
    """A Pod or a Pod template, to be checked at the minor version `minor` of the standards."""

    def __init__(self, pod: Obj, minor: float) -> None:
        self.minor = minor
        self.spec: Obj = pod.get("spec") or {}
        self.annotations: dict[str, str] = (pod.get("metadata") or {}).get("annotations") or {}
        self.context = context_of(self.spec)
        self.containers = [*containers_of(self.spec), *(self.spec.get("ephemeralContainers") or ())]
        self.contexts = [self.context, *map(context_of, self.containers)]
        self.is_windows = minor >= 25 and (self.spec.get("os") or {}).get("name") == "windows"
        self.has_user_namespace = minor >= 35 and self.spec.get("hostUsers") is False

    def names(self, test: Callable[[Obj], object]) -> list[str]:
        """Return the names of the containers whose security context passes the test."""
        return [container.get("name", "") for container in self.containers if test(context_of(container))]

    def setters(self, test: Callable[[Obj], object]) -> list[str]:
        """Return `pod` and `container "a"`, as far as their security contexts pass the test."""
        names = self.names(test)
        return (["pod"] if test(self.context) else []) + ([listed("container", names)] if names else [])


def context_of(owner: Obj) -> Obj:
    """Return the security context of a Pod's spec or of a container."""
    return owner.get("securityContext") or {}


def quoted(values: Iterable[str]) -> str:
    """`"a", "b"`, without escapes, as Kubernetes joins them."""
    return ", ".join(f'"{value}"' for value in values)


def listed(noun: str, values: Sequence[str]) -> str:
    """`container "a"` or `containers "a", "b"`."""
    return f"{plural(noun, values)} {quoted(values)}"


def plural(noun: str, values: Sequence[str]) -> str:
    """Return the noun in the number of `values`."""
    return noun if len(values) == 1 else f"{noun}s"


def uses(noun: str, values: Sequence[str]) -> str:
    """`container "a" uses` or `containers "a", "b" use`."""
    return f"{listed(noun, values)} {'uses' if len(values) == 1 else 'use'}"
