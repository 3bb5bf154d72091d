"""A simulated cluster, its virtual clock, and the process that drives it."""

from collections.abc import Collection
from math import exp, inf

from django.conf import settings
from django.db import connection, models, transaction
from django.db.models import QuerySet

from core.lib.kube.cluster_options import NO_OPTIONS, ClusterOptions, parse_options
from core.lib.language import noted
from core.models import limits
from core.models.fields import JSONField
from core.models.prepared import prepared

CLOCK_FIELDS = ("clock_base", "clock_anchor", "worker_until", "lag", "lag_at")
"""The fields to save after `anchor` or `extend_clock`."""

REPORT_EVERY = 10.0  # virtual seconds between two progress reports of a worker; Leases are renewed at the same times
REPORT_SLACK = 5.0  # virtual seconds that a report may be late before the clock stops
LAG_WINDOW = 3.0  # wall seconds; the time constant of the average that `lag` is
POLL_MAX = 1.0  # wall seconds between two checks whether a held clock runs again


def limit_after(progress: float) -> float:
    """How far the clock may run once the worker has done all that was due before the virtual time `progress`."""
    return (progress // REPORT_EVERY + 1) * REPORT_EVERY + REPORT_SLACK


class Cluster(models.Model):
    """One simulated cluster. Its row lock serializes every change to it.

    Virtual time is `clock_base + (wall - clock_anchor) * speed`, in seconds since the Unix epoch; while `paused` it is
    `clock_base`, and so it is while the cluster sleeps because nobody is there
    (`core.simulator.engine.lifecycle.suspension`). Changing speed or pausing re-anchors, so time never jumps.

    The clock waits for the cluster's worker: it is held at `clock_limit` until the worker reports progress
    (`core.simulator.engine.pacing`). The time that it spent there is dropped, not made up. It is also held at
    `clock_stop`, which a demo sets to the end of a wait.
    """

    class Profile(models.TextChoices):
        INSTANT = "instant", noted("instant: no latencies, for measurements")
        CLASSROOM = "classroom", noted("classroom: slow enough to watch")
        REALISTIC = "realistic", noted("realistic: the latencies of a real cluster")

    class Layout(models.TextChoices):
        MANAGED = "managed", noted("managed: the control plane has no nodes")
        KUBEADM = "kubeadm", noted("kubeadm: control plane nodes with static Pods")

    name = models.SlugField(max_length=63, unique=True)
    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        help_text="the user who created it; null: it belongs to the local user and to instructors",
    )
    instructors = models.ManyToManyField(
        settings.AUTH_USER_MODEL,
        editable=False,
        related_name="private_clusters",
        help_text="of a fork whose private class was deleted; if there are any, no other instructor opens it",
    )
    profile = models.CharField(max_length=16, choices=Profile, default=Profile.CLASSROOM)
    layout = models.CharField(max_length=16, choices=Layout, default=Layout.MANAGED)
    without = models.CharField(
        max_length=64, blank=True, default="", help_text="the add-ons that it lacks, separated by commas"
    )
    option_fields = JSONField(default=dict, blank=True)
    seed = models.BigIntegerField(default=0)
    created_at = models.DateTimeField(auto_now_add=True)

    speed = models.FloatField(default=1.0)
    paused = models.BooleanField(default=False)
    asleep = models.FloatField(null=True, blank=True, help_text="wall-clock time of suspension; null if not suspended")
    started = models.FloatField(default=0, help_text="virtual time at which the cluster started")
    clock_base = models.FloatField(help_text="virtual seconds at the anchor")
    clock_anchor = models.FloatField(help_text="wall-clock time at which the clock read clock_base")
    worker_until = models.FloatField(
        null=True, blank=True, help_text="virtual seconds at which the clock waits for the worker; null: no limit"
    )
    clock_stop = models.FloatField(
        null=True, blank=True, help_text="virtual seconds that the clock cannot pass; null: no stop"
    )
    pauses_at_stop = models.BooleanField(default=False, help_text="whether the worker pauses the clock at clock_stop")
    lag = models.FloatField(default=0, help_text="the fraction of recent wall-clock time for which the clock was held")
    lag_at = models.FloatField(default=0, help_text="wall-clock time at which lag was measured")

    revision = models.BigIntegerField(default=0, help_text="the newest applied MVCC revision")
    compacted = models.BigIntegerField(default=0, help_text="revisions up to this one are compacted and cannot be read")
    forgotten = models.BigIntegerField(
        default=0, help_text="revisions up to this one are deleted if their key has a newer version"
    )
    journal_seq = models.BigIntegerField(default=0, help_text="number of the newest journal entry")
    topology = models.BigIntegerField(default=0, help_text="counts changes of members, components, faults and clock")
    watched_until = models.FloatField(default=0, help_text="wall-clock time until which fine events are journaled")
    touched = models.FloatField(default=0, help_text="approximate wall-clock time of the last request")
    guest = models.BooleanField(
        default=False,
        help_text="shares the server, as a student's cluster does: has limits and is suspended when idle",
    )
    signing_key = models.TextField(blank=True, help_text="PEM of the RSA key that signs service account tokens")
    credentials_revoked = models.FloatField(
        null=True, blank=True, help_text="wall-clock time; the API port refuses credentials from before it"
    )

    forked_from = models.ForeignKey(
        "self",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="the cluster that it was forked from",
    )
    forked_at = models.FloatField(null=True, blank=True, help_text="virtual time of the fork")

    admission = JSONField(
        default=dict, blank=True, help_text="admission plugins that differ from their default: name → enabled"
    )
    etcd = JSONField(default=dict, blank=True, help_text="etcd's cluster ID, member URLs, quotas and alarms")

    def __str__(self) -> str:
        return self.name

    @classmethod
    def read(cls, pk: int, *, lock: bool = False) -> Cluster:
        """The row as it is now, `created_at` deferred. Raises Cluster.DoesNotExist.

        `lock`: hold the row until the transaction ends (PostgreSQL).
        """
        for row in _locked(pk) if lock else _numbered(pk):
            return row
        raise cls.DoesNotExist(f"there is no cluster with the id {pk}")

    @classmethod
    def named(cls, name: str) -> Cluster:
        """The row of the cluster called so. Raises Cluster.DoesNotExist."""
        for row in _named(name):
            return row
        raise cls.DoesNotExist(name)

    def reread(self) -> None:
        """Take in what others have written into the row. Raises Cluster.DoesNotExist."""
        vars(self).update(vars(Cluster.read(self.pk)))

    def increment_topology(self) -> None:
        """Increment and store `topology`, so that the driver rereads components and faults. Hold the row's lock."""
        self.topology += 1
        Cluster.objects.filter(pk=self.pk).update(topology=self.topology)

    @classmethod
    def note(cls, ids: Collection[int], **walls: float) -> None:
        """Write the same times into several rows. They are locked in order, lest two who do so wait for each other."""
        rows = cls.objects.filter(pk__in=ids)
        if connection.vendor == "sqlite":  # it has one writer, and no row locks
            rows.update(**walls)
            return
        with transaction.atomic():
            locked = rows.order_by("pk").select_for_update(no_key=True).values_list("pk", flat=True)
            cls.objects.filter(pk__in=list(locked)).update(**walls)

    @classmethod
    def names(cls) -> list[str]:
        """Of all there are."""
        return list(cls.objects.order_by("name").values_list("name", flat=True))

    @classmethod
    def unknown(cls, name: str, *, tells_others: bool = True, hidden: Collection[str] = ()) -> str:
        """That there is no cluster called `name`, and which there are: a mistyped name is the likeliest cause."""
        if tells_others and (names := ", ".join(each for each in cls.names() if each not in hidden)):
            return noted("cluster {name!r} not found; choose from: {names}", name=name, names=names)
        if hidden or not tells_others:
            return noted("cluster {name!r} not found", name=name)
        return noted("cluster {name!r} not found; no clusters exist yet", name=name)

    def is_watched(self, wall: float) -> bool:
        """Whether somebody looks at the cluster at the wall time `wall`, so that fine detail is journaled."""
        return self.watched_until > wall

    @property
    def position(self) -> tuple[int, int, int]:
        """The counters of which every change to objects, members, components or faults advances at least one."""
        return self.revision, self.journal_seq, self.topology

    @property
    def is_kubeadm(self) -> bool:
        """Whether the control plane runs in static Pods on nodes of its own."""
        return self.layout == self.Layout.KUBEADM

    @property
    def missing_addons(self) -> tuple[str, ...]:
        """The add-ons that the cluster was created without (`core.lib.kube.addons`)."""
        return tuple(filter(None, self.without.split(",")))

    @property
    def options(self) -> ClusterOptions:
        """The optional settings that the cluster was created with."""
        return parse_options(self.option_fields) if self.option_fields else NO_OPTIONS

    @property
    def stands(self) -> bool:
        """Whether its clock does: somebody paused it, or it sleeps."""
        return self.paused or self.asleep is not None

    @property
    def limits(self) -> limits.Limits:
        """What it may take of the machine."""
        return limits.GUEST if self.guest else limits.ALONE

    @property
    def clock_limit(self) -> float:
        """The virtual time at which the clock waits, for the worker or at `clock_stop`. Only a new stop lowers it."""
        if self.clock_stop is None:
            return self._worker_limit
        return min(self._worker_limit, max(self.clock_base, self.clock_stop))

    @property
    def _worker_limit(self) -> float:
        return inf if self.worker_until is None else max(self.clock_base, self.worker_until)

    def virtual_time(self, wall: float) -> float:
        """The cluster's time at the wall time `wall`, both in seconds since the Unix epoch."""
        if self.stands:
            return self.clock_base
        return min(self._unheld_time(wall), self.clock_limit)

    def _unheld_time(self, wall: float) -> float:
        return self.clock_base + (wall - self.clock_anchor) * self.speed

    def held_for(self, wall: float) -> float:
        """Wall seconds for which the clock has waited for the worker; 0 while it runs, is paused or sleeps."""
        is_stop_next = self.clock_stop is not None and self.clock_stop <= self._worker_limit
        return 0.0 if is_stop_next else self._seconds_at_limit(wall)

    def _seconds_at_limit(self, wall: float) -> float:
        excess = 0.0 if self.stands else self._unheld_time(wall) - self.clock_limit
        return excess / self.speed if excess > 0 else 0.0

    def lag_share(self, wall: float) -> float:
        """The share of the last few wall seconds for which the clock was held, from 0 to 1."""
        held = self.held_for(wall)
        before = self.lag * exp(-max(0.0, wall - held - self.lag_at) / LAG_WINDOW)
        return 1 - (1 - before) * exp(-held / LAG_WINDOW)

    def wall_delay(self, due: float, wall: float) -> float:
        """Wall seconds from `wall` until virtual time `due`; infinite while the clock stands.

        While the clock is held, it is when to check again: the longer it has been held, the later.
        """
        if self.stands or self.speed <= 0:
            return inf
        left = (due - self.virtual_time(wall)) / self.speed
        return max(left, min(self._seconds_at_limit(wall), POLL_MAX)) if left > 0 else 0.0

    def anchor(self, wall: float, *, now: float | None = None) -> None:
        """Re-anchor at `wall`, keeping virtual time or setting it to `now`; call before changing speed or pausing."""
        self.clock_base = self.virtual_time(wall) if now is None else now
        self.clock_anchor = wall
        self.lag = 0.0
        if now is not None and self._worker_limit < inf:
            self.extend_clock(wall, now)

    def limit_clock(self, wall: float) -> None:
        """Make a clock that has no limit wait for the first report of a worker."""
        if self.worker_until is None:
            self.worker_until = self.virtual_time(wall) + REPORT_EVERY + REPORT_SLACK

    def extend_clock(self, wall: float, progress: float) -> None:
        """Let the clock run on, because the worker has done all that was due before the virtual time `progress`.

        A held clock continues where it stopped. `clock_anchor` stays, because it also tells when a user last set the clock.
        """
        now = self.virtual_time(wall)
        if held := self.held_for(wall):
            self.lag, self.lag_at = self.lag_share(wall), wall
            self.clock_base -= held * self.speed
        until = now + REPORT_EVERY + REPORT_SLACK if self.worker_until is None else max(self.worker_until, now)
        self.worker_until = max(until, limit_after(progress))


@prepared
def _numbered(pk: int) -> QuerySet[Cluster]:
    return Cluster.objects.filter(pk=pk).defer("created_at")


@prepared
def _locked(pk: int) -> QuerySet[Cluster]:
    return Cluster.objects.filter(pk=pk).defer("created_at").select_for_update()


@prepared
def _named(name: str) -> QuerySet[Cluster]:
    return Cluster.objects.filter(name=name)


class RoleState(models.Model):
    """The process that drives a cluster, and when the cluster is due next.

    `epoch` fences: a driver that finds another owner's epoch drops its in-memory caches and starts from the database.
    """

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE)
    owner = models.CharField(max_length=64, blank=True, help_text="HOST:PID:START of the worker that runs the cluster")
    epoch = models.BigIntegerField(default=0)
    claimed_at = models.FloatField(default=0, help_text="wall-clock time at which the owner claimed the cluster")
    due_at = models.FloatField(null=True, help_text="virtual seconds; null: only an event wakes it")
    seen_revision = models.BigIntegerField(default=0, help_text="revision up to which the worker has acted")
    watched_from = models.BigIntegerField(default=0, help_text="revision at which its API server had read everything")
    driven_at = models.FloatField(default=0, help_text="wall-clock time of the last time slice")

    def __str__(self) -> str:
        return str(self.cluster)
