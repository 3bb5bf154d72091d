"""Converts the exercises and demos of each upload. A changed upload keeps its earlier files in `ORIGINAL`.

The converted copy is complete before it gets a name that starts with `READY`, and only then is the upload deleted. So an
interrupted conversion leaves one whole version, and `ORIGINAL` shows which one it is.
"""

import io
import shutil
import tempfile
from pathlib import Path

from core.lib.instance.progress import Progress
from core.models.unreadable import skipping_unreadable
from core.simulator.engine.files import normalize_text
from core.teaching.exercise_format.loading.demo_files import has_script_name, looks_like_script
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.upgrade.conversion import TEXT_SUFFIXES, to_utf8
from core.teaching.upgrade.demo_conversion import convert_demo
from core.teaching.upgrade.items import convert_each
from core.teaching.upgrade.stored_folders import convert_folders, pack_folder

ORIGINAL = ".before-upgrade.zip"
READY = ".converted-"
TEMPORARY = ".upgrade-"  # not `.new-`, in which an interrupted upload can have the only copy of its earlier files


def convert_uploads(progress: Progress) -> None:
    """Convert the uploads that are left, and delete the temporary folders of a run that was killed."""
    for leftover in uploads_folder().glob(f"{TEMPORARY}*"):
        shutil.rmtree(leftover, ignore_errors=True)
    for ready in uploads_folder().glob(f"{READY}*"):
        with skipping_unreadable(str(ready)):
            _install(ready)
    uploads = [each for each in sorted(uploads_folder().glob("[!.]*")) if each.is_dir()]
    if uploads:
        progress.step("converting the uploaded exercises", len(uploads))
    convert_each(uploads, _convert_upload, progress)


def _convert_upload(upload: Path) -> None:
    if (upload / ORIGINAL).exists():
        return
    ready = upload.with_name(f"{READY}{upload.name}")
    with tempfile.TemporaryDirectory(prefix=TEMPORARY, dir=upload.parent) as temporary:
        copy = shutil.copytree(upload, Path(temporary, upload.name))
        changes = [convert_folders(copy), *map(_convert_file, sorted(copy.iterdir()))]
        if not any(changes):
            return
        (copy / ORIGINAL).write_bytes(pack_folder(upload))
        copy.rename(ready)
    _install(ready)


def _install(ready: Path) -> None:
    upload = ready.with_name(ready.name.removeprefix(READY))
    if upload.exists():
        with tempfile.TemporaryDirectory(prefix=TEMPORARY, dir=upload.parent) as trash:
            upload.rename(Path(trash, upload.name))
    ready.rename(upload)


def _convert_file(path: Path) -> bool:
    """Convert a demo or its translations, and return whether the file has changed."""
    if not path.is_file() or not path.name.lower().endswith(TEXT_SUFFIXES):
        return False
    original = path.read_bytes()
    content = to_utf8(original)
    if has_script_name(path) and looks_like_script(io.BytesIO(content)):
        with skipping_unreadable(f"the demo {path.name}"):
            text = normalize_text(content.decode())
            content = content if (converted := convert_demo(text)) == text else converted.encode()
    path.write_bytes(content)
    return content != original
