"""Runs the Filter plugins on stored objects, to report which fields keep a Pod off which nodes.

A scheduling cycle stops at a node's first rejection. A diagnosis runs every plugin. Each rule then filters the nodes that
the earlier rules have left, so the nodes that reach an unmet rule are the nearest candidates.
"""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from core.kubernetes.scheduler.cache import Cache
from core.kubernetes.scheduler.framework import Code, CycleState, PreFilter, Rule, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.isolation import isolated
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo, assigned_info, pod_info
from core.kubernetes.scheduler.profile import Profile
from core.lib.kube import unreadable
from core.lib.kube.checks import Check, Path
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import is_finished, node_of


class Outcome(NamedTuple):
    """One rule's checks of the remaining nodes, by node name, and the nodes that have passed."""

    checks: dict[str, Check]
    passed: list[str]

    @property
    def check(self) -> Check:
        """The first check. All have the same rule, path and desired value."""
        return next(iter(self.checks.values()))


class Diagnosis:
    """A scheduler's cache and plugins, without its queue. It counts only `pods` on their nodes.

    `incomplete` has the names of the nodes that it cannot read, or that have a Pod that it cannot read.
    """

    def __init__(self, get: Callable[..., Obj | None], every: Callable[[str], list[Obj]], pods: Iterable[Obj]) -> None:
        self.cache = Cache()
        self.incomplete: set[str] = set()
        for node in every("nodes"):
            try:
                self.cache.set_node(node)
            except Exception as error:
                unreadable.report(error, node)
                self.incomplete.add(key_of(node).name)
        for pod in pods:
            try:
                self._add_pod(pod)
            except Exception as error:
                unreadable.report(error, pod)
                self.incomplete.add(node_of(pod))
        labels = {key_of(each).name: labels_of(each) for each in every("namespaces")}
        self.handle = Handle(self.cache, get, every, lambda: labels, lambda pod: None, list, lambda *_: None)
        self.profile = Profile(self.handle)

    def _add_pod(self, pod: Obj) -> None:
        if is_finished(pod):
            return
        if node_of(pod):
            info = assigned_info(pod)
            self.cache.add_pod(info, node_of(pod))
            if info.is_partial:
                self.incomplete.add(node_of(pod))
        elif name := (pod.get("status") or {}).get("nominatedNodeName"):
            self.cache.nominate(pod_info(pod), name)

    def rejection(self, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Return why the filters keep a Pod off a node, or None if it fits. An unreadable Pod fits nowhere."""
        try:
            return isolated(self.handle, pod, lambda: self.profile.refilter(CycleState(), pod, node))
        except Exception as error:
            unreadable.report(error, pod.pod)
            return Status(Code.UNRESOLVABLE, (unreadable.MARK,), "")

    def fits(self, pod: PodInfo, node: NodeInfo, *without: PodInfo) -> bool:
        """Return whether a Pod passes all filters on a node, if these Pods leave it."""
        with self.cache.without(without, node.name):
            return self.rejection(pod, node) is None

    def outcomes(self, pod: PodInfo) -> Iterator[Outcome]:
        """Yield the outcome of each rule. If no node passes one, the same nodes go on to the next."""
        yield from isolated(self.handle, pod, lambda: list(self._outcomes(pod)))

    def only_obstacles(self, pod: PodInfo) -> dict[str, Check]:
        """Return the nodes that fail exactly one check, each with that check."""
        nodes = sorted(each.name for each in self.cache.order)
        checks = isolated(self.handle, pod, lambda: list(self._checks(pod, nodes)))
        unmet = group_by([(name, check) for name, check in checks if not check.is_met], lambda each: each[0])
        return {name: failed[0][1] for name, failed in unmet.items() if len(failed) == 1}

    def _outcomes(self, pod: PodInfo) -> Iterator[Outcome]:
        nodes = [node_of(pod.pod)] if node_of(pod.pod) else sorted(each.name for each in self.cache.order)
        rules: dict[tuple[str, Path, str], dict[str, Check]] = {}
        for name, check in self._checks(pod, nodes):
            rules.setdefault(check[:3], {})[name] = check
        for key in sorted(rules, key=lambda key: list(Rule).index(Rule(key[0]))):
            passed = [name for name in nodes if name not in rules[key] or rules[key][name].is_met]
            if checks := {name: rules[key][name] for name in nodes if name in rules[key]}:
                yield Outcome(checks, passed)
            nodes = passed or nodes

    def _checks(self, pod: PodInfo, nodes: list[str]) -> Iterator[tuple[str, Check]]:
        state, filters = CycleState(), self.profile.filters
        filters = [each for each in filters if not (isinstance(each, PreFilter) and each.pre_filter(state, pod))]
        for node in (self.cache.nodes[name] for name in nodes):
            with self.cache.including(self.cache.nominated_ahead_of(pod, node), node.name):
                checks = [check for each in filters for check in each.checks(state, pod, node)]
                if not node_of(pod.pod) and all(each.is_met for each in checks):
                    statuses = filter(None, (each.filter(state, pod, node) for each in filters))
                    checks += (Check(Rule.OTHER, (), ", ".join(each.reasons), ()) for each in statuses)
            yield from ((node.name, check) for check in checks)
