"""The client library of the simulated components, modeled on client-go.

Components reach cluster state only through this package. The methods of `Client` are coroutines that yield a `Call`, so
a component does no I/O, and the engine can batch the calls of many reconciliations. `Informer` is a list-and-watch
cache with indexes and handlers. `WorkQueue` deduplicates, delays and rate-limits keys. `Recorder` writes Events, and
`Reconciler` is the base of every control loop. The caller supplies the transport to the API server.

Upstream: `k8s.io/client-go`, and `pkg/reconcile` of controller-runtime. Ours has no HTTP, threads or typed objects:
objects are dicts, and the engine runs all control loops in virtual time.

Start with: `reconciler.py`.
"""

from core.kubernetes.client.agenda import Agenda
from core.kubernetes.client.calls import Call, Client
from core.kubernetes.client.delivery import Delivery
from core.kubernetes.client.informer import Informer, Informers
from core.kubernetes.client.leaderelection import LeaderElection
from core.kubernetes.client.loopid import LoopId
from core.kubernetes.client.reconciler import DONE, Context, Phase, Reconciler, Result, again
from core.kubernetes.client.recorder import Recorder
from core.kubernetes.client.series import SeriesRecorder
from core.kubernetes.client.transport import Transport
from core.kubernetes.client.workqueue import Queue, WorkQueue

__all__ = [
    "DONE",
    "Agenda",
    "Call",
    "Client",
    "Context",
    "Delivery",
    "Informer",
    "Informers",
    "LeaderElection",
    "LoopId",
    "Phase",
    "Queue",
    "Reconciler",
    "Recorder",
    "Result",
    "SeriesRecorder",
    "Transport",
    "WorkQueue",
    "again",
]
