"""Converts the stored editions and the uploads. An edition keeps its name, because runs and submissions refer to it.

`step.data["editions"]` names the rows that are still to be converted. A folder that `--labs` names is never changed.
"""

import tempfile
from contextlib import suppress
from pathlib import Path

from django.db import transaction

from core.lib.instance.progress import Progress
from core.models import Edition, FormerVersion, FrozenSubmission, UpgradeStep
from core.models.turns import turn
from core.models.unreadable import skipping_unreadable
from core.simulator.engine.clock import WallClock
from core.teaching.catalog import ARCHIVED, released_digests
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.upgrade.items import convert_each
from core.teaching.upgrade.stored_folders import convert_folders, pack_folder
from core.teaching.upgrade.stored_uploads import convert_uploads


def run(step: UpgradeStep, progress: Progress) -> None:
    """Convert what is left."""
    _store_unpacked_editions(step)
    step.refresh_from_db()
    if names := list(step.data["editions"]):
        progress.step("converting the assigned exercises", len(names))
    convert_each(names, lambda name: _convert_edition(step, name), progress)
    convert_uploads(progress)
    _update_submissions()


def _store_unpacked_editions(step: UpgradeStep) -> None:
    """Delete the unpacked copies. Up to 0.3.0, such a folder was the only copy, so it becomes a row first.

    Earlier releases unpacked into the parent of today's folder, which a command can have filled since the migrations.
    """
    unpacked = editions.editions_folder()
    for folder in [*sorted(unpacked.parent.glob("*")), *sorted(unpacked.glob("*"))]:
        if folder.is_dir() and (editions.NAME.fullmatch(folder.name) or folder.name in ARCHIVED):
            with skipping_unreadable(str(folder)):
                _store_unpacked_edition(step, folder)


def _store_unpacked_edition(step: UpgradeStep, folder: Path) -> None:
    if folder.name not in ARCHIVED and not Edition.objects.filter(name=folder.name).exists():
        with turn(), transaction.atomic():
            Edition.objects.create(name=folder.name, archive=pack_folder(folder), pinned=WallClock().wall())
            step.data["editions"].append(folder.name)
            step.save()
    with tempfile.TemporaryDirectory(prefix=".old-", dir=folder.parent) as trash:
        folder.rename(Path(trash, folder.name))  # so that a crash leaves no partial edition


def _convert_edition(step: UpgradeStep, name: str) -> None:
    archive = None
    with tempfile.TemporaryDirectory() as temporary:
        home = Path(temporary, name)
        if files := editions.stored_files(name):
            editions.write(files, home)
        if convert_folders(home):
            archive = pack_folder(home)
    with turn(), transaction.atomic():
        if archive is not None:
            Edition.objects.filter(name=name).update(archive=archive)
        step.refresh_from_db()  # discards the change of a transaction that has failed
        step.data["editions"].remove(name)
        step.save()


def _update_submissions() -> None:
    """Give each frozen submission the new digest of its exercise. Otherwise, a regrade would check it again."""
    judged = FrozenSubmission.objects.exclude(exercise_digest="").order_by()
    for name, edition, former in set(judged.values_list("exercise", "edition", "exercise_digest")):
        released = released_digests().get(edition.rpartition("+")[2], {}).get(name)
        versions = FormerVersion.objects.filter(exercise=name, former_digest=former).exclude(digest=former)
        if former != released and not versions.exists():
            continue
        with skipping_unreadable(f"the submissions of {name}"), suppress(UnknownLab):
            digest = lab_named(name, edition=edition).edition
            if former == released or versions.filter(digest=digest).exists():
                with turn():
                    judged.filter(exercise=name, edition=edition, exercise_digest=former).update(exercise_digest=digest)
