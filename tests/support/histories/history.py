"""One history: random steps, healing, and the checks. The same seed and code give the same history."""

import logging
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from logging.handlers import BufferingHandler
from random import Random

from core.simulator.engine import pacing
from tests.support.histories import checks, faults, healing
from tests.support.histories.baselines import POOL_SHAPES, SHAPES, Baseline, Shape, baseline_of
from tests.support.histories.instance import INSTANT, Instance, running
from tests.support.histories.operations import WEIGHTS, change_pool
from tests.support.histories.snapshot import LOAD_WINDOW, Snapshot
from tests.support.histories.writes import Client

STEPS = 8
POOL_EVERY = 11  # seeds; odd, so that these seeds use both of `POOL_SHAPES`
PAUSES = {0.02: 30, 0.5: 30, 3.0: 25, 15.0: 11, 80.0: 4}  # the most seconds after a step → its weight
OUTAGES = [(kind, verb) for kind, verb in faults.FAULTS if verb in ("kill", "pause", "partition", "terminate")]
CONVERGENCE_MAX = 900.0  # seconds; a forced detach takes 6 minutes, and a container's backoff 5 more


class Violation(AssertionError):
    """The cluster failed a check."""


class History:
    """`counts` has the steps that took effect, and `log` receives a line for each step."""

    def __init__(self, instance: Instance, baseline: Baseline, log: Callable[[str], None]) -> None:
        self.instance, self.random, self.baseline = instance, instance.random, baseline
        self.client = Client(instance)
        self.counts: Counter[str] = Counter()
        self.errors = BufferingHandler(capacity=10**9)
        self.errors.setLevel(logging.WARNING)
        self._log = log

    def play(self) -> None:
        """Raise Violation, or the exception of a worker or an operation."""
        for _ in range(STEPS):
            self.step()
        self.converge()
        self.verify()

    def step(self) -> None:
        """Inject a fault, end one, or run an operation."""
        cluster, choice = self.instance.cluster, self.random.random()
        if choice < 0.5:
            self.inject(*self.random.choice(OUTAGES if choice < 0.12 else faults.FAULTS))
            return
        if choice < 0.6 and (commands := healing.undo_commands(cluster)):
            self.apply(self.random.choice(commands))
        else:
            self.operate(*self.random.choices(list(WEIGHTS), list(WEIGHTS.values())))
        self._write_and_wait()

    def disturb_pool(self) -> None:
        """Change the node pool while its new machines fail. The fault may outlast this step."""
        self.inject("nodepool", self.random.choice(("fail-create", "fail-join")))
        self.operate(change_pool)
        self.step()
        self.inject("nodepool", self.random.choice([verb for kind, verb in faults.FAULTS if kind == "nodepool"]))

    def inject(self, kind: str, verb: str) -> None:
        """Apply a verb to a random target of this kind."""
        for command in faults.draw(self.instance.cluster, self.random, kind, verb):
            if self.apply(command, saves_checkpoint=self.random.random() < 0.05) and command[0] == verb:
                self.counts[f"{verb} {kind}"] += 1
            self._write_and_wait()

    def operate(self, operation: Callable[[Instance, Client], str]) -> None:
        """Run one of `operations`."""
        self.log(f"{operation.__name__} {operation(self.instance, self.client)}")
        self.counts[operation.__name__] += 1

    def apply(self, command: faults.Command, *, saves_checkpoint: bool = False) -> bool:
        """Return whether the cluster accepted the command."""
        refusal = faults.apply(self.instance.cluster, command, saves_checkpoint=saves_checkpoint)
        self.log(" ".join(command) + (f" (refused: {refusal})" if refusal else ""))
        return not refusal

    def converge(self) -> None:
        """Heal the cluster, and wait until it passes all checks."""
        self.log("healing")
        self._wait_for(self._heal)
        self._wait_for(self._check)

    def verify(self) -> None:
        """Check that the cluster serves steady load, and has kept the client's writes."""
        self.instance.kill = None
        self.apply(("load", "service/default/web", "20"))
        self.run(LOAD_WINDOW + 2)
        _require(checks.load_is_served(self.snapshot()))
        self._wait_for(self._check)
        configmaps = self.snapshot().all("configmaps")
        _require(self.client.violations([each["metadata"]["name"] for each in configmaps]))
        self.counts["workers killed"] = self.instance.killed

    def run(self, seconds: float) -> None:
        """Let time pass. The product logs every crashed loop and every internal error of a program or a request."""
        self.instance.run(seconds)
        self.client.follow_up()
        _require(f"internal error: {self.errors.format(record)}" for record in self.errors.buffer)

    def snapshot(self) -> Snapshot:
        return Snapshot(self.instance, self.baseline.volume_text)

    def log(self, text: str) -> None:
        self._log(f"{self.instance.now - self.instance.started:8.3f} {text}")

    def _write_and_wait(self) -> None:
        self.instance.wall += INSTANT
        self.client.write()
        (most,) = self.random.choices(list(PAUSES), list(PAUSES.values()))
        self.run(self.random.uniform(most / 2, most))

    def _wait_for(self, find_violation: Callable[[], str]) -> None:
        began = self.instance.wall
        while violation := find_violation():
            waited = self.instance.wall - began
            if waited >= CONVERGENCE_MAX:
                raise Violation(violation)
            self.log(f"waiting: {violation}")
            self.run(min(max(8, waited / 2), 60))

    def _check(self) -> str:
        return checks.first_violation(self.snapshot())

    def _heal(self) -> str:
        """Return what needed repair, if anything. Some repairs have to wait for others, such as for a quorum."""
        cluster = self.instance.cluster
        commands = [*healing.undo_commands(cluster), *healing.replacements(cluster)]
        for command in commands:
            self.apply(command)
        return f"faults remain: {' '.join(commands[0])}" if commands else healing.uncordon(self.client)


@contextmanager
def history_of(seed: int, log: Callable[[str], None] = print, shapes: Sequence[Shape] = SHAPES) -> Iterator[History]:
    """Yield the history of a seed, before its first step."""
    shape = shapes[seed % len(shapes)]
    log(f"seed {seed}: {shape}")
    baseline = baseline_of(shape)
    with running(Random(seed)) as instance:
        instance.started = instance.wall = baseline.state.time
        instance.switch_to(baseline.copy())
        pacing.begin(instance.cluster, instance.wall)
        history = History(instance, baseline, log)
        logging.getLogger("core").addHandler(history.errors)
        try:
            history.run(instance.random.uniform(0.1, 5))
            yield history
        finally:
            logging.getLogger("core").removeHandler(history.errors)


def play_seed(seed: int, log: Callable[[str], None] = print) -> Counter[str]:
    """Play a history of `make histories`, and return the steps that took effect."""
    has_pool = (seed + 1) % POOL_EVERY == 0
    with history_of(seed, log, POOL_SHAPES if has_pool else SHAPES) as history:
        if has_pool:
            history.disturb_pool()
        history.play()
    return history.counts


def _require(violations: Iterable[str]) -> None:
    for violation in violations:
        raise Violation(violation)
