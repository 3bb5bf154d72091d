"""The cluster in which an author records a draft. A replay brings it to the start of any part."""

from collections.abc import Callable
from typing import Any

from django.db import transaction
from django.db.models import Q
from django.http import HttpRequest

from core.lib.language import marked, tr, translate_noted
from core.linux.kernel.inodes import Tree
from core.models import Cluster, ExerciseDraft, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import wall_time
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.client import JobClient
from core.teaching.drills.jobs import LEAD
from core.teaching.material import drafts, replays
from core.teaching.material.draft_clusters import delete_clusters, delete_idle_clusters
from core.teaching.material.folders.demo import DemoFolder
from core.teaching.material.folders.drill import DrillFolder
from core.teaching.material.folders.folder import CannotEdit, ExerciseFolder
from core.teaching.material.folders.on_disk import written
from core.teaching.material.replays import Reached, Stopped
from core.teaching.runs.prepared_state import OWN_STATE
from core.teaching.scripts import jobs
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.home import HomeDirectory, home_of_user
from core.terminal.workstation.supplied_files import FilesRefused, supply_to
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.pages import is_connected
from core.web.dashboard import gallery

HEALTHY, BROKEN = "healthy", "broken"  # the two positions of a drill
EMPTY = Beginning(members=1, workers=2, profile="classroom", objects=())
DRILL_PARTS = {
    "setup": marked("Fault"),
    "ticket": marked("Ticket"),
    "repair": marked("Repair"),
    "cause": marked("Cause"),
    "debrief": marked("Debrief"),
}
DETAILS_MAX = 400  # characters


class NotOpened(CannotEdit):
    """The replay has failed, and the cluster is unchanged. The message is translated."""


def ensure(draft: ExerciseDraft) -> Cluster:
    """Return the working cluster, and keep it awake. A new one is empty until `open_at`."""
    cluster = _cluster_of(draft)
    suspension.touch(cluster)
    return cluster


def open_at(request: HttpRequest, draft: ExerciseDraft, key: str | None) -> list[str]:
    """Bring the cluster and the home directory to the start of a part, or of the first. Raises NotOpened.

    A scene of a demo is played too, because the audience reads its caption afterward.
    Return the new paths of the author's files that the replay's files have displaced.
    """
    cluster = _cluster_of(draft)
    reached = replay(request, draft, key, cluster)
    with turn(), transaction.atomic():
        backups = supply_files(draft, cluster, reached.files)
        _replace(cluster, reached)
    return backups


def _cluster_of(draft: ExerciseDraft) -> Cluster:
    """If two tabs create one, the first is kept."""
    if cluster := Cluster.objects.filter(draft=draft).first():
        draft.cluster = cluster
        return cluster
    delete_idle_clusters(draft)
    cluster = gallery.begin_with_free_name(EMPTY, f"draft-{draft.name}")
    with turn():
        is_first = ExerciseDraft.objects.filter(pk=draft.pk, cluster=None).update(cluster=cluster)
    if not is_first:
        delete_clusters([cluster.pk])
        with turn(), transaction.atomic():
            drafts.locked(draft)  # raises Http404 if the draft has been deleted
        return _cluster_of(draft)
    draft.cluster = cluster
    return cluster


def replay(
    request: HttpRequest, draft: ExerciseDraft, key: str | None, cluster: Cluster, *, runs_setup: bool = True
) -> Reached:
    """Return a state for `cluster` at the start of a part. `runs_setup` is about that part. Raises NotOpened."""
    folder = drafts.folder_of(draft)
    start = wall_time() // 60 * 60 - LEAD
    if isinstance(folder, DrillFolder):
        files = folder.files if key == BROKEN else folder.without_fault().files
        with written(draft.name, files) as path:
            return _call(request, folder, replays.play_drill, path, start)
    if isinstance(folder, DemoFolder):
        with written(draft.name, folder.playable_until(key).files) as path:
            return _call(request, folder, replays.play_demo, path / folder.file)
    place = 0 if key is None else folder.index_of(key)
    with written(draft.name, folder.files) as path:
        return _call(request, folder, replays.play_lab, path, folder.parts[: place + 1], cluster, start, runs_setup)


def _call(request: HttpRequest, folder: ExerciseFolder, job: Callable[..., Reached | Stopped], *given: Any) -> Reached:
    try:
        with jobs.using(JobClient("set-up", requester_for(visitor_of(request)), is_connected)):
            result = jobs.call(job, *given)
    except jobs.JobFailed as error:
        result = Stopped(None, str(error))
    if isinstance(result, Reached):
        return result
    details = translate_noted(result.details)[:DETAILS_MAX]
    if result.place is None:
        raise NotOpened(tr("The cluster of this exercise cannot start: {details}", details=details))
    message = tr(
        "The cluster cannot get here, because “{title}” fails. Correct that first. {details}",
        title=title_at(folder, result.place),
        details=details,
    )
    raise NotOpened(message)


def title_at(folder: ExerciseFolder, place: int) -> str:
    """Return what the author calls a part."""
    if folder.kind == ExerciseDraft.Kind.DEMO or place >= len(folder.parts):
        return tr("Scene {number}", number=place + 1)
    if folder.kind == ExerciseDraft.Kind.DRILL:
        return tr(DRILL_PARTS.get(folder.parts[place].kind, DRILL_PARTS["setup"]))
    return str(folder.parts[place].fields.get("title") or tr("Step {number}", number=place + 1))


def supply_files(draft: ExerciseDraft, cluster: Cluster, files: Tree) -> list[str]:
    """Write a replay's files in the caller's transaction, and return the backups of the author's. Raises NotOpened."""
    earlier = drafts.locked(draft).supplied_files
    home = HomeDirectory(home_of_user(draft.owner))
    home.reload()
    wanted = {path: inode for path, inode in files.items() if path not in ("/", HISTORY)}
    try:
        supplied = supply_to(home, cluster, wanted, earlier)
    except FilesRefused as error:
        raise NotOpened(translate_noted(str(error))) from None
    ExerciseDraft.objects.filter(pk=draft.pk).update(supplied_files=supplied.digests)
    return supplied.backups


def _replace(cluster: Cluster, reached: Reached) -> None:
    """*Reset* then returns to the replay's state. A checkpoint keeps the state that it has replaced."""
    own = checkpoints.present(cluster)
    restart_from(cluster, reached.checkpoint)
    checkpoints.keep(cluster, SavedCheckpoint.Why.ASKED, OWN_STATE, found=own)


def restart_from(cluster: Cluster, state: Checkpoint, first: Checkpoint | None = None) -> None:
    """Give a cluster a state, and make that or `first` its first checkpoint. Only the author's own checkpoints stay."""
    cluster.checkpoints.filter(~Q(why=SavedCheckpoint.Why.ASKED) | Q(about=OWN_STATE)).delete()
    forks.reset(cluster, state)
    checkpoints.keep(cluster, SavedCheckpoint.Why.BEGUN, found=first)
