"""The lab catalog: the built-in labs, those in an instructor's folder (`up --labs DIR`), and the uploaded ones.

Drills and game days come from the same places, and are listed separately. An invalid lab does not affect the others.
A lab is read again when one of its files changes.
"""

import os
import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from functools import lru_cache
from itertools import islice
from pathlib import Path
from time import monotonic
from typing import NamedTuple

from django.conf import settings
from django.http import Http404

from core.kubernetes.runtime.descriptions.configmaps import name_in
from core.lib.language import phrase, tr
from core.models import FormerVersion
from core.teaching.catalog import ARCHIVED, CATALOG, released_digests
from core.teaching.exercise_format.loading.curriculum import ORDER
from core.teaching.exercise_format.loading.editions import EMPTY_EDITION as EMPTY_EDITION
from core.teaching.exercise_format.loading.editions import PARTS as PARTS
from core.teaching.exercise_format.loading.editions import editions_folder as editions_folder
from core.teaching.exercise_format.loading.editions import files_of, pin, unpack
from core.teaching.exercise_format.loading.format import catalog_folder, formats
from core.teaching.exercise_format.loading.loader import CARD, folder_slug, lab_name, read_lab
from core.teaching.exercise_format.loading.parsed import load_parsed
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.steps import Broken
from core.teaching.kinds import LAB
from core.teaching.parsing.fields import BadLab, find_file

CATALOGUE = CATALOG / "labs"
DRILLS = catalog_folder("drill")
GAME_DAYS = catalog_folder("game-day")
RECHECK = 1.0  # wall seconds for which `is_current` relies on the last look at a lab's files
LOOKUPS_MAX = 256
FOLDERS_MAX = 10  # of one lab that are watched for changes
NAME = re.compile(r"(\d+-)?[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")

BAD_NAME = phrase("invalid lab folder name {name!r}; use at most 40 lowercase letters, digits and hyphens")
TWICE = phrase("a lab named {name!r} already exists; rename the folder")


class UnknownLab(Http404):
    """The lab does not exist or can no longer be read. The message lists no uploads, which can be private."""


class LabCatalog(NamedTuple):
    """The labs by name, in order, and the first error of each folder that has one."""

    labs: dict[str, Lab]
    problems: dict[str, str]


_lookups: dict[str, tuple[Lab, float]] = {}
"""Name → the lab that `lab_named` returned last, and when."""


def uploads_folder() -> Path:
    """Return the folder that has a subfolder for each uploaded zip file."""
    return Path(settings.DATA_DIR) / "labs"


def added_labs(ending: str = "") -> dict[Path, Lab]:
    """Return the valid exercises that are not built in, by folder."""
    found = {folder: _read(folder, _written(folder)) for folder in _added_folders(ending)}
    return {folder: lab for folder, lab in found.items() if isinstance(lab, Lab)}


def lab_catalog() -> LabCatalog:
    """Return all labs, as their files are now. The problems include those of added drills."""
    labs, problems = _catalog([*builtin_folders(), *_added_folders("")])
    return LabCatalog({name: lab for name, lab in labs.items() if _is_plain(lab)}, problems)


def lab_names() -> list[str]:
    """Return the names in `lab_catalog`, assuming that the built-in labs are valid. It does not read those."""
    added = _catalog(_added_folders("")).labs
    names = [*map(lab_name, builtin_folders()), *(name for name, lab in added.items() if _is_plain(lab))]
    return list(dict.fromkeys(names))


def _is_plain(lab: Lab) -> bool:
    return lab.kind == LAB.name


def drill_catalog(edition: str = "") -> LabCatalog:
    """Return all drills with the seed 0. The problems include those of every other kind."""
    return _catalog_of("drill", folders(edition=edition))


def game_day_catalog() -> dict[str, Lab]:
    """Return the game days by name."""
    return _catalog_of("game-day", [*list_exercises(GAME_DAYS, ""), *_added_folders("")]).labs


def _catalog_of(kind: str, candidates: Iterable[Path]) -> LabCatalog:
    """Return the exercises of one kind: the built-in ones and then the added ones, each in the kind's order."""
    labs, problems = _catalog(candidates)
    built_in = {lab_name(folder) for folder in list_exercises(catalog_folder(kind), "")}
    found = [lab for lab in labs.values() if lab.kind == kind]
    found.sort(key=lambda lab: (lab.name not in built_in, formats()[kind].sort_key(lab)))
    return LabCatalog({lab.name: lab for lab in found}, problems)


def _catalog(candidates: Iterable[Path]) -> LabCatalog:
    found = LabCatalog({}, {})
    for folder in candidates:
        lab = _read(*_source_of(folder))
        if isinstance(lab, str):
            found.problems[folder.name] = lab
        elif lab.name in found.labs:
            found.problems[folder.name] = TWICE.format(name=lab.name)
        else:
            found.labs[lab.name] = lab
            if broken := [step.problem for step in lab.steps if isinstance(step, Broken)]:
                found.problems[folder.name] = broken[0]
            elif lab.translations.problems:
                found.problems[folder.name] = str(lab.translations.problems[0])
    return found


def lab_named(name: str, seed: int = 0, edition: str = "") -> Lab:
    """Return a lab, or a variant of a drill. Raises UnknownLab. It reads only the folders with that name."""
    for folder in folders(name, edition):
        source = _source_of(folder)
        lab = _read(*source)
        if isinstance(lab, Lab) and seed and formats()[lab.kind].has_variants:
            lab = _read(*source, seed)
        if isinstance(lab, Lab) and lab.name == name:
            if edition:
                return lab
            if len(_lookups) >= LOOKUPS_MAX:
                _lookups.clear()
            _lookups[name] = lab, monotonic()
            return lab
    _lookups.pop(name, None)
    problems = _catalog(each for each in folders(name) if name in (lab_name(each), each.name)).problems
    why = next((f": {why}" for why in problems.values()), "")
    uploaded = set(map(lab_name, uploads_folder().glob("*/*")))
    labs = [each for each in lab_names() if each not in uploaded]
    raise UnknownLab(
        tr("cannot find the lab {name!r}{why}; available labs: {names}", name=name, why=why, names=", ".join(labs))
    )


def practice_edition(name: str) -> str:
    """Pin a built-in lab, which an upgrade can rewrite. An added lab gets no edition, so its author sees each edit."""
    return pin(current_folders([name]).values()) if name in ORDER else ""


def as_submitted(name: str, seed: int, digest: str) -> Lab:
    """Return the version that grades a submission, which names its `Lab.edition` as `digest`. Raises UnknownLab.

    The result has that digest if it is that version, even after a conversion. Otherwise, it is the current version.
    """
    lab = lab_named(name, seed)
    if lab.edition == digest:
        return lab
    if FormerVersion.objects.filter(exercise=name, digest=lab.edition, former_digest=digest).exists():
        return replace(lab, edition=digest)
    for commit in reversed(ARCHIVED):
        if released_digests()[commit].get(name) == digest:
            return replace(lab_named(name, seed, commit), edition=digest)
    converted = (lab_named(name, seed, commit) for commit in reversed(ARCHIVED) if name in released_digests()[commit])
    return next((each for each in converted if each.edition == digest), lab)


def is_current(lab: Lab) -> bool:
    """Whether `lab_named` still returns this lab. A whole class shares one look at its files. Raises UnknownLab."""
    found, checked = _lookups.get(lab.name, (None, 0.0))
    return lab is (found if found and monotonic() - checked < RECHECK else lab_named(lab.name))


def folders(ending: str = "", edition: str = "") -> Iterator[Path]:
    """Yield every folder of a lab or drill whose name has this `ending`, in the order of the catalog.

    The exercises of an `edition` come first, and replace those with the same names.
    """
    pinned = pinned_folders(edition, ending)
    yield from pinned.values()
    originals = _original_folders(ending, has_added=edition != EMPTY_EDITION)
    yield from (folder for folder in originals if lab_name(folder) not in pinned)


def pinned_folders(edition: str, ending: str = "") -> dict[str, Path]:
    """Return the folders of an edition by the name of their exercise."""
    return {lab_name(folder): folder for home in unpack(edition) for folder in list_exercises(home, ending)}


def current_folders(names: Collection[str]) -> dict[str, Path]:
    """Return the folder of each of these exercises that is built in, or added and valid."""
    ending = min(names) if len(names) == 1 else ""
    found = {lab_name(folder): folder for folder in folders(ending, EMPTY_EDITION)}
    if not found.keys() >= set(names):
        for folder, lab in added_labs(ending).items():
            found.setdefault(lab.name, folder)
    return {name: folder for name, folder in found.items() if name in names}


def outage_names() -> list[str]:
    """Return the built-in outages without reading them. Their folders have the numbers from 200 to 299."""
    return [lab_name(folder) for folder in list_exercises(DRILLS, "") if folder.match("2[0-9][0-9]-*")]


def built_in_drills() -> set[str]:
    """Return the names of all built-in drills and tasks."""
    return set(map(lab_name, list_exercises(DRILLS, "")))


def drill_pool(edition: str = "") -> set[str]:
    """Return the built-in drills and tasks that an edition has, or all if it has none. Outages are left out."""
    built_in = built_in_drills().difference(outage_names())
    return built_in.intersection(pinned_folders(edition)) or built_in


def is_unchanged_built_in(folder: Path) -> bool:
    """Return whether a pinned folder has the same files as the built-in exercise."""
    return _source_of(folder)[0] != folder


def _source_of(folder: Path) -> tuple[Path, tuple[int, ...]]:
    """Return the arguments of `_read`. An unchanged copy of a built-in exercise shares the cache entry of its original."""
    for home in (DRILLS, CATALOGUE, GAME_DAYS) if folder.parent.parent == editions_folder() else ():
        original = home / folder.name
        if original.is_dir() and _is_copy(folder, original, written := _written(original)):
            return original, written
    return folder, _written(folder)


@lru_cache(4096)
def _is_copy(folder: Path, original: Path, written: tuple[int, ...]) -> bool:
    return files_of(folder) == files_of(original)


def _original_folders(ending: str, *, has_added: bool) -> Iterator[Path]:
    yield from builtin_folders(ending)
    for each in formats().values():
        if each.catalog:
            yield from list_exercises(each.catalog, ending)
    if has_added:
        yield from _added_folders(ending)


def _added_folders(ending: str) -> Iterator[Path]:
    for home in added_homes():
        yield from list_exercises(home, ending)


def builtin_folders(ending: str = "") -> list[Path]:
    """Return the folders of the built-in labs, in the order of the curriculum. A lab that it omits comes last."""
    places = {name: place for place, name in enumerate(ORDER)}
    return sorted(list_exercises(CATALOGUE, ending), key=lambda folder: places.get(lab_name(folder), len(places)))


def list_exercises(home: Path, ending: str) -> list[Path]:
    """Return the subfolders that have a `lab.yaml`, and whose names have this `ending`."""
    try:
        names = os.listdir(home)
    except OSError:
        return []
    found = (home / name for name in sorted(names) if not name.startswith(".") and folder_slug(name).endswith(ending))
    return [path for path in found if os.access(f"{path}/{CARD}", os.F_OK) or find_file(path, CARD).exists()]


def added_homes() -> Iterator[Path]:
    """Yield the instructor's folders, and the folder of each upload."""
    yield from map(Path, settings.LABS)
    yield from sorted(path for path in uploads_folder().glob("[!.]*") if path.is_dir())


def _written(folder: Path) -> tuple[int, ...]:
    """Return the modification time of each of a lab's files, or 0 for a missing file.

    The times of its folders follow. They change when a picture is added. A catalog page calls this for every exercise,
    so it lists each folder only once.
    """
    listings = list(islice(os.walk(folder), FOLDERS_MAX))
    names = sorted(listings[0][2]) if listings else []
    by_lowercase = {name.lower(): name for name in reversed(names)}  # as `find_file` chooses
    files = [part if part in names else by_lowercase.get(part) for part in PARTS]
    files += [name for name in names if name_in(name)]
    times = [modified(f"{folder}/{name}") if name else 0 for name in files]
    return (*times, *(modified(path) for path, _, _ in listings))


def modified(path: str) -> int:
    """Return the modification time of a file, or 0 if it is missing."""
    try:
        return os.stat(path).st_mtime_ns
    except OSError:
        return 0


@lru_cache(512)
def _read(folder: Path, written: tuple[int, ...], seed: int = 0) -> Lab | str:
    """Return the lab, or its error. `written` is part of the cache key, so a changed lab is read again."""
    if not NAME.fullmatch(folder_slug(folder.name)):
        return BAD_NAME.format(name=folder.name)
    parsed = None if seed else load_parsed(folder)
    try:
        return replace(parsed or read_lab(folder, is_strict=False, seed=seed), modified=written)
    except BadLab as error:
        return str(error.problems[0])
