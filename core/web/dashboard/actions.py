"""The actions that the dashboard's buttons and the control API share.

An action takes a cluster and the fields that were sent, and returns a message in the reader's language. `by` is the name
to record in the journal. An action that cannot be performed raises one of `errors.REFUSALS`.
"""

from collections.abc import Callable, Mapping
from typing import Any

from django.http import HttpRequest

from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.secrecy import BUTTONS, INTERNALS
from core.journal.actors import author
from core.journal.sentences import RUNS_AT, SKIPPING
from core.kubernetes.apiserver.admission.switching import switch
from core.lib.kube.cluster_options import OPTION_HELP, parse_options
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.engine.injection import chaos, dispatch
from core.simulator.engine.lifecycle.servers import forget
from core.simulator.engine.loop import clock_changes, control
from core.simulator.faults import NothingToDo, UnknownTarget, targets
from core.simulator.faults.experiments import text_of
from core.web.common import hooks
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest, BadSpeed, NotNow, UnknownAction
from core.web.common.forms import ExperimentForm, FaultForm, NewClusterForm
from core.web.dashboard.templatetags.formatting import clock

CLUSTER_DEFAULTS: dict[str, Any] = {
    "name": "",
    "members": 3,
    "workers": 3,
    "profile": "classroom",
    "seed": 0,
    "layout": "managed",
    "without": [],
} | dict.fromkeys(OPTION_HELP, "")
"""The fields of a new cluster, with their default values."""


def create_cluster(body: Mapping[str, Any]) -> Cluster:
    """Create a cluster. Raises BadRequest and BadCluster."""
    options = parse_options(body)
    fields = NewClusterForm.read({**CLUSTER_DEFAULTS, "workers": options.default_workers(), **body})
    layout = fields["layout"] or CLUSTER_DEFAULTS["layout"]
    return clusters.create(**{**fields, "profile": str(fields["profile"]), "layout": str(layout)}, options=options)


def delete_cluster(cluster: Cluster) -> None:
    """Delete the cluster, and drop this process's API server for it."""
    pk = cluster.pk
    clusters.delete(cluster)
    forget(pk)


def person(request: HttpRequest) -> str:
    """Return the name under which the journal records the visitor. Empty for an anonymous visitor."""
    return visitor_of(request).name


def break_or_heal(cluster: Cluster, body: Mapping[str, Any], *, by: str) -> str:
    """Inject a fault or recover from one (`forms.FaultForm`)."""
    verb, target, peer = fault_in(cluster, body)
    if not target:
        raise UnknownTarget(target, targets(cluster))
    if verb == "partition" and not peer:
        raise BadRequest(tr("partition requires both `target` and `peer`"))
    return translate_noted(dispatch.do(cluster, verb, target, peer, by=author(cluster, by)))


def fault_in(cluster: Cluster, body: Mapping[str, Any]) -> tuple[str, str, str]:
    """Return the verb, target and peer in `body`. Raises BadRequest, or NothingToDo if a lab hides either end."""
    verb, target, *argument = FaultForm.read(body).values()
    peer = " ".join(" ".join(argument).split())
    hidden = hidden_in(cluster.pk)
    if BUTTONS in hidden:
        raise NothingToDo(translate_noted(hidden[BUTTONS]))
    if INTERNALS in hidden:
        raise NothingToDo(tr("the fault buttons are unavailable until you diagnose the fault"))
    for end in (target, *peer.split()):
        process = CONTROLLER_MANAGER if end.startswith(CONTROLLER_PREFIX) else end
        if why := hidden.get(process):
            raise NothingToDo(tr("{part} is {under_fog}", part=process, under_fog=translate_noted(why)))
    return verb, target, peer


def switch_plugin(cluster: Cluster, body: Mapping[str, Any], *, by: str) -> str:
    """Enable or disable the admission plugin `plugin`, depending on the boolean `on`."""
    plugin, on = body.get("plugin"), body.get("on")
    if not isinstance(plugin, str) or not isinstance(on, bool):
        raise BadRequest(tr("`plugin` must be a name, and `on` must be true or false"))
    return translate_noted(switch(cluster, plugin, on, by=author(cluster, by), now=WallClock().now))


def put_back(cluster: Cluster, to: int | None, *, by: str) -> str:
    """Restore the checkpoint with the ID `to`, or the first checkpoint."""
    hooks.before_reset(cluster.name)
    kept = forks.go_back(cluster, to, by=author(cluster, by), notify=hooks.on_restore)
    return tr(
        "{cluster} was reset to {time}; the previous state was saved as a checkpoint",
        cluster=cluster.name,
        time=clock(kept.time - cluster.started),
    )


def virtual_time(cluster: Cluster, at: float | None) -> float | None:
    """Convert seconds since the cluster started to virtual time."""
    return None if at is None else cluster.started + at


def control_experiment(cluster: Cluster, body: Mapping[str, Any], *, by: str) -> str:
    """Start or stop a chaos experiment, or check the answer to a blind drill."""
    verb, target, text = ExperimentForm.read(body).values()
    by = author(cluster, by)
    if verb == "stop":
        return translate_noted(chaos.stop(cluster, by=by))
    if verb == "guess":
        return translate_noted(chaos.guess(cluster, target))
    return translate_noted(chaos.start(cluster, text_of(target) if target else text, by=by))


def turn_clock(cluster: Cluster, action: str, body: Mapping[str, Any], *, by: str) -> str:
    """Perform one of `CLOCK_ACTIONS`."""
    if action not in CLOCK_ACTIONS:
        known = ", ".join(CLOCK_ACTIONS)
        raise UnknownAction(tr("unknown clock action {action!r}; choose from: {actions}", action=action, actions=known))
    return CLOCK_ACTIONS[action](cluster, body, author(cluster, by))


def _pause(cluster: Cluster, body: Mapping[str, Any], by: str) -> str:
    """Pause the components. The API server keeps responding."""
    control.pause(cluster, by=by)
    return tr("the clock is paused; the API server still responds")


def _resume(cluster: Cluster, body: Mapping[str, Any], by: str) -> str:
    """Resume the clock."""
    control.resume(cluster, by=by)
    return tr("the clock was resumed")


def _step(cluster: Cluster, body: Mapping[str, Any], by: str) -> str:
    """Run until the next write. Raises NotNow while the clock runs."""
    try:
        return translate_noted(control.step(cluster, by=by))
    except ValueError as error:
        raise NotNow(str(error)) from None


def _speed(cluster: Cluster, body: Mapping[str, Any], by: str) -> str:
    """Set `speed`, in virtual seconds per second. Raises BadSpeed."""
    wanted = body.get("speed")
    if isinstance(wanted, bool) or not isinstance(wanted, int | float):
        raise BadSpeed(tr("`speed` must be a number (virtual seconds per second)"))
    try:
        control.set_speed(cluster, float(wanted), by=by)
    except (ValueError, OverflowError) as error:
        raise BadSpeed(str(error)) from None
    return tr(RUNS_AT, speed=wanted)


def _skip(cluster: Cluster, body: Mapping[str, Any], by: str) -> str:
    """Run the clock fast until `to`, in seconds since the cluster started. Raises BadRequest and NotNow."""
    to = body.get("to")
    if isinstance(to, bool) or not isinstance(to, int | float):
        raise BadRequest(tr("`to` must be a number (seconds since the cluster started)"))
    try:
        clock_changes.skip_to(cluster, cluster.started + to, by=by)
    except (ValueError, OverflowError) as error:
        raise NotNow(str(error)) from None
    return tr(SKIPPING)


CLOCK_ACTIONS: dict[str, Callable[[Cluster, Mapping[str, Any], str], str]] = {
    "pause": _pause,
    "resume": _resume,
    "step": _step,
    "speed": _speed,
    "skip": _skip,
}
