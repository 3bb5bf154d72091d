"""What each process is, and what follows when it is killed. The times are those of the supervisor and the sweep."""

import socket
from typing import NamedTuple

from core.journal.tail import POLL
from core.lib.instance.broker import SWEEP_EVERY
from core.lib.language import marked, tr
from core.simulator.processes.supervisor import RESTART_PAUSE
from core.simulator.processes.timers import LOOKAHEAD
from core.simulator.processes.worker_status import Broker
from core.web.dashboard.inspect.panel import Why, well, wrong
from core.web.dashboard.inspect.workers.facts import Crew, Driver
from core.web.dashboard.templatetags.formatting import span

SOON, LATE = RESTART_PAUSE
TIMES = {"soon": SOON, "late": LATE, "sweep": SWEEP_EVERY, "lookahead": LOOKAHEAD, "poll": POLL}
"""Seconds, by the names that they have in the sentences below."""
RESTARTED = marked("The supervisor restarts it after {soon:g} s, or after up to {late:g} s if it keeps crashing.")
NOT_RESTARTED = marked("No supervisor manages this process, so you must restart it yourself.")


class About(NamedTuple):
    """What a process is, and what follows when it is killed."""

    what: str
    killed: str


PROCESSES = {
    "worker": About(
        marked("a Celery worker that runs the control plane and the nodes of its clusters"),
        marked(
            "Its clusters stop until a worker loads them from the database. The simulator holds their clocks "
            "meanwhile, so no node becomes NotReady, and no container restarts."
        ),
    ),
    "web": About(
        marked("a process that serves the dashboard (Daphne) and the Kubernetes API (Uvicorn)"),
        marked(
            "Unless another web process runs, the dashboard and the API are unavailable until it restarts. Open pages "
            "reconnect automatically, and kubectl watches end. The workers keep running."
        ),
    ),
    "beat": About(
        marked("Celery beat: schedules a sweep for pending work every {sweep:g} s"),
        marked("Timers that are more than {lookahead:g} s away and lost wake-ups are delayed until it restarts."),
    ),
    "redis": About(
        marked("the Celery broker, worker wake-ups and the Channels layer"),
        marked(
            "Workers get no wake-ups until it restarts, and then they reload their state. Writes still succeed, "
            "and dashboards poll every {poll:g} s. Redis holds no durable state."
        ),
    ),
}


def why(crew: Crew) -> Why:
    """The sentence on top."""
    gone = next((one for one in crew.drivers if one.is_own and one.is_gone), None)
    if crew.broker is None:
        return wrong(
            tr(
                "Why is the cluster stalled? Redis is not responding, so the workers get no wake-ups. Writes still "
                "succeed."
            )
        )
    if gone:
        return wrong(tr("Why is the cluster stalled? No worker is running it: {worker}.", worker=worker(gone)))
    if crew.is_paused:
        return well(
            tr(
                "Why are they idle? The cluster is paused. When you step the clock, the process that handles your "
                "request runs the cluster."
            )
        )
    return well(
        tr(
            "What do they do? One Celery worker runs this cluster. It wakes up on a commit or a "
            "timer, works in time slices of {slice:g} s, and then waits. All durable state is in the database, "
            "so you can kill a worker at any time.",
            slice=crew.slice,
        )
    )


def worker(driver: Driver) -> str:
    """Return the process that drives the cluster, such as `worker@host:7`."""
    post = driver.post
    if post.pid is None:
        return tr("stepped manually") if post.host == "stepper" else tr("no worker yet")
    if driver.is_gone:
        return tr("process {pid} has exited", pid=post.pid)
    if driver.is_running:
        return post.worker
    return tr(
        "{worker} (on {host}, not visible from {here})", worker=post.worker, host=post.host, here=socket.gethostname()
    )


def due(seconds: float | None) -> str:
    """When a cluster is driven next: wall seconds from now; None: only an event wakes it; infinite: the clock stands."""
    if seconds is None:
        return tr("when something changes")
    if seconds == float("inf"):
        return tr("when the cluster resumes")
    return tr("in {span}", span=span(seconds)) if seconds >= 1 else tr("now")


def woken(broker: Broker, queue: str) -> str:
    """Return the note for the queue that gets this cluster's wake-ups, and an empty string for any other."""
    if queue != broker.home:
        return ""
    return tr("serves this cluster, woken just now") if broker.is_woken else tr("serves this cluster")


def what(process: str) -> str:
    """What it is."""
    return tr(PROCESSES[process].what, **TIMES)


def killed(crew: Crew, process: str) -> str:
    """What follows when it is killed."""
    then = RESTARTED if process in crew.watched else NOT_RESTARTED
    return f"{tr(PROCESSES[process].killed, **TIMES)} {tr(then, **TIMES)}"
