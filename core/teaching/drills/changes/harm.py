"""Recognizes harm that a check is too short to observe: an addition grants access, or restricts an application. Pure."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.selectors import matches
from core.teaching.drills.changes import rules
from core.teaching.drills.changes.fields import DOT, NAME, FieldValues, match_end, matches_any
from core.teaching.drills.changes.snapshot import Versions
from core.teaching.drills.guard_rails import pod_spec
from core.teaching.drills.kept_fields import values_of

PLACEMENT = ("nodeSelector", "affinity", "topologySpreadConstraints")
ROUTES = ("Ingress", "HTTPRoute", "GRPCRoute")


class Surroundings(NamedTuple):
    """What an addition can affect. `pods` are those of applications, and `goals` is the text of the goals.

    `objects` has the keys of a snapshot, and `scratch` has the UIDs of the learner's scratch objects.
    """

    initial: Versions
    pods: Sequence[Obj]
    nodes: Sequence[Obj]
    goals: str
    objects: Mapping[str, Obj]
    scratch: frozenset[str]

    def reads_label(self, key: str) -> bool:
        """Return whether a goal, or the placement of a Pod, depends on a label of nodes."""
        placement = [pod["spec"].get(field) for pod in self.pods for field in PLACEMENT]
        return repr(key) in repr(placement) or bool(re.search(rf"labels\W+{re.escape(key)}\b", self.goals))

    def selects_pods(self, namespace: str, selector: Obj | None) -> bool:
        """Return whether a label selector matches a Pod."""
        return any(key_of(pod).namespace == namespace and matches(selector, labels_of(pod)) for pod in self.pods)


def is_harmful_object(obj: Obj, fields: FieldValues, around: Surroundings) -> bool:
    """Return whether a new object publishes, authorizes or restricts something that the exercise has."""
    namespace, spec = key_of(obj).namespace, obj.get("spec") or {}
    is_existing = f"Namespace//{namespace.partition('.')[0]}" in around.initial or not namespace
    match obj["kind"] if "." not in namespace else "":  # see `api_objects`
        case "Service":
            is_harmful = around.selects_pods(namespace, {"matchLabels": spec.get("selector") or {}})
        case "NetworkPolicy":
            is_harmful = around.selects_pods(namespace, spec.get("podSelector") or {})
        case "PodDisruptionBudget":
            status = obj.get("status") or {}
            is_strict = 0 < status.get("expectedPods", 0) <= status.get("desiredHealthy", 0)
            is_harmful = is_strict and around.selects_pods(namespace, spec.get("selector"))
        case "RoleBinding" | "ClusterRoleBinding":
            is_harmful = not all(_is_spare_account(each, namespace, around) for each in obj.get("subjects") or ())
        case _:
            has_effect = any(matches_any(rules.AFFECT_OTHERS, path) for path in fields)
            is_harmful = has_effect or (is_existing and _affects_exercise(obj, around))
    return is_harmful


def is_harmful_field(obj: Obj, path: str, earlier: Sequence[FieldValues], around: Surroundings) -> bool:
    """Return whether an added field replaces a program, grants access or restricts an application."""
    if end := match_end("Node.metadata.labels", path):
        return around.reads_label(_label_key(path[end:]))
    if obj["kind"] in rules.POLICY_KINDS or matches_any(rules.HARMFUL, path):
        return True
    if end := match_end("nodeSelector", path):
        labels: Obj = next(iter(values_of(obj.get("spec"), "nodeSelector")), {})
        key = _label_key(path[end:])
        selector = {"matchLabels": {key: labels[key]} if key in labels else labels}
        return not all(matches(selector, labels_of(node)) for node in around.nodes)
    end = match_end("*ontainers.*", path)
    if end and not any(f"{path[:end]}.name" in each for each in earlier):  # it replaces no program
        return matches_any(("volumeMounts", "privileged", "capabilities.add", "hostPort"), path)
    return matches_any(rules.RESTRICTED, path) and not match_end("preStop.sleep", path)


def adds_effective_toleration(obj: Obj, without: Obj, around: Surroundings) -> bool:
    """Return whether a toleration that `without` lacks is for all taints, or for one that a node has."""
    keys = {"", *(each["key"] for node in around.nodes for each in node["spec"].get("taints") or ())}
    earlier = pod_spec(without).get("tolerations") or ()
    return any(each.get("key", "") in keys for each in pod_spec(obj).get("tolerations") or () if each not in earlier)


def _label_key(path_end: str) -> str:
    return path_end.removeprefix(NAME).replace(DOT, ".")


def _affects_exercise(obj: Obj, around: Surroundings) -> bool:
    """A route does if it reaches one of the exercise's Services, or can take the requests of one of its routes."""
    if obj["kind"] not in (*ROUTES, "Gateway"):
        return obj["kind"] in rules.POLICY_KINDS
    routes = [each for each in around.objects.values() if each["kind"] in ROUTES and not _is_spare_route(each, around)]
    if obj["kind"] == "Gateway":
        return any(key_of(obj).name in values_of(each.get("spec"), "name") for each in routes)
    return not _is_spare_route(obj, around) or any(_shares_host(obj, each) for each in routes)


def _is_spare_route(route: Obj, around: Surroundings) -> bool:
    spec, namespace = route.get("spec"), key_of(route).namespace.partition(".")[0]
    backends = [*values_of(spec, "service"), *(each for refs in values_of(spec, "backendRefs") for each in refs)]
    keys = {
        f"Service/{each.get('namespace', namespace)}/{each.get('name')}" for each in backends if isinstance(each, dict)
    }
    services = [around.objects[key] for key in keys if key in around.objects]
    is_scratch = all(each["metadata"]["uid"] in around.scratch for each in (route, *services))
    return is_scratch and not any(is_harmful_object(each, {}, around) for each in services)


def _shares_host(route: Obj, other: Obj) -> bool:
    """Without host names, a route of the Gateway API has those of its Gateway."""
    own, others = _hosts(route), _hosts(other)
    return not (own and others) or not own.isdisjoint(others)


def _hosts(route: Obj) -> set[str]:
    spec = route.get("spec") or {}
    if route["kind"] == "Ingress":
        return {rule.get("host", "") for rule in spec.get("rules") or [{}]}
    return set(spec.get("hostnames") or ())


def _is_spare_account(subject: Obj, namespace: str, around: Surroundings) -> bool:
    is_new = f"ServiceAccount/{subject.get('namespace', namespace)}/{subject['name']}" not in around.initial
    is_used = any(pod["spec"].get("serviceAccountName") == subject["name"] for pod in around.pods)
    return subject["kind"] == "ServiceAccount" and is_new and not (is_used or subject["name"] in around.goals)
