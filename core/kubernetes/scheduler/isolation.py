"""Keeps a Node or an assigned Pod that a plugin cannot read from stopping the scheduling of other Pods.

A plugin reads many objects, so its exception does not say which one is at fault. After an exception, the plugins run
again on each node alone, and then with its Pods. Kubernetes has nothing like this.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from dataclasses import replace
from typing import NamedTuple

from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.framework import CycleState
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.profile import Profile
from core.kubernetes.scheduler.schedule_one import Cycle
from core.lib.kube import unreadable


class Culprit(NamedTuple):
    """A Pod on `node` that makes a plugin raise `error`. Without a Pod, the node itself does."""

    error: Exception
    node: NodeInfo
    pod: PodInfo | None = None


def isolated[T](handle: Handle, pod: PodInfo, run_plugins: Callable[[], T]) -> T:
    """Return `run_plugins()`, if necessary without the objects that the plugins cannot read.

    Raises the plugin's exception if no other object explains it. The caller then reports `pod`.
    """
    try:
        return run_plugins()
    except Exception as error:
        unreadable.raise_unless_guarded(error)
        culprits = list(_culprits(handle, pod))
        nodes = {each.node.name for each in culprits if each.pod is None}
        if not culprits or len(nodes) == len(handle.cache.order):
            raise
    with ExitStack() as stack:
        stack.enter_context(handle.cache.hiding(nodes))
        for culprit in culprits:
            if culprit.pod is None:
                unreadable.report(culprit.error, culprit.node.node or culprit.node.name)
            else:
                unreadable.report(culprit.error, culprit.pod.pod)
                stack.enter_context(handle.cache.only_counting(culprit.pod, culprit.node.name))
        return run_plugins()


def _culprits(handle: Handle, pod: PodInfo) -> Iterator[Culprit]:
    for node in handle.cache.order:
        if error := _error_of(handle, pod, node, ()):
            yield Culprit(error, node)
        elif _error_of(handle, pod, node, node.pods.values()):
            for other in node.pods.values():
                if error := _error_of(handle, pod, node, [other]):
                    yield Culprit(error, node, other)


def _error_of(handle: Handle, pod: PodInfo, node: NodeInfo, others: Iterable[PodInfo]) -> Exception | None:
    """Run every plugin for `pod` in a cluster of only one node with `others` on it, and return the exception."""
    assert node.node is not None
    cache, state = Cache(), CycleState()
    try:
        alone = cache.set_node(node.node)
        for other in others:
            cache.add_pod(other, node.name)
        profile = Profile(replace(handle, cache=cache))
        Cycle(profile, cache).schedule_pod(pod)
        if profile.pre_filter(state, pod) is None:
            for plugin in profile.filters_for(state):  # a cycle stops at the first rejection
                plugin.filter(state, pod, alone)
                list(plugin.checks(state, pod, alone))
            profile.score(state, pod, [alone])  # a cycle does not score a single node
    except Exception as error:
        unreadable.raise_unless_guarded(error)
        return error
    return None
