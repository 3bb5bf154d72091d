"""The timeline of a debrief: the injection, the first symptom, what the learner did, and the recovery."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

import orjson
from django.db.models import Q, QuerySet

from core.analysis.readmodel.history import written
from core.journal.events import Continued, Intervened
from core.journal.sentences import sentence
from core.lib.kube.events import about, first_seen
from core.lib.kube.resources import CHATTER
from core.lib.kube.times import parse_timestamp
from core.lib.language import marked, tr, translate_noted
from core.models import ClusterObject, DrillEvent, JournalEntry, LabRun, Revision
from core.simulator.engine.clock import WallClock
from core.teaching.attribution.authors import OF_CLIENTS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.results import result_of
from core.teaching.drills.setup import BEFORE, NODES_READY
from core.teaching.drills.steps import Debrief, Ticket
from core.teaching.expressions.cel_context import Mark
from core.teaching.runs.records import record_of
from core.terminal.workstation.command_log import commands_of

WRITES_MAX = 200
WRITE_COLUMNS = ("revision", "time", "actor", "resource", "key", "version", "ends")  # after the time, as for `written`
WAITS = ("run ", "within ", "let ")
TITLES = {
    "injection": marked("The fault was injected"),
    "manifests": marked("The faulty manifests were applied"),
    "symptom": marked("First warning Event"),
    "opened": marked("The ticket was opened"),
    "reported": marked("The ticket reported the first symptom. Kubernetes had recorded no warning."),
    "command": marked("You ran"),
    "write": marked("API write"),
    "button": marked("A fault button was used"),
    "reset": marked("The cluster was restored to an earlier state. API writes before that can be missing."),
    "recovery": marked("Recovery: the repair passed its check"),
    "unrepaired": marked("The drill ended without a confirmed repair"),
    "started": marked("The task was opened"),
    "completed": marked("Every goal passed its check"),
}
IN_TASK = {"opened": "started", "reported": "started", "recovery": "completed"}
OF_INCIDENT = ("injection", "manifests", "symptom", "unrepaired")

Text = str | Callable[[], str]  # a function, if the text depends on the language


@dataclass(frozen=True, slots=True)
class Entry:
    """`seconds` counts from the opening of the drill. `text` may come from the learner, so never treat it as markup."""

    kind: str
    seconds: float
    text: str = ""

    @property
    def title(self) -> str:
        """What happened, in the reader's language."""
        return tr(TITLES[self.kind])

    @property
    def time(self) -> str:
        """Such as `−0:45` or `12:03`."""
        minutes, seconds = divmod(abs(whole := round(self.seconds)), 60)
        return f"{'−' * (whole < 0)}{minutes}:{seconds:02}"


def record_start(run: LabRun, drill: DrillLab) -> None:
    """Store the injection and the first warning after it. Kubernetes deletes Events after an hour."""
    cluster = run.cluster
    commands = [each for each in drill.scripts.setup.commands if not each.command.startswith(WAITS)]
    injected = cluster.started + NODES_READY + (BEFORE if commands else 0)
    text = "\n".join(line for each in commands for line in (each.command, *each.given))
    run.events.create(kind=DrillEvent.Kind.INJECTION, time=injected, revision=0, text=text)
    stored = ClusterObject.objects.filter(cluster=cluster, resource="events").values_list("value", flat=True)
    warnings = [
        (time, f"{about(event).get('kind')} {about(event).get('name')}: {event.get('reason')}: {event.get('message')}")
        for event in map(orjson.loads, stored)
        if event.get("type") == "Warning" and (stamp := first_seen(event))
        if (time := parse_timestamp(stamp)) >= injected
    ]
    if warnings:
        time, text = min(warnings)
        run.events.create(kind=DrillEvent.Kind.SYMPTOM, time=time, revision=0, text=text)


def timeline_of(run: LabRun) -> list[Entry]:
    """Return the entries up to the debrief, or up to now, in the order in which they happened."""
    return read_timeline(run)()


def read_timeline(run: LabRun) -> Callable[[], list[Entry]]:
    """Query the database, and return a function that renders the entries in the current language."""
    opened, ended = record_of(run.steps[Ticket.kind]).began, _end_of(run)
    events = [*run.events.exclude(kind=DrillEvent.Kind.COMMAND).order_by("pk"), *commands_of(run.cluster_id, run.pk)]
    events.sort(key=lambda event: event.kind == DrillEvent.Kind.RECOVERY)  # it follows the commands of its instant
    kinds = {event.kind for event in events}
    found: list[tuple[int, str, float, Text]] = [
        *((event.revision, _kind_of(event), event.time, event.text) for event in events),
        (0, "opened" if DrillEvent.Kind.SYMPTOM in kinds else "reported", opened.time, ""),
        *_history(run, opened, ended),
    ]
    found.sort(key=lambda row: (row[0], row[1] not in ("write", "reset"), row[2]))  # a write begins its revision
    if DrillEvent.Kind.RECOVERY not in kinds and Debrief.kind in run.steps:
        found.append((ended.revision, "unrepaired", ended.time, ""))
    if result_of(run).is_task:
        found = [(at, IN_TASK.get(kind, kind), time, text) for at, kind, time, text in found if kind not in OF_INCIDENT]
    return lambda: [Entry(kind, time - opened.time, _render(text)) for _, kind, time, text in found]


def client_writes(cluster_id: int) -> QuerySet[Any]:
    """Return the writes of people, from any client, oldest first. The rows have the `WRITE_COLUMNS`."""
    writes = Revision.objects.filter(OF_CLIENTS, cluster_id=cluster_id).exclude(resource__in=CHATTER).exclude(actor="")
    return writes.annotate(ends=Q(value__contains='"deletionTimestamp"')).order_by("revision")


def _render(text: Text) -> str:
    return text if isinstance(text, str) else text()


def _end_of(run: LabRun) -> Mark:
    if Debrief.kind in run.steps:
        return record_of(run.steps[Debrief.kind]).began
    return Mark(WallClock().now(run.cluster), run.cluster.revision, run.cluster.journal_seq)


def _kind_of(event: DrillEvent) -> str:
    return "manifests" if event.kind == DrillEvent.Kind.INJECTION and not event.text else event.kind


def _history(run: LabRun, opened: Mark, ended: Mark) -> Iterator[tuple[int, str, float, Text]]:
    """Yield the writes of people, from any client, the fault buttons that they used, and the last reset."""
    during = {"cluster_id": run.cluster_id, "revision__gt": opened.revision, "revision__lte": ended.revision}
    rows = client_writes(run.cluster_id).filter(**during)
    for revision, time, *write in rows.values_list(*WRITE_COLUMNS)[:WRITES_MAX]:
        yield revision, "write", time, partial(sentence, written(*write))
    for entry in JournalEntry.objects.filter(**during, kind=Continued.kind):
        yield entry.revision, "reset", entry.time, ""
    buttons = JournalEntry.objects.filter(cluster_id=run.cluster_id, kind=Intervened.kind, seq__lte=ended.seq)
    for entry in buttons[:WRITES_MAX]:
        if entry.data.get("by") != Intervened.BY_POOL:
            yield entry.revision, "button", entry.time, partial(translate_noted, entry.data.get("message", ""))
