"""Draws faults from the registry: every verb, on every kind of target that has it."""

from random import Random

from core.journal.fault_verbs import fault_verb
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.injection import dispatch
from core.simulator.faults import ELECTING, NothingToDo, UnknownTarget, act
from core.simulator.faults.target_kinds import ELECTED, OWN_VERBS
from core.simulator.faults.verbs import TABLE

Command = tuple[str, str, str]
"""A verb, its target and its argument."""

FAULTS = (*((kind, verb) for kind, verbs in TABLE.items() for verb in verbs), ("node", dispatch.DRAIN))

ARGUMENTS: dict[str, tuple[str, ...]] = {
    **{verb: fault_verb(verb).samples for _, verb in FAULTS},
    # An impairment has one sample. These get other amounts instead, and some get a peer.
    **dict.fromkeys(("delay", "jitter"), ("50ms", "400ms", "3s", "{peer} 200ms", "{peer} 12s")),
    **dict.fromkeys(("fail-dns", "fail-http"), ("50%", "100%")),
    **dict.fromkeys(("corrupt", "duplicate"), ("20%",)),
    "randomize-dns": ("50%",),
    "stress-memory": ("64Mi",),
    "lose": ("20%", "100%", "{peer} 60%"),
    "slow": ("100ms", "600ms", "3s"),
    dispatch.DRAIN: ("", "", "", "stop"),
}
PREREQUISITES = {
    "restart": ("kill",),
    "resume": ("pause",),
    "enable": ("disable",),
    "hand-back": ("take-over",),
    "wipe": ("kill",),
    "promote": ("add",),
    "unload": ("load",),
    "relieve": ("exhaust",),
    "clear": ("delay",),
    "heal": ("lose",),
    "release": ("hold",),
    "deliver": ("hold",),
    "discard": ("hold",),
    "disarm": ("fill",),
    "reclaim": ("fill",),
}
"""The verbs that have to come first, on the same target."""


def draw(cluster: Cluster, random: Random, kind: str, verb: str) -> list[Command]:
    """Return a command with this verb, preceded by those that it needs."""
    candidates = targets_of(cluster, kind)
    if verb == "terminate":  # a control plane node comes back only with `kubeadm join`, which tests/lib/kubeadm covers
        candidates = [target for target in candidates if "worker" in target]
    elif verb == "promote":
        candidates = [target for target in targets_of(cluster, "machine") if target.startswith("etcd")]
    if not candidates:
        return []
    target = random.choice(candidates)
    peer = random.choice([each for each in _peers(cluster, kind, verb) if each != target] or [""])
    first = random.choice(targets_of(cluster, "node") or [target]) if kind == "nodes" else target
    steps = [*((each, first) for each in PREREQUISITES.get(verb, ())), (verb, target)]
    return [(each, where, random.choice(ARGUMENTS[each]).format(peer=peer).strip()) for each, where in steps]


def apply(cluster: Cluster, command: Command, *, saves_checkpoint: bool = False) -> str:
    """Apply a command. Return why it was refused, or an empty string."""
    try:
        if saves_checkpoint or command[0] == dispatch.DRAIN:
            dispatch.do(cluster, *command)
        else:
            act(cluster, *command, now=WallClock().now)
    except (NothingToDo, UnknownTarget) as refusal:
        return str(refusal)
    return ""


def targets_of(cluster: Cluster, kind: str) -> list[str]:
    """Return the cluster's targets of one kind. Those of the kind `machine` do not exist yet."""
    components = cluster.components.values_list("target", flat=True)
    match kind:
        case "etcd" | "nodes":
            return [kind]
        case "nodepool":  # a cluster without pools must refuse it
            return ["nodepool/worker"]
        case "controller":
            return [f"controller/{loop}" for loop in ("deployment", "endpoint-slice", "node", "replicaset")]
        case "member":
            return list(cluster.members.values_list("name", flat=True))
        case "machine":
            names = {f"etcd-{number}" for number in range(4)} | {f"node/worker-{number}" for number in range(1, 5)}
            return sorted(names - {*components, *targets_of(cluster, "member")})
        case "pod" | "service":
            objects = cluster.objects_now.filter(resource=f"{kind}s").order_by("key")
            return [f"{kind}/{namespace}/{name}" for namespace, name in objects.values_list("namespace", "name")]
        case "component":
            return list(components.exclude(kind__in=OWN_VERBS | ELECTING))
    return list(components.filter(kind__in=ELECTING if kind == ELECTED else [kind]))


def _peers(cluster: Cluster, kind: str, verb: str) -> list[str]:
    if kind == "member" or (kind, verb) == ("etcd", "split"):
        return targets_of(cluster, "member")
    if (kind, verb) == ("nodes", "split"):
        return [node.removeprefix("node/") for node in targets_of(cluster, "node")]
    return [*targets_of(cluster, "node"), "apiserver"] if kind == "node" else []
