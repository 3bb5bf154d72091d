"""Finds the labs in a zip archive: any folder with a `lab.yaml` or a `lesson.md`, at any depth, or the archive itself.

Demo scripts can be in any other folder. Only a picture keeps its path below the lab's folder. Sizes are counted
during unpacking, because an archive can misreport them.
"""

import io
import re
import stat
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import PurePosixPath
from typing import IO

from core.kubernetes.runtime.descriptions.configmaps import name_in
from core.lib.language import phrase
from core.simulator.engine.archives import METHODS, ZIP_ERRORS, name_problem, open_zip, user_files
from core.teaching.exercise_format.loading.demo_files import has_script_name, looks_like_script, script_stem
from core.teaching.exercise_format.loading.loader import CARD, LESSON, folder_slug
from core.teaching.exercise_format.loading.registry import BAD_NAME, NAME, PARTS
from core.teaching.parsing.fields import BYTES_MAX
from core.teaching.parsing.pictures import PICTURE_MAX, SUFFIXES, comparable
from core.teaching.parsing.translations import FILES

PACKED_MAX = 4 * 1024 * 1024
UNPACKED_MAX = 4 * 1024 * 1024
FILES_MAX, LABS_MAX = 200, 20
ENCRYPTED_FLAG = 0x1
OUTSIDE = re.compile(r"^/|^[A-Za-z]:|(^|/)\.\.(/|$)")
BYPRODUCT = re.compile(r"(readme|licen[cs]e|copying)(\..*)?|.*(\.mo|\.pot|\.bak|\.orig|~)|~\$.*")
"""Files that often lie in a lab's folder and are no part of the lab."""
SHOWN_MAX = 80  # characters of a path in a message
FILE_NAME_MAX = 200  # bytes

NO_ZIP = phrase("this is not a zip file, or it is damaged")
PACKED_TOO_LARGE = phrase("a zip file of labs can be at most {most} KiB", most=PACKED_MAX // 1024)
UNPACKED_TOO_LARGE = phrase("the labs in a zip file can be at most {most} KiB when unpacked", most=UNPACKED_MAX // 1024)
FILE_TOO_LARGE = phrase("{name!r} is too large; a lab file can be at most {most} KiB")
TOO_MANY_FILES = phrase("a zip file of labs can contain at most {most} files", most=FILES_MAX)
TOO_MANY_LABS = phrase("a zip file can contain at most {most} labs", most=LABS_MAX)
NAME_TOO_LONG = phrase("the name of {name!r} is too long; the limit is {most} bytes")
BAD_PATH = phrase("{name!r} points outside the zip file; use relative paths without “..”")
NO_FILE = phrase("{name!r} is a link, a device or encrypted; only regular files are accepted")
BAD_METHOD = phrase("{name!r} uses an unsupported compression method; create the zip file with Deflate")
NO_PART = phrase("{name!r} is not a lab file; a lab's folder can contain {parts}, pictures and solutions (.txt)")
BOTH = phrase("{name!r} occurs twice in the zip file")

Members = list[tuple[PurePosixPath, zipfile.ZipInfo]]
Selection = dict[PurePosixPath, zipfile.ZipInfo]


class BadPack(ValueError):
    """The zip is not taken; `problems` say why, each with its file."""

    def __init__(self, *problems: str) -> None:
        super().__init__("; ".join(problems))
        self.problems = problems


def lab_files(file: IO[bytes], default_name: str, problems: list[str]) -> dict[PurePosixPath, bytes]:
    """Return the content of each lab's files by `LAB/FILE`, and add an error to `problems` for each file that is refused.

    A lab at the top of the archive, or in a folder whose name has no Latin letter or digit, is called `default_name`.
    Raises BadPack if the archive as a whole is refused.
    """
    with _opened(file) as archive:
        return _extract(archive, _select(_members(archive), default_name, problems), problems)


def demo_files(file: IO[bytes], problems: list[str]) -> dict[PurePosixPath, bytes]:
    """Like `lab_files`, for the demo scripts outside the labs, and for the translations beside them."""
    file.seek(0)
    with _opened(file) as archive:
        return _extract(archive, _select_demos(archive), problems)


@contextmanager
def _opened(file: IO[bytes]) -> Iterator[zipfile.ZipFile]:
    data = file.read(PACKED_MAX + 1)
    if len(data) > PACKED_MAX:
        raise BadPack(PACKED_TOO_LARGE)
    try:
        with open_zip(io.BytesIO(data)) as archive:
            yield archive
    except BadPack:
        raise
    except UnicodeDecodeError as error:
        raise BadPack(name_problem(error)) from None
    except ZIP_ERRORS:
        raise BadPack(NO_ZIP) from None


def _members(archive: zipfile.ZipFile) -> Members:
    members = list(user_files(archive))
    for path, _ in members:
        if OUTSIDE.search(path):
            raise BadPack(BAD_PATH.format(name=path[:SHOWN_MAX]))
    return [(PurePosixPath(path), info) for path, info in members]


def _lab_folders(members: Members) -> set[PurePosixPath]:
    return {path.parent for path, _ in members if path.name.lower() in (CARD, LESSON)}


def _select_demos(archive: zipfile.ZipFile) -> Selection:
    members = _members(archive)
    labs = _lab_folders(members)
    outside = [(path, info) for path, info in members if labs.isdisjoint(path.parents)]
    readable = [(path, info) for path, info in outside if not _refusal("", path.name.lower(), info)]
    scripts = {path for path, info in readable if has_script_name(path) and looks_like_script(archive.open(info))}
    if len(scripts) > FILES_MAX:
        raise BadPack(TOO_MANY_FILES)
    folders = {path.parent for path in scripts}
    selected: Selection = {}
    for path, info in readable:
        if path in scripts or (path.parent in folders and path.name.lower() in FILES.values()):
            place = PurePosixPath(script_stem(path) + path.suffix.lower())
            if selected.setdefault(place, info) is not info:
                raise BadPack(BOTH.format(name=str(place)))
    return selected


def _select(members: Members, default_name: str, problems: list[str]) -> Selection:
    """Map `LAB/FILE` to the member that holds it. Skip files outside every lab, and all but pictures in subfolders."""
    folders = _lab_folders(members)
    if len(folders) > LABS_MAX:
        raise BadPack(TOO_MANY_LABS)
    selected: Selection = {}
    for path, info in members:
        searched = path.parents if _is_picture(path) else [path.parent]
        folder = next((each for each in searched if each in folders), None)
        if folder is None or BYPRODUCT.fullmatch(path.name.lower()):
            continue
        lab, name = folder_slug(folder.name) or default_name, comparable(str(path.relative_to(folder)))
        if not NAME.fullmatch(lab) or len(lab) > FILE_NAME_MAX:
            raise BadPack(BAD_NAME.format(name=lab[:SHOWN_MAX]))
        place, shown = PurePosixPath(lab, name), str(path)[:SHOWN_MAX]
        if problem := _refusal(shown, name, info):
            problems.append(problem)
        elif any(place.is_relative_to(each) or each.is_relative_to(place) for each in selected):
            problems.append(BOTH.format(name=shown))
        else:
            selected[place] = info
        if len(selected) + len(problems) > FILES_MAX:
            raise BadPack(TOO_MANY_FILES)
    return selected


def _is_picture(path: PurePosixPath) -> bool:
    return path.suffix.lower() in SUFFIXES


def _refusal(shown: str, name: str, info: zipfile.ZipInfo) -> str:
    mode = info.external_attr >> 16
    if info.flag_bits & ENCRYPTED_FLAG or (stat.S_IFMT(mode) and not stat.S_ISREG(mode)):
        return NO_FILE.format(name=shown)
    if info.compress_type not in METHODS:
        return BAD_METHOD.format(name=shown)
    if name not in PARTS and not name_in(name) and not name.endswith((".txt", *SUFFIXES)):
        return NO_PART.format(name=shown, parts=", ".join((*PARTS, "image.NAME.toml")))
    return NAME_TOO_LONG.format(name=shown, most=FILE_NAME_MAX) if len(name.encode()) > FILE_NAME_MAX else ""


def _extract(archive: zipfile.ZipFile, selected: Selection, problems: list[str]) -> dict[PurePosixPath, bytes]:
    files, left = {}, UNPACKED_MAX
    for place, info in selected.items():
        most = PICTURE_MAX if _is_picture(place) else BYTES_MAX
        with archive.open(info) as member:
            content = member.read(most + 1)
        if len(content) > most:
            problems.append(FILE_TOO_LARGE.format(name=str(place), most=most // 1024))
        else:
            files[place] = content
        if (left := left - len(content)) < 0:
            raise BadPack(*problems, UNPACKED_TOO_LARGE)
    return files
