"""The context of `challenges/panel.html`: the rules, the countdown, the chart and the result."""

from math import ceil
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import marked, tr
from core.models import ChallengeRun
from core.models.team_roles import TeamRoles
from core.teaching.challenges.catalog import challenge_named
from core.teaching.challenges.chart import chart_row
from core.teaching.challenges.deviations import deviations_of, past_events
from core.teaching.challenges.progress import Phase, Progress
from core.teaching.challenges.reasons import read_failures, stored_failures
from core.teaching.challenges.result import result_of
from core.teaching.challenges.scenario import announcement
from core.teaching.game_days.chart import clock

NEW_FOR = 8  # virtual seconds for which an announcement stands out
ROLES = {
    ManualRole.REPLICA_SET: (
        marked("ReplicaSet controller"),
        marked("Create the Pods that are missing."),
    ),
    ManualRole.SCHEDULER: (marked("Scheduler"), marked("Give each new Pod a node.")),
    ManualRole.ENDPOINT_SLICE: (
        marked("EndpointSlice controller"),
        marked("Send users only to ready Pods."),
    ),
    ManualRole.NODE_LIFECYCLE: (
        marked("Node lifecycle controller"),
        marked("Mark and taint a silent node."),
    ),
}


def panel_context(run: ChallengeRun, progress: Progress) -> dict[str, Any]:
    """Return the context. It has nothing about the seconds that are still to come."""
    challenge = challenge_named(run.challenge)
    has_begun = progress.phase not in (Phase.READY, Phase.LOST)
    events = past_events(run, progress.elapsed) if has_begun else []
    context = {
        "cluster": run.cluster,
        "challenge": challenge,
        "seed": str(run.seed),
        "phase": progress.phase,
        "left": clock(ceil(challenge.seconds - progress.elapsed)),
        "speed": run.cluster.speed,
        "player": chart_row(progress.player),
        "kubernetes": chart_row(progress.kubernetes),
        "events": [(str(int(event.at)), clock(event.at), announcement(event)) for event in events],
        "is_news": bool(events) and progress.elapsed - events[-1].at < NEW_FOR,
        "has_failed_node": any(event.target.startswith("node/") for event in events),
    }
    if progress.phase == Phase.READY:
        taken = ClusterView.of(run.cluster).manual_roles
        context["roles"] = [(role, *ROLES[role], role in taken) for role in ManualRole]
    return context | _result_context(run, progress) if progress.is_over else context


def team_context(team: TeamRoles | None) -> dict[str, Any]:
    """Return what the panel also needs in a live drill. `team` is None for the staff."""
    jobs = [(role, *ROLES[role], team.teammates.get(role)) for role in ManualRole] if team else []
    return {"is_live": True, "team": team, "team_jobs": jobs}


def _result_context(run: ChallengeRun, progress: Progress) -> dict[str, Any]:
    deviations = deviations_of(run)
    failures = read_failures(run.cluster_id, challenge_named(run.challenge), run.began, progress.player)
    return {
        "result": result_of(failures, stored_failures(progress.kubernetes), deviations),
        "deviations": deviations,
        "helped": ", ".join(tr(ROLES[role][0]) for role in deviations.helped),
        "grace": round(GRACE),
    }
