"""Defines the work of a role, the actions that do it, and what the user learns about an action before sending it."""

from dataclasses import dataclass
from enum import StrEnum

from core.analysis.gaps import Gap
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.requests import Request
from core.lib.kube.unreadable import ControlFlow


class BadAction(ControlFlow, ValueError):
    """An action is malformed, or no request can do it. The translated message is shown to the user."""


class Verb(StrEnum):
    """What an action does. Each comment names its subject and its argument; objects are `NAMESPACE/NAME`."""

    BIND = "bind"  # POD NODE
    CREATE_POD = "create-pod"  # REPLICASET
    DELETE_POD = "delete-pod"  # POD
    ADOPT_POD = "adopt-pod"  # REPLICASET POD
    RELEASE_POD = "release-pod"  # REPLICASET POD
    UPDATE_STATUS = "update-status"  # REPLICASET
    ADD_ENDPOINT = "add-endpoint"  # SERVICE POD; lists the Pod as ready
    MARK_ENDPOINT_NOT_READY = "mark-endpoint-not-ready"  # SERVICE POD
    REMOVE_ENDPOINT = "remove-endpoint"  # SERVICE POD, or the address of an endpoint without a Pod
    UPDATE_SLICES = "update-slices"  # SERVICE; copies its ports and labels, and changes no endpoint
    MARK_NODE_UNKNOWN = "mark-node-unknown"  # NODE
    MARK_PODS_NOT_READY = "mark-pods-not-ready"  # NODE
    TAINT_NODE = "taint-node"  # NODE KEY:EFFECT
    UNTAINT_NODE = "untaint-node"  # NODE KEY:EFFECT


@dataclass(frozen=True, slots=True)
class Action:
    """One decision. Its text, such as `bind default/web-x2k9d worker-2`, is the same in forms and in scripts."""

    verb: Verb
    subject: str
    argument: str = ""

    def __str__(self) -> str:
        return f"{self.verb} {self.subject} {self.argument}".rstrip()


@dataclass(frozen=True, slots=True)
class Choice:
    """An action that the card offers.

    label    the button's text
    target   the subject in the diagram that you can select or drop the item on instead, such as `node/worker-2`
    """

    action: Action
    label: str
    target: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class WorkItem:
    """One thing to decide.

    subject   its address in the diagram, such as `pod/default/web-x2k9d`
    detail    one short line, such as "1 CPU; its volume is in zone b"
    since     the cluster time from which it has waited, if that is known
    due       the cluster time at which the real loop would act, such as the end of a node's grace period
    """

    subject: str
    title: str
    detail: str
    choices: tuple[Choice, ...]
    gap: Gap | None = None
    since: float | None = None
    due: float | None = None


@dataclass(frozen=True, slots=True)
class Work:
    """A role's work. `items` are its open gaps, and `others` are objects that need nothing but that you can change."""

    role: ManualRole
    items: tuple[WorkItem, ...]
    others: tuple[WorkItem, ...] = ()


class Outlook(StrEnum):
    """What follows if you send an action."""

    FINE = "fine"
    HARMFUL = "harmful"  # the API server accepts it
    REFUSED = "refused"


@dataclass(frozen=True, slots=True)
class Gauge:
    """A node's `cpu` in millicores, or its `memory` in bytes, if you bind a Pod that requests `added`."""

    resource: str
    requested: int
    added: int
    allocatable: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    """An action before it is sent.

    lines         each request in short, such as `POST /api/v1/namespaces/default/pods/web-x2k9d/binding`
    change        the field that matters, such as `target: worker-2`
    consequence   one or two sentences
    gauges        for a Binding, the node's CPU and memory
    shortage      for a Binding that does not fit, a phrase such as "0.5 CPUs too few"
    """

    action: Action
    requests: tuple[Request, ...]
    lines: tuple[str, ...]
    change: str
    outlook: Outlook
    consequence: str
    gauges: tuple[Gauge, ...] = ()
    shortage: str = ""


@dataclass(frozen=True, slots=True)
class Suggestion:
    """A write of the real reconciler. `action` is None if the card has no action for it."""

    text: str
    action: Action | None = None
    reason: str = ""


@dataclass(frozen=True, slots=True)
class Advice:
    """What the real reconciler would do now. `note` explains why it would wait, or do nothing."""

    role: ManualRole
    suggestions: tuple[Suggestion, ...]
    note: str = ""
