"""Adds Pods, a port or a peer to each NetworkPolicy that the repair changes."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.teaching.drills.guard_rails import reference
from core.teaching.drills.mutants.mutant import Mutant, patch_command, target_of
from core.teaching.drills.mutants.solution import Solution

PEERS = {"ingress": "from", "egress": "to"}
EXTRA_PORT = {"port": 4443}
EXTRA_PEER = {"namespaceSelector": {"matchLabels": {NAMESPACE_NAME: "kube-public"}}}


def mutate(solution: Solution) -> Iterator[Mutant]:
    """No Pod uses the extra port or namespace, so a goal that only tries connections does not notice them."""
    for policy in solution.changed(["NetworkPolicy"], ["spec"]):
        for name, path, value in _additions(policy["spec"]):
            command = patch_command(target_of(policy), [{"op": "add", "path": path, "value": value}], "json")
            yield solution.followed_by(f"{name} of {reference(policy)}", command)


def _additions(spec: Obj) -> Iterator[tuple[str, str, Obj]]:
    """A rule without ports or peers already allows all of them."""
    if spec.get("podSelector"):
        yield "podSelector", "/spec/podSelector", {}
    for direction, peers in PEERS.items():
        for index, rule in enumerate(spec.get(direction) or ()):
            if rule.get("ports"):
                yield f"{direction}[{index}].ports", f"/spec/{direction}/{index}/ports/-", EXTRA_PORT
            if rule.get(peers):
                yield f"{direction}[{index}].{peers}", f"/spec/{direction}/{index}/{peers}/-", EXTRA_PEER
