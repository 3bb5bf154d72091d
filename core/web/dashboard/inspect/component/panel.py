"""The panel of a kubelet, a container runtime, a kube-proxy or the cluster autoscaler."""

from dataclasses import replace
from functools import cache
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, Part
from core.lib.language import tr
from core.models import ProxyMode
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.component import facts, words
from core.web.dashboard.inspect.panel import Act, Panel, lifecycle
from core.web.dashboard.inspect.silence import FailurePoint
from core.web.dashboard.inspect.watching import acts as watch_acts
from core.web.dashboard.templatetags.formatting import ago


def component(view: ClusterView, target: str) -> Panel:
    """`target`: kubelet/worker-1, runtime/worker-1, kube-proxy/worker-1."""
    view = replace(view, disk=cache(view.disk))
    found = facts.read(view, target)
    part, silence = found.part, found.silence
    about = words.ABOUT.get(part.kind)
    if about is None:
        raise NothingThere(tr("{target} is not a node component; open its own panel instead", target=target))
    state, age = words.state(found)
    report = None if part.node else view.objects.get("configmaps", "kube-system", "cluster-autoscaler-status")
    return Panel(
        kick=tr("on {node}", node=part.node) if part.node else tr("add-on"),
        title=about.title,
        tone=about.tone,
        why=words.why(found),
        notes=tuple(words.notes(found)),
        figures=(
            (tr("state"), state),
            *([(tr("node"), part.node)] if part.node else []),
            (tr("state changed"), ago(age)),
            *counts(found),
        ),
        acts=()
        if silence and silence.failure_point == FailurePoint.MACHINE
        else acts(part) + watch_acts(found.watcher),
        commands=about.commands,
        facts=found,
        rows={
            "autoscaler_status": report,
            "last_work": last_work.of_component(view, part),
            "stored_actions": stored_actions(view, found),
        },
    )


def stored_actions(view: ClusterView, found: facts.Component) -> list[last_work.LastWork]:
    """Return what the runtime has done while the journal recorded no calls, which is before a first visit."""
    if found.calls is None or found.calls:
        return []
    return last_work.runtime_actions(view, found.part.node, facts.CALLS_SHOWN)


def acts(part: Part) -> tuple[Act, ...]:
    """What can be done to the process."""
    return *lifecycle(part.target, part.state), *((switch(part),) if part.kind == "kube-proxy" else ())


def switch(proxy: Part) -> Act:
    """Start a kube-proxy in its other mode."""
    if proxy.mode == ProxyMode.USERSPACE:
        return Act("switch", proxy.target, ProxyMode.IPTABLES, tr("Switch to iptables mode"))
    return Act("switch", proxy.target, ProxyMode.USERSPACE, tr("Switch to userspace mode"))


def counts(found: facts.Component) -> tuple[tuple[str, Any], ...]:
    """How much it has on its node's disk."""
    if found.store:
        store = found.store
        return (
            (tr("images"), len(store.images)),
            (tr("sandboxes"), store.sandboxes),
            (tr("containers"), len(store.containers)),
        )
    if found.part.kind == "kube-proxy":
        return (tr("mode"), found.part.mode), (tr("rules"), sum(line.startswith("-A") for line in found.rules))
    return ()
