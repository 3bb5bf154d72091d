"""Publishes a draft as an upload. Nothing else changes what students get."""

import io
import threading
from functools import partial
from pathlib import Path
from typing import NamedTuple

from django.db import transaction

from core.lib.language import tr, translate_noted
from core.models import ExerciseDraft
from core.models.turns import turn
from core.simulator.jobs.protocol import JobFailed
from core.teaching.authoring.ownership import install_as
from core.teaching.authoring.uploads import NOT_WRITTEN, BadPack, zipped
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.material import drafts
from core.teaching.material.folders.drill import TICKET
from core.teaching.material.folders.folder import Files
from core.teaching.material.names import DEMO_UPLOAD, free_name, is_free, with_name
from core.teaching.material.proofs import prove_now
from core.teaching.material.published import Published, digest_of, is_overtaken, published_as
from core.teaching.material.working_cluster import title_at
from core.teaching.scripts.proof import State

_installing = threading.Lock()  # two drafts can be parts of one upload


class Problem(NamedTuple):
    """A translated message, with the key and the title of its part if it has one."""

    message: str
    key: str = ""
    title: str = ""


class NotPublished(Exception):
    """Neither the draft nor what students get has changed."""

    def __init__(self, *problems: Problem) -> None:
        super().__init__(problems)
        self.problems = problems


class Overtaken(Exception):
    """The upload has changed since the draft began, and publishing would overwrite that change."""


class Package(NamedTuple):
    """The upload that a draft becomes: its name, the exercise's name, and all its files by path."""

    upload: str
    name: str
    files: dict[str, bytes]


def package_of(draft: ExerciseDraft) -> Package:
    """Return the upload with the draft's files, and with its other exercises as they are."""
    if published := published_as(draft):
        return Package(published.upload, draft.name, _other_files(published) | _placed(draft.files, published))
    keeps_name = draft.upload and is_free(draft.name)  # assignments and links can still have it
    name = draft.name if keeps_name else free_name(draft.kind, drafts.folder_of(draft).title)
    if draft.kind == ExerciseDraft.Kind.DEMO:
        return Package(f"{DEMO_UPLOAD}{name}", name, dict(with_name(draft.kind, draft.files, name)))
    return Package(name, name, {f"{name}/{path}": content for path, content in draft.files.items()})


def _other_files(published: Published) -> dict[str, bytes]:
    home = uploads_folder() / published.upload
    paths = (path for path in sorted(home.rglob("*")) if path.is_file() and not path.is_relative_to(published.path))
    return {path.relative_to(home).as_posix(): path.read_bytes() for path in paths}


def _placed(files: Files, published: Published) -> dict[str, bytes]:
    """The name of a folder or a script can start with a number, which sets the order."""
    if published.is_demo:
        return {published.path.name if path.endswith(".txt") else path: data for path, data in files.items()}
    return {f"{published.path.name}/{path}": data for path, data in files.items()}


def publish(draft: ExerciseDraft, overwrites: str = "") -> None:
    """Prove the draft as it was read, and install it. Raises NotPublished or Overtaken.

    `overwrites` is the digest of a published version that the author has agreed to replace.
    """
    _check_ticket(draft)
    _check_proof(draft)
    with _installing:
        draft.refresh_from_db(fields=["upload", "name", "published_digest"])  # after a double click, it is published
        draft.files = with_name(draft.kind, draft.files, draft.name)
        _install(draft, overwrites)


def _install(draft: ExerciseDraft, overwrites: str) -> None:
    published = published_as(draft)
    if published and is_overtaken(draft, published) and digest_of(published.files) != overwrites:
        raise Overtaken
    package = package_of(draft)
    archive = io.BytesIO(zipped(package.files))
    try:
        install_as(draft.owner, archive, f"{package.upload}.zip", partial(_add_demos, package.files))
    except BadPack as error:
        raise NotPublished(*(Problem(translate_noted(each)) for each in error.problems)) from None
    except OSError as error:
        raise NotPublished(Problem(NOT_WRITTEN.format(why=error.strerror).translated())) from None
    _link(draft, package)


def _check_ticket(draft: ExerciseDraft) -> None:
    """A drill can be proven before its ticket is written, but its students would not know what to repair."""
    folder = drafts.folder_of(draft)
    for index, part in enumerate(folder.parts):
        if part.kind == TICKET and not part.text.strip():
            raise NotPublished(Problem(tr("Write what the users report."), part.key, title_at(folder, index)))


def _check_proof(draft: ExerciseDraft) -> None:
    try:
        proof = prove_now(draft)
    except JobFailed as error:
        raise NotPublished(Problem(translate_noted(str(error)))) from None
    if not proof.has_failed:
        return
    folder = drafts.folder_of(draft)
    problems = [Problem(message) for message in proof.problems]
    for key, part in proof.parts.items():
        if part.state is State.FAILED:
            problems += (Problem(each, key, title_at(folder, folder.index_of(key))) for each in part.problems)
    raise NotPublished(*problems)


def _add_demos(files: Files, folder: Path) -> None:
    """Write the scripts and their translations. Each was played when it was first uploaded or published."""
    for path, content in files.items():
        if "/" not in path:
            (folder / path).write_bytes(content)


def _link(draft: ExerciseDraft, package: Package) -> None:
    """The author may have gone on typing in another tab, so the newest files stay."""
    draft.upload, draft.name = package.upload, package.name
    published = published_as(draft)
    draft.published_digest = digest_of(published.files) if published else ""
    with turn(), transaction.atomic():
        newest = drafts.locked(draft)
        newest.files = with_name(draft.kind, newest.files, package.name)
        draft.archive = newest.archive
        draft.save(update_fields=["upload", "name", "published_digest", "archive"])
