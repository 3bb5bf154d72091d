"""What one asks an API server, and who asks: the same value whether it came over HTTPS or from a component
in-process."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from math import inf
from typing import Any

from core.lib.kube.dry_runs import DryRunSeries
from core.lib.kube.resources import COMPONENT_STATUSES
from core.lib.language import noted

RUN_COMMAND = "kubectl run"
OK, CREATED, ACCEPTED = 200, 201, 202
READING = ("get", "list")


class Credential(StrEnum):
    """By what it is known who asks."""

    IN_PROCESS = noted("in process")
    TOKEN = noted("bearer token")
    CERTIFICATE = noted("client certificate")
    NONE = noted("anonymous")


@dataclass(frozen=True, slots=True)
class User:
    """Who asks, as an authenticator says it (`user.Info`). `is_instructor` marks an instructor in a student's cluster."""

    name: str
    groups: tuple[str, ...] = ()
    uid: str = ""
    extra: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    is_instructor: bool = False
    impersonator: User | None = field(default=None, compare=False, repr=False)

    @property
    def info(self) -> dict[str, Any]:
        """The form in which objects name a user; what there is not is left out."""
        groups, extra = list(self.groups), {name: list(values) for name, values in self.extra.items()}
        parts = {"username": self.name, "uid": self.uid, "groups": groups, "extra": extra}
        return {name: part for name, part in parts.items() if part or name == "username"}


MASTERS, AUTHENTICATED, UNAUTHENTICATED = "system:masters", "system:authenticated", "system:unauthenticated"
NODES, SERVICE_ACCOUNTS = "system:nodes", "system:serviceaccounts"
NODE, SERVICE_ACCOUNT = "system:node:", "system:serviceaccount:"  # what the names of such users begin with

ANONYMOUS = User("system:anonymous", (UNAUTHENTICATED,))
ADMIN = User("kubernetes-admin", (MASTERS, AUTHENTICATED))
APISERVER = User("system:apiserver", (MASTERS, AUTHENTICATED))
"""As whom the API server does what nobody asked for: first objects, upkeep, its own probes."""

BY_CLIENT, BY_INSTRUCTOR = -1, -2
"""Causes that say who sent a request where the user name cannot: a person under a component's name, and an instructor in
a student's cluster. A client can choose its user name, but not its cause.
"""


def client_cause(user: User) -> int:
    """Return the cause of a request that a person sends as `user`."""
    if user.is_instructor:
        return BY_INSTRUCTOR
    return BY_CLIENT if user.name.startswith("system:") else 0


def component(name: str) -> User:
    """The identity of a component of the control plane or of a kube-proxy: `system:kube-scheduler`."""
    return User(f"system:{name}", (AUTHENTICATED,))


def node_user(node: str) -> User:
    """The identity of the kubelet of a node."""
    return User(NODE + node, (NODES, AUTHENTICATED))


def node_name_of(user: User) -> str | None:
    """The node whose kubelet the user is; None for any other user."""
    return user.name.removeprefix(NODE) if user.name.startswith(NODE) and NODES in user.groups else None


def service_account(namespace: str, name: str) -> User:
    """The identity of a service account, with the groups every service account has."""
    groups = (SERVICE_ACCOUNTS, f"{SERVICE_ACCOUNTS}:{namespace}", AUTHENTICATED)
    return User(f"{SERVICE_ACCOUNT}{namespace}:{name}", groups)


DRY_RUN = {"dryRun": ["All"]}
"""The option of a request that asks only what would happen."""


class PatchType(StrEnum):
    """The media types that tell the four kinds of patch apart."""

    JSON = "application/json-patch+json"
    MERGE = "application/merge-patch+json"
    STRATEGIC = "application/strategic-merge-patch+json"
    APPLY = "application/apply-patch+yaml"


@dataclass(slots=True)
class Waiting:
    """That a request is asked again for a while before it is answered; filled by the API server that is asked.

    seconds      wall seconds after which it is answered whatever comes; 0: for as long as whoever asks likes
    began        virtual time of its first try
    entry        number of the journal entry that told that it waits; 0 when nobody watched
    last_event   how its last try was answered
    """

    seconds: float = 0.0
    began: float | None = None
    entry: int = 0
    last_event: Any = None


@dataclass(slots=True)
class Request:
    """One request for one resource. `resource` is named as kubectl does: `pods`, `deployments.apps`.

    verb        get, list, create, update, patch, delete, deletecollection (watch is a stream, not a Request)
    version     of a custom resource; empty for its default version (`Registry.find`)
    body        the object, or the patch (a dict, or a list for JSON patch); None when there is none
    options     query options under their wire names: dryRun, fieldManager, fieldValidation, force, propagationPolicy,
                gracePeriodSeconds, preconditions, labelSelector, fieldSelector, limit, continue, resourceVersion,
                resourceVersionMatch. Values as in the wire format, already parsed (int, bool, dict).
    cause       the revision that was being handled when this was sent; `client_cause` if a person sent it
    waiting     how long it may wait for an answer, when it may
    can_wait    its sender follows up on a write that takes time to commit; other writes skip etcd's delays
    timeout     virtual seconds that its sender waits for webhooks, or for a commit
    duplicates  what was wrong with the body's text though it could be read: `duplicate field "spec.replicas"`
    field_order with duplicates, the paths of the body's fields in the order of its text
    command     the header Kubectl-Command, such as `kubectl run`
    series      the dry runs whose writes it finds, and to which it adds its own

    `is_component` says that the simulator itself sends it. Such a request gets no warnings or managed fields, and can take
    a shorter path. Every entry point for clients sets it to False.

    Set when a client's request is converted to cluster time (`core.kubernetes.apiserver.clientclock`):
    clock_offset   seconds that the client's clock is ahead of the cluster's
    client_times   path → the converted and the original value of each timestamp that the client wrote

    What the server says besides its answer is set while it decides, anew each time it does:
    code        HTTP status of a success: 201 when something is there now that was not
    warnings    as in Warning headers

    `work` holds the results of work done outside the transaction (`core.kubernetes.apiserver.processing.deferred`).
    `received` is the virtual time of its first transaction, until it is answered.
    With `connect_options`, the API server only admits an exec, attach, port-forward or proxy request. The sender connects.
    """

    verb: str
    resource: str
    namespace: str = ""
    name: str = ""
    subresource: str = ""
    body: Any = None
    patch_type: PatchType | None = None
    options: dict[str, Any] = field(default_factory=dict)
    user: User = ANONYMOUS
    credential: Credential = Credential.IN_PROCESS
    cause: int = 0
    user_agent: str = ""
    waiting: Waiting | None = None
    duplicates: tuple[str, ...] = ()
    code: int = OK
    warnings: list[str] = field(default_factory=list)
    clock_offset: int = 0
    client_times: Mapping[str, tuple[str, str]] | None = None
    field_order: tuple[str, ...] = ()
    can_wait: bool = False
    version: str = ""
    work: Any = None
    received: float | None = field(default=None, compare=False, repr=False)
    connect_options: dict[str, Any] | None = None
    query: bytes = field(default=b"", compare=False, repr=False)  # as sent over HTTP, for the audit log
    audit_id: str = field(default="", compare=False, repr=False)
    timeout: float = inf
    is_component: bool = True
    command: str = ""
    series: DryRunSeries | None = field(default=None, compare=False, repr=False)

    def __post_init__(self) -> None:
        if self.user_agent:  # no component has one
            self.is_component = False

    @property
    def is_read(self) -> bool:
        """Whether it cannot change anything."""
        return self.verb in READING

    @property
    def wants_newest(self) -> bool:
        """Whether it is a read that a majority of etcd's members has to confirm; any state will do for resourceVersion=0."""
        return self.is_read and str(self.options.get("resourceVersion")) != "0" and self.resource != COMPONENT_STATUSES

    @property
    def is_dry_run(self) -> bool:
        """Whether it asks only what would happen: it is decided like any other, and nothing of it is stored."""
        return bool(self.options.get("dryRun"))

    def set_dry_run(self) -> None:
        """Make it a dry run, whatever its client has asked for."""
        self.options = {**self.options, "dryRun": ["All"]}

    @property
    def is_apply(self) -> bool:
        """Whether it is a server-side apply."""
        return self.verb == "patch" and self.patch_type is PatchType.APPLY
