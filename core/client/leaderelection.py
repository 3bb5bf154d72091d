"""Leader election: the Lease by which the one working instance of a component is known (`kubectl get leases -n
kube-system`).

The holder renews it every ten seconds; whoever waits may take it when fifteen have passed without. A start of the
process is an identity of its own, so a restart shows as another holder and one transition more. Behaves like client-go
`tools/leaderelection`.

Simplified: an instance that is started again takes the Lease at once if its own predecessor had it, as if that had given it
up at its end; and while a process has no rival, its loops do not wait for the Lease. Renewals fall on full tens of seconds
of virtual time, where the real ones come every two, so that those of all components and nodes are few transactions: an idle
cluster idles.
"""

import uuid
from collections.abc import Callable
from typing import ClassVar

from core.client.reconciler import Context, Reconciler, Result, again
from core.kube.errors import ApiError, NotFound
from core.kube.holders import host_of
from core.kube.objects import Obj
from core.kube.resources import LEASES
from core.kube.times import is_timestamp, micro_timestamp, parse_timestamp

NAMESPACE = "kube-system"
LEASE_SECONDS = 15  # --leader-elect-lease-duration
RENEW_EVERY = 10.0  # seconds; --leader-elect-renew-deadline of the real one, which tries every 2
RETRY = 2.0  # seconds; --leader-elect-retry-period
BECAME = ("LeaderElection", "{identity} became leader")


class LeaderElection(Reconciler):
    """Keeps the Lease `lease_name`, or waits for it. Memory that may be lost: the Lease as last answered."""

    lease_name: ClassVar[str]

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.host = host_of(context.id.component)
        self.identity = f"{self.host}_{uuid.UUID(int=self.random.getrandbits(128), version=4)}"
        self.lease: Obj | None = None
        self.leads: bool | None = None
        self.on_turn: Callable[[bool], None] = lambda leads: None
        """Told whether this process leads, when that changes: whoever drives it lets its other loops work only then."""

    @property
    def component(self) -> str:
        """Events about the Lease are signed by the process."""
        return self.lease_name

    def start(self) -> None:
        """Nothing is watched: the Lease is looked at when it is time to renew it."""
        self.enqueue(self.lease_name)

    async def reconcile(self, key: str) -> Result | None:
        """Renew or take the Lease; back at the next full ten seconds, or when another's is over."""
        try:
            left = await self._hold()
        except ApiError as error:
            self.lease = None  # somebody changed or deleted it, or nobody answers: the next attempt reads it again
            return again(RETRY, error.message)
        leads = left == 0
        if leads != self.leads:
            self.leads = leads
            self.on_turn(leads)
        return again(left or RENEW_EVERY - self.now % RENEW_EVERY)

    async def _hold(self) -> float:
        """Renew or take it; the seconds for which it is another's, 0 if it is ours."""
        now = micro_timestamp(self.now)
        if self.lease is None:
            try:
                self.lease = await self.client.get(LEASES, NAMESPACE, self.lease_name)
            except NotFound:
                await self._create(now)
                return 0.0
        spec = self.lease["spec"]
        renewed = spec.get("renewTime") or ""
        is_ours = spec.get("holderIdentity") == self.identity
        if not is_ours:
            left = parse_timestamp(renewed) + LEASE_SECONDS - self.now if is_timestamp(renewed) else 0.0
            if left > 0 and not str(spec.get("holderIdentity")).startswith(f"{self.host}_"):
                self.lease = None
                return left
            transitions = spec.get("leaseTransitions", 0) + 1
            spec = spec | {"holderIdentity": self.identity, "acquireTime": now, "leaseTransitions": transitions}
        elif self._is_fresh(renewed):
            return 0.0
        self.lease = await self.client.update(LEASES, self.lease | {"spec": spec | {"renewTime": now}})
        if not is_ours:
            self._announce(self.lease)
        return 0.0

    def _is_fresh(self, renewed: str) -> bool:
        """Whether it was renewed in these ten seconds already: whoever takes the driving over goes on where it stands."""
        return is_timestamp(renewed) and parse_timestamp(renewed) >= self.now - self.now % RENEW_EVERY

    async def _create(self, now: str) -> None:
        lease: Obj = {
            "apiVersion": "coordination.k8s.io/v1",
            "kind": "Lease",
            "metadata": {"name": self.lease_name, "namespace": NAMESPACE},
            "spec": {
                "holderIdentity": self.identity,
                "leaseDurationSeconds": LEASE_SECONDS,
                "acquireTime": now,
                "renewTime": now,
                "leaseTransitions": 0,
            },
        }
        self.lease = await self.client.create(LEASES, lease)
        self._announce(self.lease)

    def _announce(self, lease: Obj) -> None:
        reason, text = BECAME
        self.events.normal(lease, reason, text.format(identity=self.identity))
