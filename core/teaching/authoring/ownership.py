"""Installs and removes uploads on behalf of an instructor. `user` is None on a private server without a login."""

from pathlib import Path
from typing import IO

from django.contrib.auth.models import User

from core.lib.language import phrase
from core.models import ExerciseDraft, Upload
from core.models.turns import turn
from core.teaching.authoring import uploads
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.waivers import request_again, stored_proofs
from core.web.common.access.staff import StaffRole, role_in

NOT_YOURS = phrase("the upload {name!r} belongs to another instructor; give your file another name")


def role_of(user: User | None, name: str) -> StaffRole:
    """Return the user's role in the upload with this name. Case is ignored, as some file systems ignore it."""
    return role_in(Upload.objects.filter(name__iexact=name).first() or Upload(), user)


def install_as(
    user: User | None, file: IO[bytes], file_name: str, add_demos: uploads.AddDemos = None, prove: uploads.Prove = None
) -> list[Lab]:
    """Install a zip. A new upload is private before its files appear. Raises BadPack or OSError."""
    name = uploads.name_of(file_name)
    if user is not None and not (uploads_folder() / name).exists():
        with turn():
            Upload.objects.get_or_create(name=name, defaults={"teacher": user, "is_private": True})
    _check_role(user, name)
    proofs = stored_proofs(_folders_of(name))
    try:
        labs = uploads.install(file, file_name, add_demos=add_demos, prove=prove)
    finally:
        _release_if_gone(name)
    request_again(proofs, _folders_of(name))
    return labs


def _folders_of(name: str) -> dict[str, Path]:
    return {lab_name(folder): folder for folder in (uploads_folder() / name).glob("[!.]*") if folder.is_dir()}


def remove_as(user: User | None, name: str) -> None:
    """Delete an upload. Assignments keep their pinned copies. Raises BadPack."""
    if uploads.PACK_NAME.fullmatch(name):
        _check_role(user, name)
        uploads.remove(name)
        _release_if_gone(name)


def _check_role(user: User | None, name: str) -> None:
    if role_of(user, name) < StaffRole.CO_TEACHER:
        raise uploads.BadPack(NOT_YOURS.format(name=name))


def _release_if_gone(name: str) -> None:
    if not (uploads_folder() / name).exists():
        with turn():
            Upload.objects.filter(name=name).delete()
            # Each draft is now the only copy, which a new upload of this name must not replace.
            ExerciseDraft.objects.filter(upload=name).update(published_digest="")
