"""Runs an outage without a learner, once for the room, and stores its chain as the result of *Doing nothing*."""

from functools import partial
from typing import Any

from core import background
from core.models import Cluster, LiveDrill
from core.models.cluster_ownership import ownership_of
from core.models.live_drills import DOING_NOTHING
from core.models.turns import turn
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.simulator.jobs.requesters import requester_of
from core.teaching.classes.live_drills.debrief.steps import drill_of
from core.teaching.classes.live_drills.debrief.team_debriefs import store_comparisons
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.outage_debrief import do_nothing
from core.teaching.runs.class_images import with_class_configmaps
from core.teaching.scripts import checks

WAIT_SECONDS_MAX = 60
NO_LINKS: dict[str, Any] = {"times": {}, "links": {}}


def stored_chain(live: LiveDrill) -> dict[str, Any]:
    """Return the job's `percent`, or its `times` and `links`, as the debrief of an outage stores them."""
    results = live.teams.filter(number=DOING_NOTHING).values_list("result", flat=True)
    chain: dict[str, Any] = (results.first() or {}).get("chain", {})
    return chain


def is_complete(chain: dict[str, Any]) -> bool:
    """Return whether the job has ended. If it has failed, the links have no times and no diagrams."""
    return "times" in chain


def request_chain(live: LiveDrill, drill: DrillLab) -> dict[str, Any]:
    """Return the stored chain. Start its job unless that has ended or is running, so a restart only delays it."""
    if not drill.debrief.chain:
        return NO_LINKS
    chain = stored_chain(live)
    if not is_complete(chain):
        checks.submit(_job_name(live), partial(_compute, live, drill), is_slow=True)
    return chain


def wait_for_chain(live: LiveDrill, drill: DrillLab) -> dict[str, Any]:
    """Return the chain after its job has ended. Wait at most `WAIT_SECONDS_MAX` for a job in another process."""
    request_chain(live, drill)
    checks.wait(_job_name(live))
    for _ in range(WAIT_SECONDS_MAX):
        if checks.position(_job_name(live)) is None:
            break
        background.sleep(1)
    return stored_chain(live)


def request_for_team(cluster: Cluster) -> None:
    """Get the chain for a team's debrief that still waits for it. All teams and the room share one job."""
    ownership = ownership_of(cluster.pk)
    live = ownership.live_drill if ownership else None
    if live and (drill := drill_of(live)):
        chain = request_chain(live, drill)
        if is_complete(chain):
            store_comparisons(live, drill, chain)


def _job_name(live: LiveDrill) -> str:
    return f"live-chain-{live.pk}"


def _compute(live: LiveDrill, drill: DrillLab) -> None:
    team = live.teams.select_related("cluster").get(number=DOING_NOTHING)
    cluster = team.cluster
    if is_complete(team.result.get("chain", {})):
        return
    if cluster is None:
        _store(live, drill, NO_LINKS)
        return
    drill = DrillLab(with_class_configmaps(drill.lab, live.course))
    client = JobClient("background-check", requester_of(cluster))
    try:
        for result in client.results(lambda: (do_nothing, drill, cluster.started, 0)):
            _store(live, drill, _to_store(result))
    except JobFailed as error:
        if not isinstance(error, JobStalled):  # otherwise, the next request tries again
            _store(live, drill, NO_LINKS)


def _to_store(result: dict[str, Any] | Exception) -> dict[str, Any]:
    if isinstance(result, Exception):
        return NO_LINKS
    fields = ("times", "links") if is_complete(result) else ("percent",)
    return {field: result[field] for field in fields}


def _store(live: LiveDrill, drill: DrillLab, chain: dict[str, Any]) -> None:
    with turn():
        live.teams.filter(number=DOING_NOTHING).update(result={"chain": chain})
    store_comparisons(live, drill, chain)
