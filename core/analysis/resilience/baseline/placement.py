"""Adapts what Pods require of their nodes. A Pod that is tied to some nodes or zones stays tied to as many."""

from collections.abc import Sequence

from core.analysis.resilience.baseline.nodes import Nodes
from core.analysis.resilience.baseline.plan import Plan, Template
from core.analysis.resilience.manifests.model import Document
from core.lib.kube.objects import Obj
from core.lib.kube.pods import HUGE_PAGES, is_extended
from core.lib.kube.wellknown import ARCH, BETA_ARCH, BETA_OS, HOSTNAME, OS, ZONES
from core.lib.language import noted
from core.terminal.kubectl.cli.kustomize.items import all_maps, maps_at

REQUIRED = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
LABELS = {OS: "linux", BETA_OS: "linux", ARCH: "amd64", BETA_ARCH: "amd64"}
NODE_NAME = "metadata.name"
NEEDS_ADD_ON = ("runtimeClassName", "schedulerName", "readinessGates", "schedulingGates", "resourceClaims")
PROFILES = ("seccompProfile", "appArmorProfile")

LABEL = noted("The simulator assumes that every node has the label {label}.")
RENAMED = noted("{object} is tied to {name}, for which the simulator uses {replacement}.")
TOPOLOGY = noted("The simulator assumes that the node label {label} has one value for each zone.")
PROVIDED = noted("The simulator assumes that your cluster provides what {field} needs, and runs {object} without it.")


def adapt_placement(plan: Plan, nodes: Nodes) -> None:
    """Make the selectors of Pods and volumes match the simulated nodes."""
    selectors = Selectors(plan, nodes)
    for template in plan.templates():
        document, spec, path = template.document, template.spec, template.path
        if spec.get("nodeName"):
            (spec["nodeName"],) = selectors.values(document, f"{path}.nodeName", HOSTNAME, [spec["nodeName"]])
        for key, value in list(spec.get("nodeSelector", {}).items()):
            if values := selectors.values(document, f"{path}.nodeSelector[{key}]", key, [value]):
                spec["nodeSelector"][key] = values[0]
            else:
                del spec["nodeSelector"][key]
        selectors.adapt_terms(document, f"{path}.{REQUIRED}")
        _add_topology_keys(plan, template, nodes)
        _remove_node_features(plan, template)
    for document in plan.of_kind("PersistentVolume"):
        selectors.adapt_terms(document, "spec.nodeAffinity.required")


class Selectors:
    """Maps the names of the user's nodes and zones to simulated ones, in the same way for all objects."""

    def __init__(self, plan: Plan, nodes: Nodes) -> None:
        self.plan = plan
        self.nodes = nodes
        self._hosts: dict[str, str] = {}
        self._zones: dict[str, str] = {}

    def adapt_terms(self, document: Document, path: str) -> None:
        """Adapt the required node affinity at `path`."""
        for term in maps_at(document.obj, f"{path}.nodeSelectorTerms"):
            for expression in (*term.get("matchExpressions", ()), *term.get("matchFields", ())):
                if expression.get("operator") in ("In", "Exists", "Gt", "Lt"):
                    self._adapt(document, path, expression)

    def _adapt(self, document: Document, path: str, expression: Obj) -> None:
        if values := self.values(document, path, expression.get("key", ""), expression.get("values", [])):
            expression["values"] = values
        else:
            expression.update(key=HOSTNAME, operator="Exists", values=[])

    def values(self, document: Document, path: str, key: str, values: list[str]) -> list[str]:
        """Return the simulated values of a required label, or nothing if every node is assumed to match."""
        if key in (HOSTNAME, NODE_NAME):
            return [self._renamed(document, path, name, self._hosts, self.nodes.names) for name in values]
        if key.endswith("/zone"):
            self.nodes.zone_labels.add(key)
            return [self._renamed(document, path, name, self._zones, self.nodes.zone_names) for name in values]
        if LABELS.get(key) in values or (key in LABELS and document.kind == "DaemonSet"):
            return values
        self.plan.assume(document, path, LABEL, label="=".join([key, *values[:1]]))
        return []

    def _renamed(self, document: Document, path: str, name: str, known: dict[str, str], choices: Sequence[str]) -> str:
        replacement = known.setdefault(name, name if name in choices else choices[len(known) % len(choices)])
        if replacement != name:
            self.plan.assume(document, path, RENAMED, name=name, replacement=replacement)
        return replacement


def _add_topology_keys(plan: Plan, template: Template, nodes: Nodes) -> None:
    for field in ("affinity", "topologySpreadConstraints"):
        for term in all_maps(template.spec.get(field)):
            key = term.get("topologyKey")
            if key and key != HOSTNAME and key not in LABELS:
                nodes.zone_labels.add(key)
                if key not in ZONES:
                    plan.assume(template.document, f"{template.path}.{field}", TOPOLOGY, label=key)


def _remove_node_features(plan: Plan, template: Template) -> None:
    """Remove the fields that need a device, a runtime, a file on the node or another controller."""

    def remove(parent: Obj, field: str, path: str) -> None:
        if parent.pop(field, None) not in (None, "", [], "default-scheduler", {"name": "linux"}):
            plan.assume(template.document, f"{path}[{field}]", PROVIDED, field=field)

    for field in (*NEEDS_ADD_ON, "os"):
        remove(template.spec, field, template.path)
    for owner, path in ((template.spec, template.path), *template.containers()):
        context = owner.get("securityContext", {})
        for field in PROFILES:
            if context.get(field, {}).get("type") == "Localhost":
                remove(context, field, f"{path}.securityContext")
                context[field] = {"type": "RuntimeDefault"}
        resources = owner.get("resources", {})
        resources.pop("claims", None)
        for section, amounts in resources.items():
            for name in [name for name in amounts if is_extended(name) or name.startswith(HUGE_PAGES)]:
                remove(amounts, name, f"{path}.resources.{section}")
