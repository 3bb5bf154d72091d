"""Builds the archive of released exercises from the Git history: `python -m tests.support.upgrade.released_catalogs`."""

import io
import json
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path

from core.teaching.catalog import ARCHIVED, RELEASED_ARCHIVE, RELEASED_DIGESTS
from tests.support.upgrade.exercises import git, shipped_folders, temporary_data_folder


def released_exercises(commit: str) -> Iterator[tuple[str, dict[str, bytes]]]:
    """Yield the folder name and the files of each exercise of a commit."""
    for folder in shipped_folders(commit):
        with tarfile.open(fileobj=io.BytesIO(git("archive", f"{commit}:{folder}"))) as source:
            yield folder.name, {each.name: file.read() for each in source if (file := source.extractfile(each))}


def name_and_digest(folder_name: str, files: dict[str, bytes]) -> tuple[str, str]:
    """Return the name and the `Lab.edition` of an exercise that is not converted."""
    from core.teaching.exercise_format.loading.loader import read_leniently
    from core.teaching.parsing.problems import Problems

    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary, folder_name)
        for path, content in files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_bytes(content)
        lab = read_leniently(folder, Problems(), is_strict=False)
    return lab.name, lab.edition


def main() -> None:
    """Similar files are neighbors in the archive, so a further release adds little."""
    from core.teaching.upgrade.conversion import convert_exercise

    archived, digests = {}, {commit: {} for commit in ARCHIVED}
    for commit in ARCHIVED:
        for folder_name, files in released_exercises(commit):
            name, digest = name_and_digest(folder_name, files)
            digests[commit][name] = digest
            for path, content in convert_exercise(folder_name, files).items():
                archived[f"{commit}/{folder_name}/{path}"] = content
    RELEASED_DIGESTS.write_text(json.dumps(digests, indent=1, sort_keys=True) + "\n")
    with tarfile.open(RELEASED_ARCHIVE, "w:xz") as archive:
        for name in sorted(archived, key=lambda name: name.partition("/")[2]):
            member = tarfile.TarInfo(name)
            member.size = len(archived[name])
            archive.addfile(member, io.BytesIO(archived[name]))


if __name__ == "__main__":
    with temporary_data_folder():
        main()
