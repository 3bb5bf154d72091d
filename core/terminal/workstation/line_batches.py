"""Stores pending lines. `Home.stored_lines` commits with them, so each is stored once, whichever process finds it."""

import atexit
from contextlib import nullcontext, suppress

from django.db import DatabaseError, connection, transaction

from core.models import Cluster, Home, LabRun
from core.terminal.workstation import command_log, pending_lines
from core.terminal.workstation.home import store_history
from core.terminal.workstation.pending_lines import HOME_KEY, Line

PROCESSES_MAX = 32  # in `Home.stored_lines`


def store(home_id: int | None = None) -> None:
    """Store the lines of this process, or only those of one home directory. Raises DatabaseError."""
    homes = {line.home for line in pending_lines.own(home_id)}
    batch = {home: pending_lines.find(HOME_KEY.format(home)) for home in homes}
    if not batch:
        return
    # On PostgreSQL, one transaction would lock the clusters of a whole class.
    with transaction.atomic() if connection.vendor == "sqlite" else nullcontext():
        for home, lines in batch.items():
            _store_in_home(home, lines)
    pending_lines.forget({line for lines in batch.values() for line in lines})


@transaction.atomic(savepoint=False)
def _store_in_home(home_id: int, lines: list[Line]) -> None:
    """Lock clusters, then runs, then the home directory, as other writers do. Skip whatever was deleted."""
    clusters = _lock(Cluster, {line.cluster for line in lines if line.log_text is not None and not line.run})
    runs = _lock(LabRun, {line.run for line in lines if line.run})
    if (home := Home.objects.select_for_update().filter(pk=home_id).first()) is None:
        return
    lines = [line for line in lines if line.is_new(home.stored_lines)]
    store_history(home_id, lines)
    for line in lines:
        if line.run in runs if line.run else line.cluster in clusters:
            command_log.store(line)
        home.stored_lines[line.process] = line.number
    home.stored_lines = dict(sorted(home.stored_lines.items(), key=lambda item: item[1])[-PROCESSES_MAX:])
    home.save(update_fields=["stored_lines"])


def _lock(model: type[Cluster] | type[LabRun], ids: set[int]) -> set[int]:
    return set(model.objects.select_for_update().filter(pk__in=ids).order_by("pk").values_list("pk", flat=True))


@atexit.register
def _store_at_exit() -> None:
    """A server that stops cancels the tasks of its terminals."""
    with suppress(DatabaseError):
        store()
