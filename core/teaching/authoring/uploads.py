"""Installs the labs and demos of an uploaded zip. Either all its labs are kept, or none.

Each lab gets the same checks as in `lab check`, and is then started once and proven.
`unzipping.py` finds the files in the archive.
"""

import io
import re
import shutil
import tempfile
import unicodedata
import zipfile
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import IO

from core.lib.language import phrase
from core.teaching.authoring.check import check_of
from core.teaching.authoring.checking import check_lab
from core.teaching.authoring.unzipping import FILES_MAX, LABS_MAX, PACKED_MAX, UNPACKED_MAX, BadPack, lab_files
from core.teaching.exercise_format.loading.demo_files import script_name, scripts_in
from core.teaching.exercise_format.loading.loader import CARD, PLACE, folder_slug, lab_name
from core.teaching.exercise_format.loading.registry import TWICE, drill_catalog, lab_catalog, uploads_folder
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.parsing.fields import BYTES_MAX

__all__ = [
    "BYTES_MAX",
    "FILES_MAX",
    "LABS_MAX",
    "PACKED_MAX",
    "UNPACKED_MAX",
    "BadPack",
    "export",
    "install",
    "remove",
    "try_out",
    "unpack",
    "zipped",
]

PACK_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,79}")
NAME_MAX = 40
WOULD_DELETE = phrase(
    "this zip would delete {labs} from the upload {name!r}; rename the zip, or remove that upload first"
)
NOTHING = phrase(
    "the file contains no lab (a folder with lab.yaml and lesson.md) and no demo script (with `> cluster`)"
)
NOT_WRITTEN = phrase("the server cannot write to its data folder: {why}")
AddDemos = Callable[[Path], None] | None  # writes the demo scripts into the folder that has the unpacked labs
Prove = Callable[[Path, Lab], None] | None  # raises BadPack if the proof of the lab in that folder fails


def name_of(file_name: str) -> str:
    """Return the name of the upload that a zip file becomes."""
    stem = unicodedata.normalize("NFC", Path(file_name).stem)
    return re.sub(r"[^a-z0-9]+", "-", stem.lower()).strip("-")[:NAME_MAX] or "labs"


def install(file: IO[bytes], name: str, *, add_demos: AddDemos = None, prove: Prove = None) -> list[Lab]:
    """Keep the labs and demos of the zip called `name`, and replace those of an earlier zip of that name.

    Raises BadPack, or OSError if the data folder cannot be written. In both cases the earlier labs stay.
    """
    stem = unicodedata.normalize("NFC", Path(name).stem)
    name = name_of(name)
    uploads_folder().mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".new-", dir=uploads_folder()) as folder:
        fresh = Path(folder) / name
        default_name = folder_slug(stem)[:NAME_MAX].strip("-")
        labs = unpack(file, fresh, default_name, add_demos=add_demos)
        before = {PLACE.sub("", path.parent.name) for path in (uploads_folder() / name).glob(f"*/{CARD}")}
        lost = before - {lab.name for lab in labs}
        lost |= set(map(script_name, scripts_in(uploads_folder() / name))) - set(map(script_name, scripts_in(fresh)))
        if lost:
            raise BadPack(WOULD_DELETE.format(labs=", ".join(sorted(lost)), name=name))
        there = [*({*lab_catalog().labs, *drill_catalog().labs} - before), *(lab.name for lab in labs)]
        if taken := {lab.name for lab in labs if there.count(lab.name) > 1}:
            raise BadPack(*(TWICE.format(name=each) for each in sorted(taken)))
        for lab in labs:
            try_out(lab)
        if prove:
            folders = {lab_name(path): path for path in fresh.iterdir() if path.is_dir()}
            for lab in labs:
                prove(folders[lab.name], lab)
        _replace(uploads_folder() / name, fresh, Path(folder) / ".replaced")
    return labs


def _replace(installed: Path, fresh: Path, backup: Path) -> None:
    if installed.exists():
        installed.rename(backup)
    try:
        fresh.rename(installed)
    except OSError:
        if backup.exists():
            backup.rename(installed)
        raise


def remove(name: str) -> None:
    """Delete the labs of the upload `name`. The lab pages of their runs then report that the lab is missing."""
    if PACK_NAME.fullmatch(name):
        shutil.rmtree(uploads_folder() / name, ignore_errors=True)


def export(name: str) -> bytes | None:
    """Return the labs of the upload `name` as a zip file, or None if there is no such upload."""
    home = uploads_folder() / name
    if not PACK_NAME.fullmatch(name) or not home.is_dir():
        return None
    return zipped(
        {str(path.relative_to(home)): path.read_bytes() for path in sorted(home.rglob("*")) if path.is_file()}
    )


def zipped(files: Mapping[str, bytes]) -> bytes:
    """Return a zip file with these contents, by path."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for path, content in files.items():
            archive.writestr(path, content)
    return packed.getvalue()


def unpack(file: IO[bytes], folder: Path, default_name: str = "", *, add_demos: AddDemos = None) -> list[Lab]:
    """Write the labs of a zip into `folder` and read them. `default_name` names a lab without a folder. Raises BadPack."""
    problems: list[str] = []
    folder.mkdir(parents=True, exist_ok=True)
    for path, content in lab_files(file, default_name or folder.name, problems).items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
    checked = {path.name: check_lab(path) for path in sorted(folder.iterdir())}
    problems += (f"{name}/{problem}" for name, (_, found) in checked.items() for problem in found)
    if problems:
        raise BadPack(*problems)
    if add_demos:
        add_demos(folder)
    if not any(folder.iterdir()):
        raise BadPack(NOTHING)
    return [lab for lab, _ in checked.values() if lab]


def try_out(lab: Lab) -> None:
    """Start the lab once. Raises BadPack."""
    if problem := check_of(lab).try_out():
        raise BadPack(f"{lab.name}/{problem}")
