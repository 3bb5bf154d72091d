"""Stores pending lines. `Home.stored_lines` commits with them, so each is stored once, whichever process finds it."""

import atexit
from contextlib import suppress

from django.db import DatabaseError, connection, transaction

from core.lib.confidential.texts import is_about_secret
from core.models import Cluster, Home, LabRun
from core.terminal.workstation import command_log, pending_lines, user_log, watched_log
from core.terminal.workstation.home import store_history
from core.terminal.workstation.log_masking import Masks, mask_of
from core.terminal.workstation.pending_lines import HOME_KEY, Line

PROCESSES_MAX = 32  # in `Home.stored_lines`


def store(home_id: int | None = None) -> None:
    """Store the lines of this process, or only those of one home directory. Raises DatabaseError."""
    homes = {line.home for line in pending_lines.own(home_id)}
    batches = [pending_lines.find(HOME_KEY.format(home)) for home in homes]
    if connection.vendor == "sqlite":  # on PostgreSQL, one transaction would lock the clusters of a whole class
        batches = [[line for lines in batches for line in lines]]
    for lines in filter(None, batches):
        resolved = [command_log.resolve(line) for line in lines]
        logged = {line.cluster for line in resolved if line.log_text is not None or line.watched_entry}
        _store(resolved, {cluster_id: mask_of(cluster_id) for cluster_id in logged})
        pending_lines.forget(set(lines))


@transaction.atomic
def _store(lines: list[Line], masks: Masks) -> None:
    """Lock clusters, then runs, then home directories, as other writers do. Skip whatever was deleted."""
    clusters = _lock(Cluster, {line.cluster for line in lines if _writes_row_of_cluster(line)})
    runs = _lock(LabRun, {line.run for line in lines if line.run})
    homes = Home.objects.select_for_update().in_bulk({line.home for line in lines})
    lines = [line for line in lines if line.home in homes and line.is_new(homes[line.home].stored_lines)]
    store_history(lines)
    command_log.store([line for line in lines if (line.run in runs if line.run else line.cluster in clusters)], masks)
    user_log.store([line for line in lines if line.user_entry and line.cluster in clusters])
    watched_log.store([line for line in lines if line.watched_entry and line.cluster in clusters], masks)
    for mask in masks.values():
        mask.mask_earlier()
    for line in lines:
        numbers = homes[line.home].stored_lines | {line.process: line.number}
        homes[line.home].stored_lines = dict(sorted(numbers.items(), key=lambda item: item[1])[-PROCESSES_MAX:])
    Home.objects.bulk_update(homes.values(), ["stored_lines"])


def _writes_row_of_cluster(line: Line) -> bool:
    """A line for a drill's log can record an attempt to write a Secret."""
    is_in_log = line.log_text is not None and (not line.run or is_about_secret(line.log_text) or line.is_continuation)
    return bool(line.user_entry or line.watched_entry) or is_in_log


def _lock(model: type[Cluster] | type[LabRun], ids: set[int]) -> set[int]:
    return set(model.objects.select_for_update().filter(pk__in=ids).order_by("pk").values_list("pk", flat=True))


@atexit.register
def _store_at_exit() -> None:
    """A server that stops cancels the tasks of its terminals."""
    with suppress(DatabaseError):
        store()
