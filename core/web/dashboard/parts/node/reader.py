"""Reads an open node from a `ClusterView`."""

from collections.abc import Mapping

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr
from core.web.dashboard.inspect.node.facts import find_node
from core.web.dashboard.parts.model import Detail, Group
from core.web.dashboard.parts.node.components import component
from core.web.dashboard.parts.node.kernel import kernel_of
from core.web.dashboard.parts.node.machine import lease_card, machine_card
from core.web.dashboard.parts.node.pods import pods_of, summary_of
from core.web.dashboard.parts.node.sandboxes import NodeRuntime
from core.web.dashboard.parts.node_model import OpenNode, Selection

IMAGES = 4


def node(view: ClusterView, name: str, tones: Mapping[str, str], selection: Selection) -> Detail:
    """Each Pod reads the disk, so `view` should cache it. Raises NothingThere."""
    obj = find_node(view, name)
    runtime = None
    if not view.is_past:
        disk = view.disk(name)
        disk.boot = view.boot(name)
        runtime = NodeRuntime(view, disk)
    cards, pods = pods_of(view, name, runtime, selection)
    images = runtime.images.listed() if runtime and not view.hidden else []
    shown_images = images if selection.is_everything else images[:IMAGES]
    found = OpenNode(
        name,
        power=component(view, "node", name),
        kubelet=component(view, "kubelet", name),
        runtime=component(view, "runtime", name),
        proxy=component(view, "kube-proxy", name),
        kernel=kernel_of(view, runtime.disk if runtime else None, tones, selection),
        images=shown_images,
        more_images=len(images) - len(shown_images),
        pods=pods,
        pods_summary=summary_of(pods),
    )
    note = tr("Layer sizes and usage are simulated.")
    if view.is_past:
        note = tr("Layers, probes and back-offs are not recorded for the past.")
    summary = [machine_card(view, name, obj), lease_card(view, name, obj)]
    return Detail(summary, [Group("", cards)], note=note, node=found)
