"""Adds a fault to all clusters of a live drill, for the same cluster time."""

from dataclasses import asdict
from math import ceil
from secrets import token_hex

from core.lib.language import tr
from core.models import LiveDrill
from core.models.live_drills import DOING_NOTHING
from core.simulator.engine.clock import WallClock
from core.simulator.engine.injection import timed_faults
from core.teaching.classes.class_settings import courses
from core.teaching.classes.faults.choices import COMPONENT, FaultChoice
from core.teaching.classes.live_drills.faults.added import AddedFault, added_faults
from core.teaching.classes.live_drills.lookup import clusters_of
from core.web.common.errors import BadRequest

LEAD = 3  # seconds by which a fault starts after the fastest clock, so that every driver has read it
FAULTS_MAX = 20


def add_fault(live: LiveDrill, choice: FaultChoice, duration: float, *, is_hidden: bool) -> AddedFault:
    """Schedule a fault. Raises BadRequest.

    One transaction stores it for all clusters, so a crash cannot leave a team out.
    """
    clock = WallClock()
    with courses.locked(live.course):
        live.refresh_from_db()
        if live.kind == LiveDrill.Kind.CHALLENGE:
            raise BadRequest(tr("you cannot add a fault to a challenge, because Kubernetes has played without it"))
        if not live.is_in_progress:
            raise BadRequest(tr("you can add a fault only while a drill is running or paused"))
        assert live.began is not None
        clusters = list(clusters_of(live).order_by("pk"))
        seconds = ceil(max(map(clock.now, clusters), default=live.began) - live.began) + LEAD
        added = AddedFault(token_hex(8), choice.verb, choice.target, seconds, duration, is_hidden, choice.rate)
        _check(added, added_faults(live))
        starts = live.began + seconds
        if untouched := clusters_of(live).filter(team__number=DOING_NOTHING).first():
            choice = choice.resolved_in(untouched)  # a team can have a Service of that name in another namespace
        for cluster in clusters:
            fault = choice.timed_fault(cluster, added.key, starts, duration, is_hidden=is_hidden)
            timed_faults.schedule(fault, clock.now)
        live.faults.append(asdict(added))
        live.save(update_fields=["faults"])
    return added


def _check(new: AddedFault, earlier: list[AddedFault]) -> None:
    """Raise BadRequest. Two partitions share links, so the end of one would cut the other short."""
    if new.choice.target_type == COMPONENT:
        raise BadRequest(tr("choose a fault from the list"))
    if len(earlier) >= FAULTS_MAX:
        raise BadRequest(tr("a live drill can have at most {most} added faults", most=FAULTS_MAX))
    for other in earlier:
        is_same = (other.verb, other.target) == (new.verb, new.target) or other.verb == new.verb == "partition"
        if is_same and new.seconds <= other.seconds + other.duration:
            raise BadRequest(
                tr("“{fault}” has not ended yet; wait for its end, or choose another fault", fault=other.title)
            )
