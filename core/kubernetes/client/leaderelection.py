"""Leader election: a Lease in `kube-system` names the active replica of a control plane component.

The leader renews the Lease. If it cannot do so for ten seconds, or finds another holder, the process exits and is
restarted. A standby acquires the Lease when it has seen no renewal for fifteen seconds. Each start of a process has its
own identity, so a restart shows as a new holder and one more transition.

Upstream: client-go `tools/leaderelection`. Ours simplifies a component with one replica. It renews every ten seconds
instead of every two, in the same transaction as the other Leases, so that an idle cluster stays idle. It takes over its
predecessor's Lease before that expires, and its loops wait for the Lease only if the predecessor lost it. Replicas in
static Pods also renew every ten seconds while all of them run.
"""

import uuid
from collections.abc import Callable
from math import inf
from random import Random
from typing import ClassVar

from core.kubernetes.client.reconciler import Context, Reconciler, Result, again
from core.lib.kube.controlplane import RENEW_DEADLINE
from core.lib.kube.errors import ApiError, NotFound
from core.lib.kube.holders import host_of
from core.lib.kube.objects import Obj
from core.lib.kube.resources import LEASES
from core.lib.kube.times import is_timestamp, micro_timestamp, parse_timestamp

NAMESPACE = "kube-system"
LEASE_SECONDS = 15  # --leader-elect-lease-duration
RETRY = 2.0  # seconds; --leader-elect-retry-period, and the renewal period of a leader with a rival
RENEW_EVERY = 10.0  # seconds; the renewal period of a leader without a rival
BECAME = ("LeaderElection", "{identity} became leader")


def process_id(random: Random) -> str:
    """Return the UUID in a process's `holderIdentity`. It is the first value that its election draws."""
    return str(uuid.UUID(int=random.getrandbits(128), version=4))


class LeaderElection(Reconciler):
    """The control loop that acquires and renews the Lease `lease_name`. The engine sets these attributes:

    leads           whether the other loops of the process run; kept current here afterwards
    has_rival       whether a second process of this kind exists
    running_since   when the process was started or resumed: it cannot have observed the Lease any earlier
    steady_from     the time from which all replicas are healthy, so the Lease is renewed less often
    host            the name of its machine
    on_turn         called with True when the process becomes the leader, and with False when it has to exit
    """

    lease_name: ClassVar[str]
    request_timeout = RENEW_DEADLINE / 2

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.host = host_of(context.id.component)
        self._process = process_id(self.random)
        self.lease: Obj | None = None
        self.leads = False
        self.has_rival = False
        self.running_since = -inf
        self.steady_from = inf
        self.on_turn: Callable[[bool], None] = lambda leads: None
        self._failing_since: float | None = None
        self._may_lead = context.is_driven  # it led under another worker, and has not read the Lease under this one
        self._observed: tuple[Obj, float] | None = None  # another holder's record, and when it was first read
        self._unreachable_until = -inf  # of a standby that has never read the Lease

    @property
    def identity(self) -> str:
        """The `holderIdentity` of this process."""
        return f"{self.host}_{self._process}"

    @property
    def component(self) -> str:
        """The source component of the Events about the Lease."""
        return self.lease_name

    def start(self) -> None:
        """Enqueue the first attempt to acquire the Lease. The loop polls the Lease instead of watching it."""
        self.enqueue(self.lease_name)

    def check_now(self) -> None:
        """Read the Lease ahead of schedule, because a rival appeared or the API went away. A real leader, which renews
        every two seconds, would notice either at once."""
        self.lease = None
        self.enqueue(self.lease_name)

    async def reconcile(self, key: str) -> Result | None:
        """Renew or take the Lease; run again at the next renewal, or when another holder's Lease expires."""
        began = self.now
        try:
            left = await self._try_acquire_or_renew()
        except ApiError as error:
            self.lease = None  # it was changed or deleted, or the API is away: the next attempt reads it again
            self._record_failure(began)
            return again(RETRY, error.message)
        self._failing_since, self._may_lead = None, False
        if self.leads != (left == 0):
            self._set_leading(left == 0)
        if left and self.now >= self.steady_from:
            left += -(self.now + left) % RENEW_EVERY  # in the transaction of a renewal
        return again(left or self._period - self.now % self._period)

    @property
    def _period(self) -> float:
        return RETRY if self.has_rival and self.now < self.steady_from else RENEW_EVERY

    def _set_leading(self, leads: bool) -> None:
        self.leads, self._may_lead = leads, False
        self.on_turn(leads)

    def _record_failure(self, began: float) -> None:
        """Record a failed attempt on the Lease, and give up leadership once the renew deadline has passed.

        The deadline counts from the first failure, so a simulator worker that is merely late loses no Lease.
        """
        if self._failing_since is None:
            self._failing_since = max(began, self.now - self.request_timeout)
        if (self.leads or self._may_lead) and self.now >= self._failing_since + RENEW_DEADLINE:
            self._set_leading(False)
        if self._observed is None:
            self._unreachable_until = self.now + RETRY

    async def _try_acquire_or_renew(self) -> float:
        """Acquire or renew the Lease. Return 0 on success, or else the seconds until this process may acquire it."""
        now, lease = micro_timestamp(self.now), self.lease
        if lease is None:
            try:
                lease = self.lease = await self.client.get(LEASES, NAMESPACE, self.lease_name)
            except NotFound:
                await self._create(now)
                return 0.0
        spec = lease["spec"]
        is_ours = spec.get("holderIdentity") == self.identity
        if not is_ours:
            if (left := self._expires(spec) - self.now) > 0:
                self.lease = None
                return left
            transitions = spec.get("leaseTransitions", 0) + 1
            spec = spec | {"holderIdentity": self.identity, "acquireTime": now, "leaseTransitions": transitions}
        elif _renew_time(spec) >= self.now - self.now % self._period:
            return 0.0  # renewed in this period already, perhaps under another worker
        self.lease = await self.client.update(LEASES, lease | {"spec": spec | {"renewTime": now}})
        if not is_ours:
            self._record_event(self.lease)
        return 0.0

    def _expires(self, spec: Obj) -> float:
        """Return the time at which this process may acquire the Lease from another holder.

        It has to read the same record twice, a retry period apart: after a stall of the worker that drives both processes,
        the leader's renewal is as late as this attempt.
        """
        holder = spec.get("holderIdentity")
        if not holder or (not self.has_rival and holder.startswith(f"{self.host}_")):
            return -inf
        if self._observed is None or self._observed[0] != spec:
            self._observed = spec, self.now
        seen = self._observed[1]
        last_sign = max(min(_renew_time(spec), seen), self.running_since, self._unreachable_until)
        return max(last_sign + LEASE_SECONDS, seen + RETRY)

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
        self._record_event(self.lease)

    def _record_event(self, lease: Obj) -> None:
        reason, text = BECAME
        self.events.normal(lease, reason, text.format(identity=self.identity))


def _renew_time(spec: Obj) -> float:
    stamp = spec.get("renewTime") or ""
    return parse_timestamp(stamp) if is_timestamp(stamp) else -inf
