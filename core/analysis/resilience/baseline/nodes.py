"""Chooses the nodes, so that a lack of capacity that the report has invented never causes a failure."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from math import ceil
from string import ascii_lowercase

from core.analysis.resilience.baseline.applying import patch
from core.analysis.resilience.baseline.plan import Plan, Template
from core.analysis.resilience.baseline.replicas import replicas_of
from core.analysis.resilience.manifests.model import bad_input
from core.analysis.resilience.results import NODES_MAX, Assumption, Options
from core.kubernetes.runtime.machine import capacity, counts_of
from core.lib.kube.objects import Obj, clone, condition, key_of, labels_of
from core.lib.kube.pods import resources_of
from core.lib.kube.quantities import counts
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.lib.language import noted
from core.simulator.jobs.runner import Runner
from core.terminal.kubectl.cli.kustomize.items import maps_at

USABLE = 0.7  # of a node; the rest is for the system, rollouts and gaps between Pods
ORDINARY, LARGE = "worker", "large"
JOIN_SECONDS = 5
ANTI_AFFINITY = "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution"

BAD_SHAPE = noted("choose 1 to {most} nodes, and at least one zone")
SIZE = noted("Each node has {cpu} CPUs and {memory} of memory. No autoscaler adds nodes.")
MORE_NODES = noted("The application needs more than {requested} nodes, so the cluster has {count}.")


@dataclass(slots=True)
class Nodes:
    """The worker nodes. Each label in `zone_labels` has the name of a node's zone as its value."""

    size: str
    count: int
    zones: int
    zone_labels: set[str] = field(default_factory=lambda: {ZONE})

    @property
    def names(self) -> list[str]:
        """The names of the nodes, which also select their capacity."""
        return [f"{self.size}-{number}" for number in range(1, self.count + 1)]

    @property
    def zone_names(self) -> list[str]:
        """The names of the zones."""
        return [f"zone-{letter}" for letter in ascii_lowercase[: self.zones]]

    def start(self, runner: Runner) -> None:
        """Add the nodes that the cluster does not have yet."""
        for name in self.names[len(runner.all("nodes")) :]:
            runner.act("add", f"node/{name}")
        runner.run(1)
        for node in runner.all("nodes"):
            if ZONE not in labels_of(node):
                zone = self.zone_names[self.names.index(key_of(node).name) % self.zones]
                patch(runner, "nodes", node, {"metadata": {"labels": dict.fromkeys(sorted(self.zone_labels), zone)}})
        runner.run(JOIN_SECONDS)

    def grow(self, runner: Runner) -> bool:
        """Add a node if a Pod needs one to itself, and return whether one was added."""
        if self.count >= NODES_MAX or not any(map(_needs_own_node, runner.all("pods"))):
            return False
        self.count += 1
        self.start(runner)
        runner.run(2 * JOIN_SECONDS)  # the scheduler's longest backoff
        return True

    def assumptions(self, options: Options) -> list[Assumption]:
        """Describe the nodes."""
        texts = [SIZE.format_map(capacity(self.size))]
        if self.count > options.nodes:
            texts.append(MORE_NODES.format(requested=options.nodes, count=self.count))
        return list(map(Assumption, texts))


def nodes_for(plan: Plan, options: Options) -> Nodes:
    """Return nodes that still hold all Pods after the loss of a zone. Raises BadInput."""
    if not 1 <= options.nodes <= NODES_MAX or options.zones < 1:
        raise bad_input(BAD_SHAPE.format(most=NODES_MAX))
    large = [Nodes(LARGE, count, options.zones) for count in range(options.nodes, NODES_MAX + 1)]
    choices = [Nodes(ORDINARY, options.nodes, options.zones), *large]
    return next((nodes for nodes in choices if _fits(plan.templates(), nodes)), large[-1])


def _fits(templates: list[Template], nodes: Nodes) -> bool:
    lost = ceil(nodes.count / nodes.zones) if nodes.zones > 1 else 1
    remaining = max(nodes.count - lost, 1)
    used: dict[str, float] = defaultdict(float)  # in nodes
    for template in templates:
        requests = _requests(template)
        for name, available in counts_of(nodes.size).items():
            share = requests[name] / available
            if nodes.size == ORDINARY and share > 1 - USABLE:
                return False
            if share <= 1:  # more nodes would not help a larger Pod
                used[name] += share * replicas_of(template.document, remaining)
    return all(amount <= remaining * USABLE for amount in used.values())


def _requests(template: Template) -> Counter[str]:
    """A limit is also the default of its request."""
    spec = clone(template.spec)
    for resources in (*maps_at(spec, "containers.resources"), *maps_at(spec, "initContainers.resources")):
        resources["requests"] = resources.get("limits", {}) | resources.get("requests", {})
    return Counter(counts(resources_of({"containers": [], **spec})) | {"pods": 1})


def _needs_own_node(pod: Obj) -> bool:
    message = (condition(pod, "PodScheduled") or {}).get("message", "")
    is_per_node = all(term["topologyKey"] == HOSTNAME for term in maps_at(pod, ANTI_AFFINITY))
    is_tied = "node affinity" in message or "NodeAffinity" in message
    return not is_tied and ("free ports" in message or ("anti-affinity" in message and is_per_node))
