"""One run of the sequences: first on the peer, and then on the simulator with each kubectl."""

import secrets
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, nullcontext
from pathlib import Path

from tests.support.compare.differences import Findings
from tests.support.compare.sequences import kubelet, transcripts
from tests.support.compare.sequences.commands import Step, generate
from tests.support.compare.sequences.outcomes import compare
from tests.support.compare.sequences.sides import Kubectl, Outcome, RealSide, SimulatedSide
from tests.support.compare.servers import Call, Peer, stored

LENGTH = 30  # steps
PARALLEL = 8  # sequences on the peer, which mostly wait
NODES = "/api/v1/nodes"


def compare_sequences(peer: Peer, kubectl: Kubectl, seeds: Iterable[int], *, has_nodes: bool, rewrite: bool) -> bool:
    """Print a report, and return whether there is a new difference. Without `has_nodes`, no Pod is scheduled."""
    if peer.send(Call("set up", "GET", NODES)).body["items"]:
        print("No sequence ran: they need a control plane without Nodes.")
        return False
    run = f"compare-{secrets.token_hex(3)}"
    nodes = kubelet.node_names(run) if has_nodes else []
    recorded = transcripts.TRANSCRIPTS if has_nodes else []
    sequences = {str(seed): list(generate(seed, LENGTH)) for seed in seeds}
    sequences |= {path.stem: transcripts.steps_of(path) for path in recorded}
    real = play_on_peer(RealSide(peer, nodes, kubectl), run, sequences)
    for path in recorded if rewrite else ():
        transcripts.check(path, real[path.stem], rewrite=True)
    findings = Findings()
    for name, steps in sequences.items():
        ours = play_simulated(run, nodes, steps, kubectl.home)
        built_in = play_simulated(run, nodes, steps)
        for part, sides in (("server", (real[name], ours)), ("client", (ours, built_in))):
            for index, difference in compare(*sides):
                findings.add(f"{part} {name}:{index + 1} {steps[index].line}", difference)
    print(*findings.report(), sep="\n")
    print("Peer:", peer.send(Call("set up", "GET", "/version")).body["gitVersion"])
    print(kubectl.run(["version", "--client"])[0].splitlines()[0])
    print(
        f"{sum(map(len, sequences.values()))} steps, {len(nodes)} Nodes, {len(findings.new)} groups of new differences"
    )
    return bool(findings.new)


def play_on_peer(side: RealSide, run: str, sequences: dict[str, list[Step]]) -> dict[str, list[Outcome]]:
    namespaces = [f"{run}-{number}" for number in range(len(sequences))]
    with ExitStack() as stack, ThreadPoolExecutor(PARALLEL) as threads:
        for node in side.nodes:
            stack.enter_context(stored(side.server, NODES, {"metadata": {"name": node}}))
        side.await_nodes()
        return dict(zip(sequences, threads.map(side.play, namespaces, sequences.values()), strict=True))


def play_simulated(run: str, nodes: Sequence[str], steps: list[Step], home: Path | None = None) -> list[Outcome]:
    """Use the real kubectl if it has a `home`, and otherwise the built-in one."""
    side = SimulatedSide(nodes)
    with side.using_real_kubectl(home) if home else nullcontext():
        outcomes = side.play(f"{run}-0", steps)
    side.world.cluster.delete()
    return outcomes
