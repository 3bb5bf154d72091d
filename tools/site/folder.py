"""Writes the site's folder. A build deletes only unchanged files of the previous build, and caches."""

import tempfile
from collections.abc import Mapping
from hashlib import sha256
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
    lines = manifest.read_text(encoding="utf-8").splitlines() if manifest.is_file() else []
    digests = {name: digest for name, _, digest in (line.partition("\t") for line in lines)}
    for path in folder.rglob("*"):
        is_file = path.is_symlink() or not path.is_dir()
        if not is_file or path.name in FILE_MANAGER_CACHES:
            continue
        digest = digests.get(path.relative_to(folder).as_posix())  # empty for the manifest, and in a site of 0.6.0
        if digest is None:
            raise BuildError(f"{path} is not part of a built site; move it, or choose another folder")
        if digest and digest != sha256(path.read_bytes()).hexdigest():
            raise BuildError(f"{path} is not as the last build wrote it; move it, or choose another folder")


def replace_site(folder: Path, files: Mapping[str, bytes]) -> None:
    """Write the files beside the folder, and then swap the two. Raises BuildError or OSError."""
    check_replaceable(folder)
    folder.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix=".site-", dir=folder.parent) as staging:
        new = Path(staging, "new")
        for name, content in files.items():
            (new / name).parent.mkdir(parents=True, exist_ok=True)
            (new / name).write_bytes(content)
        lines = (f"{name}\t{sha256(files[name]).hexdigest()}" for name in sorted(files))
        (new / MANIFEST).write_text("\n".join([MANIFEST, *lines]), encoding="utf-8")
        if folder.exists():
            folder.rename(Path(staging, "old"))
        new.rename(folder)
