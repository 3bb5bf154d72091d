"""Finds the files that a user has added to a folder of an earlier release. Git leaves them there when the folder moves."""

from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path

from core.moved.modules import MOVED

CORE = Path(__file__).parents[1]

# As in `MOVED`, for the data folders that did not move with their package.
MOVED_DATA = {
    "teaching.labs.catalogue": "teaching.catalog.labs",
    "teaching.labs.demos.shipped": "teaching.catalog.demos",
    "teaching.labs.drills.catalogue": "teaching.catalog.drills",
    "teaching.labs.game_days.catalogue": "teaching.catalog.game_days",
}


def locations(folder: Path) -> list[Path]:
    """Return a folder, followed by those of its earlier locations that exist."""
    earlier = _earlier_folders(folder) if folder.is_relative_to(CORE) else ()
    return [folder, *filter(Path.is_dir, earlier)]


def find_files(folder: Path, pattern: str) -> dict[str, Path]:
    """Return the matches in all `locations`, sorted by their relative path. The current folder takes precedence."""
    found: dict[str, Path] = {}
    for location in locations(folder):
        for path in location.glob(pattern):
            found.setdefault(path.relative_to(location).as_posix(), path)
    return dict(sorted(found.items()))


def locate(path: Path) -> Path:
    """Return a file from the first location of its folder that has it, or else `path`."""
    if path.exists():
        return path
    candidates = (folder / path.name for folder in locations(path.parent))
    return next(filter(Path.exists, candidates), path)


@cache
def _earlier_folders(folder: Path) -> tuple[Path, ...]:
    paths = _earlier_paths(".".join(folder.relative_to(CORE).parts), MOVED | MOVED_DATA)
    return tuple(CORE.joinpath(*path.split(".")) for path in dict.fromkeys(paths))


def _earlier_paths(path: str, moves: Mapping[str, str]) -> Iterator[str]:
    """Undo each move at most once, because a module can have moved into its own package."""
    for old, new in moves.items():
        if f"{path}.".startswith(f"{new}."):
            earlier = old + path.removeprefix(new)
            yield earlier
            yield from _earlier_paths(earlier, {key: value for key, value in moves.items() if key != old})
