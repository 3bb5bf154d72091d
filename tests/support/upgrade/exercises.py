"""Uploads the shipped exercises of each release as a teacher would, and plays them: `make check-exercises`.

It also plays their demos. It reads both from the Git history, and uses a temporary data folder.
"""

import io
import os
import subprocess
import sys
import tempfile
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import django

from core.lib import releases
from core.lib.instance.paths import ROOT
from tests.support.tools.workers import process_pool

COMMITS = tuple(releases.COMMITS.values())[1:]  # the first preview has no exercises
UPLOAD = "released"
SUFFIX = "-x"  # an upload cannot have the name of a built-in exercise
SEED = 1
DEMO_FOLDERS = ("core/labs/scripts/shipped", "core/labs/demos/shipped", "core/teaching/catalog/demos")


def git(*arguments: str) -> bytes:
    """Return the output of a Git command in this repository."""
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout


def shipped_folders(commit: str) -> list[Path]:
    """Return the folders of a commit's labs, drills, tasks and game days."""
    paths = git("ls-tree", "-r", "--name-only", commit, "core").decode().splitlines()
    return [path.parent for path in map(Path, paths) if path.name == "lab.yaml"]


def shipped_demos(commit: str) -> list[Path]:
    """Return the scripts of a commit's demos."""
    paths = git("ls-tree", "-r", "--name-only", commit, *DEMO_FOLDERS).decode().splitlines()
    return [path for path in map(Path, paths) if path.suffix == ".txt"]


def version_of(commit: str, path: Path) -> tuple[str, bytes]:
    """Return the name and Git's hash of an exercise or demo. Releases that ship the same files share one check."""
    return path.name, git("rev-parse", f"{commit}:{path}")


def demo_problems(name: str, text: bytes) -> Iterator[str]:
    """Convert a demo script, play it in virtual time, and yield what fails."""
    from core.teaching.demos.script import read_script
    from core.teaching.demos.virtual import DemoFailed, VirtualDemo
    from core.teaching.upgrade.demo_conversion import convert_demo

    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, name)
        try:
            path.write_text(convert_demo(text.decode()))
            with VirtualDemo(read_script(path)) as demo:
                list(demo.steps())
        except (ValueError, DemoFailed) as error:
            yield str(error)


def problems_of(archive: bytes) -> Iterator[str]:
    """Upload a zip file with one exercise, play it, and yield what fails."""
    from core.teaching.authoring import uploads
    from core.teaching.authoring.check import check_of
    from core.teaching.drills import jobs
    from core.teaching.drills.proofs import seeds_to_prove
    from core.teaching.exercise_format.loading.registry import uploads_folder
    from core.teaching.game_days import proofs as game_day_proofs

    try:
        (lab,) = uploads.install(io.BytesIO(archive), f"{UPLOAD}.zip")
    except uploads.BadPack as error:
        yield f"the upload is refused: {error}"
        return
    (folder,) = (uploads_folder() / UPLOAD).iterdir()
    if lab.drill:
        notes = [note for seed in seeds_to_prove(folder, [SEED]) for note in jobs.prove(folder, seed)]
    elif lab.experiment:
        notes = list(game_day_proofs.prove(folder, SEED))
    else:
        notes = list(check_of(lab).play(folder))
    yield from (note.text for note in notes if note.is_problem)


def check(commit: str, path: Path) -> list[str]:
    """Return the problems of one exercise or demo."""
    if path.suffix == ".txt":
        return list(demo_problems(path.name, git("show", f"{commit}:{path}")))
    archive = git("archive", "--format=zip", f"--prefix={path.name}{SUFFIX}/", f"{commit}:{path}")
    return list(problems_of(archive))


@contextmanager
def temporary_data_folder() -> Iterator[None]:
    """Set up Django with an empty data folder. Each process needs its own, because an upload replaces the last one."""
    with tempfile.TemporaryDirectory() as data:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": data, "DATABASE_URL": ""}
        django.setup()
        from core.models.schema import update_schema

        update_schema()
        yield


def main() -> int:
    """Return 1 if an exercise fails."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("commits", nargs="*", default=COMMITS, help="released commits (default: all)")
    parser.add_argument("--only", nargs="+", default=[""], metavar="TEXT", help="a part of a path; .txt for demos")
    options = parser.parse_args()
    exercises = [
        (commit, path) for commit in options.commits for path in shipped_folders(commit) + shipped_demos(commit)
    ]
    selected = [(commit, folder) for commit, folder in exercises if any(text in str(folder) for text in options.only)]
    if not selected:
        parser.error("no exercise matches")
    results = []
    with process_pool(temporary_data_folder) as pool:
        versions = {(commit, path): version_of(commit, path) for commit, path in selected}
        distinct = {version: exercise for exercise, version in versions.items()}
        checks = {version: pool.submit(check, *exercise) for version, exercise in distinct.items()}
        for (commit, path), version in versions.items():
            problems = checks[version].result()
            print(f"{commit} {path.name}: {'FAILED' if problems else 'OK'}", *problems, sep="\n  ", flush=True)
            results.append(not problems)
    print(f"{sum(results)} of {len(results)} exercises work")
    return int(not all(results))


if __name__ == "__main__":
    sys.exit(main())
