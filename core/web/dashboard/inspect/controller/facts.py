"""What control loops did, as far as somebody looked then and it is not long ago."""

from dataclasses import dataclass
from itertools import groupby
from sys import modules

from core.analysis.gaps import loop_unavailability
from core.analysis.readmodel.cluster_view import ClusterView, NothingThere, Past
from core.journal.events import Reconciled
from core.kubernetes.cloud import REGISTRY as CLOUD
from core.kubernetes.cloud import is_installed
from core.kubernetes.controllers import REGISTRY as CONTROLLERS
from core.lib.language import tr
from core.web.dashboard.inspect.controller.queue import Queue, noted, queue_of
from core.web.dashboard.inspect.failing import Failure, failures_of
from core.web.dashboard.inspect.last_work import LastWork, of_controller
from core.web.dashboard.inspect.replicas import ALONE, Replicas, replicas
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability, active_instance, unavailability_of
from core.web.dashboard.inspect.watching import Watcher, Woken, watcher, woken

MANAGERS = {
    # the process, as a fault names it → its control loops
    "controller-manager": {loop.name: loop for loop in CONTROLLERS.values()},
    "cloud-controller-manager": {loop.name: loop for loop in CLOUD.values()},
}
LOOPS = {name: loop for loops in MANAGERS.values() for name, loop in loops.items()}
LOOKED_AT, SHOWN = 40, 16  # entries of one loop, and rows they become
LOOKED_AT_OF_ALL = 60
SIMULTANEOUS = 0.001  # seconds
DEPTH = len(("core", "kubernetes", "controllers", "workloads", "replicaset"))


Reconciliation = Past[Reconciled]
"""A key that a control loop handled."""


@dataclass(frozen=True, slots=True)
class Run:
    """The newest of `times` equal reconciliations in a row. If `is_open`, there may have been more before them."""

    reconciliation: Reconciliation
    times: int = 1
    is_open: bool = False


@dataclass(frozen=True, slots=True)
class Controller:
    """One control loop of the process `manager`.

    silence   why that is not at work or not heard, if so
    queue     None when nothing of it was noted
    woken     the change that made it do what it did last
    """

    name: str
    manager: str = "controller-manager"
    silence: Unavailability | None = None
    failures: tuple[Failure, ...] = ()
    runs: tuple[Run, ...] = ()
    queue: Queue | None = None
    woken: Woken | None = None


@dataclass(frozen=True, slots=True)
class Loop:
    """A control loop in the list of all: what it did last, the error it fails with, if it does, and its queue.

    `last` is its newest recorded reconcile, unless that is older than its `stored` write.
    """

    name: str
    last: Reconciliation | None = None
    error: str = ""
    queue: Queue | None = None
    stored: LastWork | None = None


@dataclass(frozen=True, slots=True)
class Manager:
    """A process that runs control loops; `name` as a fault names it."""

    name: str
    state: str
    silence: Unavailability | None = None
    failures: tuple[Failure, ...] = ()
    loops: tuple[Loop, ...] = ()
    replicas: Replicas = ALONE
    watcher: Watcher | None = None


def read(view: ClusterView, name: str) -> Controller:
    """Raises NothingThere."""
    if name not in LOOPS:
        raise NothingThere(tr("unknown controller {name!r}; choose from: {known}", name=name, known=", ".join(LOOPS)))
    home = next(manager for manager, loops in MANAGERS.items() if name in loops)
    reconciliations = reconciliations_of(view, home, LOOKED_AT, loop=name)
    failures, queue = failures_of(view, home, loop=name), queue_of(noted(view, home), name)
    silence = loop_unavailability(view, home, name)
    if silence and silence.failure_point in (FailurePoint.LOOP, FailurePoint.MANUAL_ROLE):
        queue = None  # it ended with the process that had it
    cause = woken(view, reconciliations[0].event.cause) if reconciliations else None
    return Controller(name, home, silence, failures, runs(reconciliations, LOOKED_AT)[:SHOWN], queue, cause)


def manager(view: ClusterView, name: str) -> Manager:
    """One of `MANAGERS`. Raises NothingThere."""
    if name not in MANAGERS:
        raise NothingThere(
            tr("unknown controller manager {name!r}; choose from: {known}", name=name, known=", ".join(MANAGERS))
        )
    silence, failures = unavailability_of(view, name), failures_of(view, name)
    state, all_ = active_instance(view, view.part(name)).state, replicas(view, name)
    return Manager(name, state, silence, failures, loops(view, name), all_, watcher(view, all_.leader or name))


def loops(view: ClusterView, manager: str) -> tuple[Loop, ...]:
    """Each control loop of a process, with what it did last."""
    latest: dict[str, Reconciliation] = {}
    for reconciliation in reconciliations_of(view, manager, LOOKED_AT_OF_ALL):
        latest.setdefault(reconciliation.event.loop, reconciliation)
    errors = {name: next(iter(failures_of(view, manager, loop=name)), None) for name in installed(view, manager)}
    queues = noted(view, manager)
    stored = {name: of_controller(view, name) for name in errors}
    latest = {name: last for name, last in latest.items() if not _is_superseded(last, stored.get(name))}
    return tuple(
        Loop(name, latest.get(name), error.error if error else "", queue_of(queues, name), stored[name])
        for name, error in errors.items()
    )


def _is_superseded(reconcile: Past[Reconciled], stored: LastWork | None) -> bool:
    """Whether the controller has written since, while no dashboard was open. A shared account does not prove that."""
    if stored is None or stored.age is None or stored.account:
        return False
    return stored.age + SIMULTANEOUS < reconcile.age


def installed(view: ClusterView, manager: str) -> list[str]:
    """Return the names of the controllers that a process runs in this cluster."""
    without = view.cluster.missing_addons
    return [
        name for name, loop in MANAGERS[manager].items() if loop not in CLOUD.values() or is_installed(loop, without)
    ]


def reconciliations_of(view: ClusterView, manager: str, most: int, **fields: str) -> list[Reconciliation]:
    """What its loops did, whichever of its processes led then; newest first."""
    found = [
        reconciliation
        for process in replicas(view, manager).processes
        for reconciliation in view.journal(Reconciled, most=most, target=process.target, **fields)
    ]
    return sorted(found, key=lambda reconciliation: reconciliation.age)[:most]


def runs(reconciliations: list[Reconciliation], most: int) -> tuple[Run, ...]:
    """Merge equal reconciliations in a row. Only `most` were read, so the last run can be longer than what was found."""
    alike = [list(run) for _, run in groupby(reconciliations, key=_summary)]
    last = len(alike) - 1
    return tuple(
        Run(run[0], len(run), is_open=number == last and len(reconciliations) == most)
        for number, run in enumerate(alike)
    )


def _summary(reconciliation: Reconciliation) -> tuple[object, ...]:
    event = reconciliation.event
    return event.key, event.note, event.writes, event.found


def purpose(name: str) -> str:
    """What a controller is for: the first paragraph of its manual, the docstring of its file or of its folder."""
    manual = modules[".".join(LOOPS[name].__module__.split(".")[:DEPTH])].__doc__ or ""
    return " ".join(manual.replace("`", "").strip().split("\n\n")[0].split())
