"""Gives the loader and the proofs a real folder."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from core.teaching.material.folders.folder import Files


@contextmanager
def written(name: str, files: Files) -> Iterator[Path]:
    """Write the files into a temporary folder called `name`. Raises ValueError for a path outside it."""
    with TemporaryDirectory(prefix="exercise-") as temporary:
        folder = _inside(Path(temporary).resolve(), name)
        folder.mkdir()
        for file, data in files.items():
            path = _inside(folder, file)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(data)
        yield folder


def _inside(folder: Path, name: str) -> Path:
    path = (folder / name).resolve()
    if folder not in path.parents:
        raise ValueError(f"{name!r} is not a path inside the exercise")
    return path
