"""Builds the archive of released exercises from the Git history: `python -m tests.support.upgrade.released_catalogs`."""

import io
import tarfile
from collections.abc import Iterator
from pathlib import Path

from core.teaching.catalog import ARCHIVED, RELEASED_ARCHIVE
from tests.support.upgrade.exercises import git, shipped_folders


def released_files(commit: str) -> Iterator[tuple[str, bytes]]:
    """Yield the path in the archive and the content of each file of a commit's exercises."""
    for home in sorted({folder.parent for folder in shipped_folders(commit)}):
        with tarfile.open(fileobj=io.BytesIO(git("archive", f"{commit}:{home}"))) as source:
            for member in source:
                if len(Path(member.name).parts) > 1 and (file := source.extractfile(member)):
                    yield f"{commit}/{member.name}", file.read()


def main() -> None:
    """Similar files are neighbors in the archive, so a further release adds little."""
    files = {name: content for commit in ARCHIVED for name, content in released_files(commit)}
    with tarfile.open(RELEASED_ARCHIVE, "w:xz") as archive:
        for name in sorted(files, key=lambda name: name.partition("/")[2]):
            member = tarfile.TarInfo(name)
            member.size = len(files[name])
            archive.addfile(member, io.BytesIO(files[name]))


if __name__ == "__main__":
    main()
