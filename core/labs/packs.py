"""Labs that come in a zip, from anybody. All of it is looked at before any is kept: either every lab is there, or none.

A zip can lie about what is in it, so nothing that it says of itself is believed. Names may only lead downwards, links and
programs are refused, and what is unpacked is counted as it comes. Then each lab is read as strictly as `lab check` does, and
begun once, for only the API server can say whether it takes the objects of the beginning.
"""

import re
import shutil
import stat
import tempfile
import zipfile
import zlib
from collections.abc import Iterator
from pathlib import Path, PurePosixPath
from typing import IO

from core.dashboard import gallery
from core.engine import clusters
from core.labs.costs import too_costly
from core.labs.expressions import TOO_COSTLY
from core.labs.fields import BYTES_MAX, BadLab
from core.labs.lab import Lab
from core.labs.reading import CARD, LESSON, PLACE, read_lab
from core.labs.shelf import BAD_NAME, NAME, PARTS, TWICE, brought, shelf
from core.language import phrase

PACKED_MAX = 1024 * 1024
UNPACKED_MAX = 4 * 1024 * 1024
FILES_MAX, LABS_MAX = 200, 20
PART = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,79}")
LITTER = ("__MACOSX", ".DS_Store")  # what one system's archiver adds by itself
METHODS = (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED)

NO_ZIP = phrase("this is no zip, or it is damaged")
TOO_LARGE = phrase(
    "a zip of labs has at most {packed} KiB, and unpacked {unpacked}",
    packed=PACKED_MAX // 1024,
    unpacked=UNPACKED_MAX // 1024,
)
TOO_MANY = phrase("a zip of labs has at most {files} files, and {labs} labs", files=FILES_MAX, labs=LABS_MAX)
BAD_PATH = phrase("{name!r} leads elsewhere, or has odd letters")
NO_FILE = phrase("{name!r} is a link, a device or locked: only plain files are taken")
NO_PART = phrase("{name!r} belongs to no lab: a lab is a folder with {parts} and scripts (.txt)")
BOTH = phrase("{name!r} is in it twice")
NOTHING = phrase("there is no lab in it: a lab is a folder with {card} and {lesson}", card=CARD, lesson=LESSON)


class BadPack(ValueError):
    """The zip is not taken; `problems` say why, each with its file."""

    def __init__(self, *problems: str) -> None:
        super().__init__("; ".join(problems))
        self.problems = problems


def install(file: IO[bytes], name: str) -> list[Lab]:
    """Keep the labs of the zip called `name`, in the place of what came under that name before. Raises BadPack."""
    name = re.sub(r"[^a-z0-9]+", "-", Path(name).stem.lower()).strip("-")[:40] or "labs"
    brought().mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".new-", dir=brought()) as folder:
        fresh = Path(folder) / name
        labs = unpack(file, fresh)
        before = {PLACE.sub("", path.parent.name) for path in (brought() / name).glob(f"*/{CARD}")}
        there = [*(shelf().labs.keys() - before), *(lab.name for lab in labs)]
        if taken := {lab.name for lab in labs if there.count(lab.name) > 1}:
            raise BadPack(*(TWICE.format(name=each) for each in sorted(taken)))
        for lab in labs:
            try_out(lab)
        remove(name)
        fresh.rename(brought() / name)
    return labs


def remove(name: str) -> None:
    """Forget what came in the zip `name`. At the desks where its labs are open that is said."""
    if PART.fullmatch(name):
        shutil.rmtree(brought() / name, ignore_errors=True)


def unpack(file: IO[bytes], folder: Path) -> list[Lab]:
    """Write the labs of a zip into `folder`, and read them. Raises BadPack."""
    left = UNPACKED_MAX
    for path, content in _files(file):
        if (left := left - len(content)) < 0:
            raise BadPack(TOO_LARGE)
        place = folder.joinpath(*path.parts[-2:])
        if place.exists():
            raise BadPack(BOTH.format(name=str(path)))
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_bytes(content)
    found = sorted(path.parent for path in folder.glob(f"*/{CARD}"))
    if not found or len(found) > LABS_MAX:
        raise BadPack(TOO_MANY if found else NOTHING)
    labs, problems = [], []
    for lab in found:
        try:
            labs.append(read_lab(lab))
        except BadLab as error:
            problems.append(f"{lab.name}/{error}")
        else:
            problems += (f"{lab.name}/{each.place}: {TOO_COSTLY}" for each in too_costly(labs[-1]))
            problems += (f"{lab.name}/{each}" for each in labs[-1].translations.problems)
    problems += [BAD_NAME.format(name=lab.name) for lab in found if not NAME.fullmatch(lab.name)]
    if problems:
        raise BadPack(*problems)
    return labs


def try_out(lab: Lab) -> None:
    """Begin it once, and let go of the cluster. Raises BadPack."""
    try:
        clusters.delete(gallery.begin(lab.beginning, gallery.free_name("trial")))
    except clusters.BadCluster as error:
        raise BadPack(f"{lab.name}/{CARD}: {error}") from None


def _files(file: IO[bytes]) -> Iterator[tuple[PurePosixPath, bytes]]:
    """What is in a zip, file by file. Raises BadPack."""
    if len(file.read(PACKED_MAX + 1)) > PACKED_MAX:
        raise BadPack(TOO_LARGE)
    file.seek(0)
    try:
        with zipfile.ZipFile(file) as packed:
            if len(packed.infolist()) > FILES_MAX:
                raise BadPack(TOO_MANY)
            for info in packed.infolist():
                if info.is_dir() or any(part in LITTER for part in info.filename.split("/")):
                    continue
                path = _path_of(info)
                with packed.open(info) as opened:
                    content = opened.read(BYTES_MAX + 1)
                if len(content) > BYTES_MAX:
                    raise BadPack(TOO_LARGE)
                yield path, content
    except (zipfile.BadZipFile, zlib.error, EOFError, NotImplementedError, UnicodeError, OSError, RuntimeError):
        # all that `zipfile` raises for what it cannot unpack
        raise BadPack(NO_ZIP) from None


def _path_of(info: zipfile.ZipInfo) -> PurePosixPath:
    """Where a plain file of a lab stands: in the lab's folder, which may be in another. Raises BadPack."""
    parts, mode = info.filename.split("/"), info.external_attr >> 16
    if not all(map(PART.fullmatch, parts)):
        raise BadPack(BAD_PATH.format(name=info.filename[:80]))
    if info.flag_bits & 1 or info.compress_type not in METHODS or (stat.S_IFMT(mode) and not stat.S_ISREG(mode)):
        raise BadPack(NO_FILE.format(name=info.filename[:80]))
    if len(parts) not in (2, 3) or not (parts[-1] in PARTS or parts[-1].endswith(".txt")):
        raise BadPack(NO_PART.format(name=info.filename[:80], parts=", ".join(PARTS)))
    return PurePosixPath(*parts)
