"""Says what one NetworkPolicy, role or binding allows, with the computations of the two access matrices."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from itertools import islice

from core.kubernetes.apiserver.access.authorization import (
    BINDINGS,
    CLUSTER_BINDINGS,
    CLUSTER_ROLES,
    ROLES,
    compiled,
    role_key,
    subjects_of,
)
from core.kubernetes.apiserver.access.permissions import Binding, title_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import workload_of
from core.lib.language import noted
from core.linux.kernel.state import ANY_PORT
from core.linux.network.objects import POLICIES
from core.linux.network.policy import EGRESS, FIELDS, INGRESS, rules_of
from core.linux.network.ports import ALL_PORTS, Ports
from core.linux.network.reachability import Profile, Reachability
from core.teaching.expressions.cel_context import CelContext
from core.web.dashboard.matrices.connections import pod_peers

NAMES_MAX = 6  # in one list
PORT_SETS_MAX = 2  # sentences about one direction
PERMISSIONS_MAX = 200  # that are looked at

NO_POD = noted("The NetworkPolicy {name} selects no Pod in the namespace {target}, so it has no effect.")
ALLOWS = {
    INGRESS: noted("The NetworkPolicy {name} admits {found} to {target}."),
    EGRESS: noted("The NetworkPolicy {name} lets {target} connect to {found}."),
}
ALLOWS_ALL = {
    INGRESS: noted("The NetworkPolicy {name} admits every Pod to {target}."),
    EGRESS: noted("The NetworkPolicy {name} lets {target} connect to every Pod."),
}
ALLOWS_NONE = {
    INGRESS: noted("The NetworkPolicy {name} admits no Pod to {target}."),
    EGRESS: noted("The NetworkPolicy {name} lets {target} connect to no Pod."),
}
ADDED = {
    INGRESS: noted("Policies add up, and another one admits {found}."),
    EGRESS: noted("Policies add up, and another one allows connections to {found}."),
}
IGNORED = {
    INGRESS: noted("Its ingress rules have no effect, because its policyTypes lack Ingress."),
    EGRESS: noted("Its egress rules have no effect, because its policyTypes lack Egress."),
}
NO_LISTENER = noted("No process in {target} listens on such a port.")
ON_PORTS = noted("{reason} The open ports are: {verbatim}.")

ROLE_ALLOWS = noted("The {kind} {name} allows “{verbatim}”.")
NO_PERMISSION = noted("The {kind} {name} allows no request.")
UNBOUND = noted("No binding grants it to anyone.")
GRANTS_IN = noted("The RoleBinding {name} allows “{verbatim}” for “{found}”, only in the namespace {target}.")
GRANTS = noted("The ClusterRoleBinding {name} allows “{verbatim}” for “{found}”, in all namespaces.")
NO_ROLE = noted("The {kind} {name} allows nothing, because it refers to “{verbatim}”, which does not exist.")


def policy_effect(context: CelContext, policy: Obj) -> list[str]:
    """Describe the connections between Pods that a policy allows. Raises TooComplex."""
    context.inputs.resources.add("pods")
    reachability = Reachability(context.list_objects(POLICIES), context.list_objects("namespaces"))
    key, profiles, pods = key_of(policy), {}, {}
    for peer in pod_peers(context.view):
        if peer.pod is not None:
            name = workload_of(peer.pod).partition("/")[2].removeprefix(f"{key.namespace}/")
            profiles[name], pods[name] = reachability.profile(peer), peer.pod

    def has_no_listener(names: list[str], ports: Ports) -> bool:
        return _has_no_listener(context, [pods[name] for name in names], ports)

    sentences, ignored = list[str](), list[str]()
    for direction in FIELDS:
        if selected := [name for name, profile in profiles.items() if _isolates(str(key), profile, direction)]:
            sentences += _connections(reachability, policy, direction, selected, profiles, has_no_listener)
        elif any(rules_of(policy, direction)):
            ignored.append(IGNORED[direction])
    return [*sentences, *ignored] if sentences else [NO_POD.format(name=key.name, target=key.namespace)]


def _has_no_listener(context: CelContext, pods: list[Obj], ports: Ports) -> bool:
    """Whether the Pods listen, but only on other ports."""
    from core.analysis.why.unknown_image import listeners_of  # the web process starts without the questions

    listeners = [each for pod in pods for each in listeners_of(context.view, pod)]
    return bool(listeners) and not any(
        each.port == ANY_PORT or (each.protocol, each.port) in ports for each in listeners
    )


def _isolates(policy: str, profile: Profile, direction: str) -> bool:
    return policy in (profile.ingress if direction == INGRESS else profile.egress).policies


def _connections(
    reachability: Reachability,
    policy: Obj,
    direction: str,
    selected: list[str],
    profiles: dict[str, Profile],
    has_no_listener: Callable[[list[str], Ports], bool],
) -> Iterator[str]:
    key, own = key_of(policy), profiles[selected[0]]
    peers = {name: profile for name, profile in profiles.items() if [name] != selected}
    by_ports: dict[Ports, list[str]] = defaultdict(list)
    by_others = []
    for name, profile in peers.items():
        if direction == INGRESS:
            allowing = dict(reachability.between(profile, own).ingress.allowing)
        else:
            allowing = dict(reachability.between(own, profile).egress.allowing)
        if str(key) in allowing:
            by_ports[allowing[str(key)]].append(name)
        elif allowing:
            by_others.append(name)
    words = {"name": key.name, "target": listed(selected)}
    for ports, names in islice(by_ports.items(), PORT_SETS_MAX):
        sentence = (ALLOWS_ALL if len(names) == len(peers) else ALLOWS)[direction].format(found=listed(names), **words)
        yield (
            sentence
            if ports == ALL_PORTS
            else ON_PORTS.format(reason=sentence, verbatim=listed(str(ports).split(", ")))
        )
        servers = selected if direction == INGRESS else names
        if ports != ALL_PORTS and len(servers) == 1 and has_no_listener(servers, ports):
            yield NO_LISTENER.format(target=servers[0])
    if not by_ports:
        yield ALLOWS_NONE[direction].format(**words)
    if by_others and len(selected) == 1:  # other policies can treat the selected Pods differently
        yield ADDED[direction].format(found=listed(by_others))


def role_effect(context: CelContext, role: Obj, *, needs_binding: bool) -> list[str]:
    """Describe the rules of a Role or ClusterRole. With `needs_binding`, also say if nobody has it."""
    key, resource = key_of(role), ROLES if role["kind"] == "Role" else CLUSTER_ROLES
    words = {"kind": role["kind"], "name": key.name}
    if not (allowed := _requests(Binding(key, (resource, *key), compiled(role.get("rules"))))):
        return [NO_PERMISSION.format(**words)]
    bindings = (each for name in (BINDINGS, CLUSTER_BINDINGS) for each in context.list_objects(name))
    is_unbound = needs_binding and (resource, *key) not in map(_role_of, bindings)
    return [ROLE_ALLOWS.format(verbatim=allowed, **words), *[UNBOUND] * is_unbound]


def binding_effect(context: CelContext, binding: Obj) -> list[str]:
    """Describe who may do what because of a RoleBinding or ClusterRoleBinding."""
    key, address = key_of(binding), _role_of(binding)
    words = {"kind": binding["kind"], "name": key.name}
    context.inputs.resources.add(address[0])
    if (role := context.view.objects.get(*address)) is None:
        return [NO_ROLE.format(verbatim=f"{binding['roleRef']['kind']} {address[2]}", **words)]
    allowed = _requests(Binding(key, address, compiled(role.get("rules"))))
    subjects = listed(" ".join(title_of(subject)) for subject in dict(subjects_of(binding)))
    if not (allowed and subjects):
        return [NO_PERMISSION.format(**words)]
    return [
        (GRANTS_IN if key.namespace else GRANTS).format(verbatim=allowed, found=subjects, target=key.namespace, **words)
    ]


def _role_of(binding: Obj) -> tuple[str, str, str]:
    return role_key(binding.get("roleRef") or {}, key_of(binding).namespace)


def _requests(binding: Binding) -> str:
    permissions = (each for each in islice(binding.permissions(), PERMISSIONS_MAX) if each.has_effect)
    return listed(f"{each.verb} {each.target} {each.name}".rstrip() for each in permissions)


def listed(names: Iterable[str]) -> str:
    """Join the first few different names."""
    different = list(dict.fromkeys(names))
    return ", ".join(different[:NAMES_MAX] + ["…"] * (len(different) > NAMES_MAX))
