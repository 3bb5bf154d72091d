"""Writes the site's folder. A build deletes only the files in the previous build's manifest, and caches."""

import tempfile
from collections.abc import Mapping
from pathlib import Path

MANIFEST = ".site-files"
FILE_MANAGER_CACHES = (".DS_Store", "Thumbs.db")  # which appear when you open a folder


class BuildError(Exception):
    """The site cannot be built. The message is for the user."""


def check_replaceable(folder: Path) -> None:
    """Raise BuildError unless the folder is missing, is empty, or contains only a site."""
    if folder.exists() and not folder.is_dir():
        raise BuildError(f"{folder} is not a folder")
    manifest = folder / MANIFEST
    listed = manifest.read_text(encoding="utf-8").splitlines() if manifest.is_file() else []
    for path in folder.rglob("*"):
        is_file = path.is_symlink() or not path.is_dir()
        if is_file and path.name not in FILE_MANAGER_CACHES and path.relative_to(folder).as_posix() not in listed:
            raise BuildError(f"{path} is not part of a built site; move it, or choose another folder")


def replace_site(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write the files beside the folder, and then swap the two. Raises BuildError or OSError."""
    check_replaceable(folder)
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".site-", dir=folder.parent) as staging:
        new = Path(staging, "new")
        for name, content in files.items():
            (new / name).parent.mkdir(parents=True, exist_ok=True)
            (new / name).write_bytes(content)
        (new / MANIFEST).write_text("\n".join([MANIFEST, *sorted(files)]), encoding="utf-8")
        if folder.exists():
            folder.rename(Path(staging, "old"))
        new.rename(folder)
