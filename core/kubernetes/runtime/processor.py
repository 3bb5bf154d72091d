"""CPU time: what a container's processes want, what its limit and its neighbors leave it, and what the kernel counts.

They want what they declare, what their commands and requests have cost lately (`core.linux.kernel.usage`), and what
steady load needs. A limit is a quota for each period of 100 ms: a container that has spent it is throttled until the
next period, and `cpu.stat` counts that. Between two changes of a rate, the counters are a function of the time.
On a full node, a container's rate is its share. Simplified: a neighbor's single commands do not lower that share.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from core.kubernetes.runtime.cgroups import applied_limits
from core.kubernetes.runtime.records import Container, CpuTime, State
from core.linux.kernel import usage
from core.linux.kernel.limits import CPU_PER_UNIT, UNITS_PER_SECOND
from core.linux.kernel.throttling import PERIOD

MICRO = 1_000_000


def wanted(container: Container, now: float) -> float:
    """Return the millicores that its processes would use without a limit; 0 unless it runs."""
    if container.task is None or container.state(now) is not State.RUNNING:
        return 0.0
    recent = max(usage.recent_millis(container.task, now) - _budget(container), 0.0)
    return usage.declared_millis(container.task) + recent


def allowed(container: Container, now: float) -> float:
    """Millicores that its limit leaves it."""
    return _within_limit(container, wanted(container, now))


def averaged(container: Container, now: float) -> float:
    """Return the millicores that it has used on average during the metrics window before `now`."""
    if container.task is None:
        return 0.0
    since = now - usage.WINDOW
    steady = sum(rate * (end - max(start, since)) for start, end, rate in _rates(container, now)) / usage.WINDOW
    return _within_limit(container, steady + max(usage.recent_millis(container.task, now) - _budget(container), 0.0))


def counted(container: Container, now: float) -> CpuTime:
    """What its control group has counted by `now`: what is noted on the record, brought forward."""
    started = container.started_at if container.started_at is not None else now
    before = container.cpu_time or CpuTime(started)
    seconds = max(min(now, now if container.exits_at is None else container.exits_at) - before.at, 0.0)
    work = container.task.cpu_total if container.task is not None else before.work
    worked = max((work - before.work) / MICRO - _budget(container) * seconds / 1000, 0.0)
    demand = before.rate * seconds / 1000 + worked
    limit = container.config.cpu_limit
    if limit is None or not seconds:
        return CpuTime(now, before.used + demand, before.periods, before.throttled, before.waited, before.rate, work)
    periods, is_full = seconds * MICRO / PERIOD, before.rate > limit
    return CpuTime(
        at=now,
        used=before.used + min(demand, limit * seconds / 1000),
        periods=before.periods + periods,
        throttled=before.throttled + periods * (1.0 if is_full else before.throttled_share),
        waited=before.waited + seconds * (1 - limit / before.rate if is_full else before.waited_share),
        rate=before.rate,
        work=work,
    )


def with_rate(container: Container, rate: float, now: float) -> Container:
    """Return the record with its counters brought forward to `now`, from when they grow by `rate` millicores."""
    throttled, waited = _throttling(container)
    earlier = tuple(_rates(container, now))
    time = replace(counted(container, now), rate=rate, throttled_share=throttled, waited_share=waited, earlier=earlier)
    return replace(container, cpu_time=time)


def has_other_throttling(container: Container) -> bool:
    """Return whether steady load is throttled more or less than the counters assume."""
    time = container.cpu_time or CpuTime(0.0)
    return _throttling(container) != (time.throttled_share, time.waited_share)


def periods_of(container: Container, time: CpuTime) -> tuple[float, float]:
    """Return the number of all periods, and of those in which steady use or single requests were throttled."""
    single = container.task.cpu_throttled if container.task is not None else 0
    return time.periods, min(time.throttled + single, time.periods)


def cpu_stat(container: Container, now: float) -> dict[str, int]:
    """The file `cpu.stat` of its control group, without what tells user from system."""
    time = counted(container, now)
    periods, throttled = periods_of(container, time)
    return {
        "usage_usec": round(time.used * MICRO),
        "nr_periods": round(periods),
        "nr_throttled": round(throttled),
        "throttled_usec": round(time.waited * MICRO) + (container.task.cpu_waited if container.task is not None else 0),
    }


def shared(claims: Sequence[tuple[float, int]], room: float) -> list[float]:
    """What each gets of `room` millicores: `claims` are what it may use and its weight. Nobody gets more than that, and
    what one leaves the others share by their weights."""
    got, weights = [0.0] * len(claims), sum(weight for _, weight in claims)
    for index in sorted(range(len(claims)), key=lambda index: claims[index][0] / claims[index][1]):
        claim, weight = claims[index]
        got[index] = min(claim, room * weight / weights)
        room, weights = room - got[index], weights - weight
    return got


def available(container: Container, neighbors: Iterable[Container], node_millis: float, now: float) -> float:
    """Return the millicores that it could use: its limit, or its share by CPU requests if the node is full."""
    own = min(container.config.cpu_limit or node_millis, node_millis)
    others = [(_claim(each, node_millis, now), each) for each in neighbors if each.id != container.id]
    if own + sum(claim for claim, _ in others) <= node_millis:
        return own
    claims = [(claim, applied_limits(each.config).shares) for claim, each in [(own, container), *others]]
    return shared(claims, node_millis)[0]


def counted_rate(container: Container) -> float:
    """Return the millicores by which its counters grow, before its limit applies."""
    return container.cpu_time.rate if container.cpu_time is not None else 0.0


def rates_on_node(containers: Iterable[Container], node_millis: float, now: float) -> list[tuple[Container, float]]:
    """Return the rate to count for each running container. Waiting for a neighbor is not throttling."""
    running = (each for each in containers if each.state(now) is State.RUNNING)
    rates = [(each, usage.declared_millis(each.task)) for each in running if each.task is not None]
    claims = [(min(rate, each.config.cpu_limit or rate), applied_limits(each.config).shares) for each, rate in rates]
    rows = zip(rates, claims, shared(claims, node_millis), strict=True)
    return [(each, share if share < claim else rate) for (each, rate), (claim, _), share in rows]


def _within_limit(container: Container, millis: float) -> float:
    limit = container.config.cpu_limit
    return millis if limit is None else min(millis, limit)


def _rates(container: Container, now: float) -> list[tuple[float, float, float]]:
    """Return `CpuTime.earlier` for the time `now`. Rates within one second are merged, which bounds their number."""
    if (time := container.cpu_time) is None:
        return []
    rates, start, rate = list(time.earlier), time.at, _within_limit(container, time.rate)
    end = now if container.exits_at is None else min(now, container.exits_at)
    if rate and end > start:
        if rates and 0 < end - rates[-1][0] < 1:
            first, last, before = rates.pop()
            start, rate = first, (before * (last - first) + rate * (end - start)) / (end - first)
        rates.append((start, end, rate))
    return [each for each in rates if each[1] > now - usage.WINDOW]


def _throttling(container: Container) -> tuple[float, float]:
    load = container.task.load if container.task is not None else None
    return (0.0, 0.0) if load is None else (load.throttled, load.throttled_time)


def _claim(container: Container, node_millis: float, now: float) -> float:
    """A server that uses all that it gets would take more."""
    load = container.task.load if container.task is not None else None
    if load is not None and load.cpu_millis >= 0.99 * load.available_millis:
        return container.config.cpu_limit or node_millis
    return allowed(container, now)


def _budget(container: Container) -> float:
    """Return the millicores of work that a busy loop really does. They are part of the core that it stands for."""
    is_busy = container.task is not None and any(each.computing for each in container.task.processes)
    return UNITS_PER_SECOND * CPU_PER_UNIT / 1000 if is_busy else 0.0
