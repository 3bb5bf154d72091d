"""Runs one history in a process that has its own database."""

import gc
import signal
import time
import traceback
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from bench.inline import temporary_database
from core.simulator.engine.memory import GC_THRESHOLDS

CPU_MAX = 60  # seconds for one history, after which it counts as an endless loop


class Outcome(NamedTuple):
    """`steps` counts the faults and operations that took effect. `failure` is empty if the history passed."""

    steps: Counter[str]
    failure: str
    cpu_seconds: float


@contextmanager
def prepared_process() -> Iterator[None]:
    """Set up Django and a database, and manage memory as a worker does."""
    with temporary_database():
        import tests.support.histories.history  # noqa: F401 (the collector can skip what is loaded before `freeze`)

        gc.freeze()
        gc.set_threshold(*GC_THRESHOLDS)
        yield


def run_seed(seed: int, *, is_verbose: bool = False) -> Outcome:
    """Run the history of a seed. With `is_verbose`, print each step."""
    from tests.support.histories.history import Violation, play_seed

    signal.signal(signal.SIGVTALRM, _time_out)
    signal.setitimer(signal.ITIMER_VIRTUAL, CPU_MAX)
    steps, failure, started = Counter[str](), "", time.process_time()
    try:
        steps.update(play_seed(seed, print if is_verbose else lambda line: None))
    except Exception as error:
        reason = error if isinstance(error, Violation) else traceback.format_exc(limit=-8, chain=False)
        failure = f"seed {seed} FAILED: {reason}\n  replay it with: make histories HISTORIES={seed}"
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return Outcome(steps, failure, time.process_time() - started)


def _time_out(*_: object) -> None:
    raise TimeoutError(f"the history took more than {CPU_MAX} s of CPU time")
