"""Begins a draft: from a cluster, from an uploaded exercise, or as a copy of any exercise."""

from django.contrib import messages
from django.contrib.auth.models import User
from django.db import transaction
from django.http import Http404, HttpRequest

from core.lib.language import marked, tr
from core.models import Cluster, ExerciseDraft
from core.models.turns import turn
from core.teaching.demos.script_registry import captions_of, script_file, script_named
from core.teaching.exercise_format.loading.private_uploads import check_visible
from core.teaching.exercise_format.loading.registry import current_folders
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.starts import start_of
from core.teaching.material import drafts
from core.teaching.material.folders.folder import Files
from core.teaching.material.folders.opening import new_files
from core.teaching.material.published import Kind, Published, digest_of
from core.teaching.parsing.translations import FILES, updated
from core.web.common.access.visitor import visitor_of

TITLES: dict[str, str] = {Kind.LAB: marked("New lab"), Kind.DRILL: marked("New drill"), Kind.DEMO: marked("New demo")}


def from_cluster(request: HttpRequest, kind: str, title: str, cluster: Cluster | None) -> ExerciseDraft:
    """Begin with a cluster as it is now, or with an empty one. Raises Refused or DraftRefused."""
    title = title or tr(TITLES[kind])
    start = start_of(request, cluster) if cluster else _empty_cluster(kind)
    state = {"source": {"cluster": cluster.pk}} if cluster else {}  # a demo's editor offers its past commands
    draft = drafts.create(visitor_of(request).user, kind, new_files(kind, kind, title, start), editor_state=state)
    for sentence in start.omitted:
        messages.warning(request, sentence)
    return draft


def _empty_cluster(kind: str) -> Capture:
    """The sizes are the defaults of each format."""
    if kind == Kind.DRILL:
        return Capture(members=1, workers=2, profile="classroom")
    return Capture(members=3, workers=3, profile="classroom")


def from_upload(user: User | None, published: Published) -> ExerciseDraft:
    """Return the user's draft of an uploaded exercise, and begin one if there is none. Raises DraftRefused."""
    files, kind = published.files, published.kind
    with turn(), transaction.atomic():
        existing = drafts.owned_by(user).filter(upload=published.upload, name=published.name, kind=kind).first()
        link = {"upload": published.upload, "published_digest": digest_of(files)}
        return existing or drafts.create(user, kind, files, published.name, **link)


def follow_upload(draft: ExerciseDraft, published: Published) -> None:
    """Give a draft without changes of its own the files of a newer upload. A running recording is such a change."""
    files = published.files
    digest = digest_of(files)
    if digest == draft.published_digest or published.kind != draft.kind:
        return
    with turn(), transaction.atomic():
        newest = drafts.locked(draft)
        is_recording = newest.cluster_id and newest.editor_state.get("recording")
        if is_recording or digest_of(newest.files) not in (newest.published_digest, digest):
            return
        if newest.files != files:
            drafts.store_files(newest, files)
            drafts.update_state(newest, position=None)  # the working cluster has the earlier manifests
        ExerciseDraft.objects.filter(pk=draft.pk).update(published_digest=digest)
    draft.refresh_from_db()


def as_copy(request: HttpRequest, name: str, *, is_demo: bool) -> ExerciseDraft:
    """Begin with the files of an exercise that the visitor can start, under a free name. Raises Http404, DraftRefused."""
    user = visitor_of(request).user
    if is_demo:
        return drafts.create(user, Kind.DEMO, _demo_files(request, name))
    check_visible(request, name)
    if (folder := current_folders([name]).get(name)) is None:
        raise Http404
    original = Published(folder)
    return drafts.create(user, original.kind, original.files)


def _demo_files(request: HttpRequest, name: str) -> Files:
    """The demos of a folder share their translations, so the copy takes only its own."""
    script = script_named(name, request)
    path = script_file(name)
    files = {f"{name}.txt": path.read_bytes()}
    for code in script.translations.texts:
        catalog = updated(path.parent, code, captions_of([script]))
        catalog[:] = [entry for entry in catalog if not entry.obsolete]
        files[FILES[code]] = str(catalog).encode()
    return files
