"""The panel of the workers."""

from typing import Any, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, trn
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.workers import facts, words
from core.web.dashboard.templatetags.formatting import ago, span


def workers(view: ClusterView, subject: str) -> Panel:
    """There is one list; `subject` is empty."""
    found = facts.read(view.cluster)
    return Panel(
        kick="Celery",
        title=tr("Worker processes"),
        tone="ctl",
        why=words.why(found),
        figures=figures(found),
        commands=("kubectl -n kube-system get pods -o wide", "kubectl -n kube-system get leases"),
        facts=found,
        rows={
            "drivers": list(map(worker_row, found.drivers)),
            "queues": queues(found),
            "processes": [process(found, name) for name in words.PROCESSES],
        },
    )


def figures(found: facts.Crew) -> tuple[tuple[str, Any], ...]:
    """Of the broker."""
    if found.broker is None:
        return (("Redis", tr("not responding")),)
    swept = tr("none recorded") if found.swept is None else ago(found.swept)
    redis = tr("{version}, up for {span}", version=found.broker.version, span=span(found.broker.uptime))
    return ("Redis", redis), (tr("last sweep"), swept)


class WorkerRow(NamedTuple):
    """A cluster and its worker, formatted for a table."""

    cluster: str
    is_own: bool
    worker: str
    is_gone: bool
    epoch: int
    since: str
    driven: str
    due: str


def worker_row(driver: facts.Driver) -> WorkerRow:
    """Format a cluster's worker for the panel and the text view."""
    post = driver.post
    since = tr("not recorded") if driver.since is None else ago(driver.since)
    return WorkerRow(
        post.cluster,
        driver.is_own,
        words.worker(driver),
        driver.is_gone,
        post.epoch,
        since,
        ago(driver.driven),
        words.due(post.due),
    )


def queues(found: facts.Crew) -> list[tuple[str, str, str]]:
    """Each queue, what waits in it, and whose wake-ups go there."""
    broker = found.broker
    if broker is None:
        return []
    return [
        (queue, trn("{count} cluster waiting", "{count} clusters waiting", length), words.woken(broker, queue))
        for queue, length in sorted(broker.queues.items())
    ]


def process(found: facts.Crew, name: str) -> tuple[str, str, str, str]:
    """What it is, the command that kills it, and what then happens; only of processes of this machine."""
    what = words.what(name)
    if name not in found.pids:
        return name, what, "", ""
    return name, what, f"kill -9 {found.pids[name]}", words.killed(found, name)
