"""Selects the class that edits each kind of exercise."""

from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.demo import DemoFolder
from core.teaching.material.folders.drill import DrillFolder
from core.teaching.material.folders.folder import ExerciseFolder, Files
from core.teaching.material.folders.lab import LabFolder

FOLDERS: dict[str, type[ExerciseFolder]] = {each.kind: each for each in (LabFolder, DrillFolder, DemoFolder)}


def open_folder(kind: str, files: Files) -> ExerciseFolder:
    """Open the files of an exercise, even if the loader would reject them."""
    return FOLDERS[kind](files)


def new_files(kind: str, name: str, title: str, start: Capture) -> Files:
    """Return the files of a new exercise that begins with the cluster `start`."""
    return FOLDERS[kind].new_files(name, title, start)
