"""The exercises and demos in the uploads, and how a draft relates to the one that it was published as."""

import re
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from core.models import ExerciseDraft
from core.teaching.authoring.ownership import role_of
from core.teaching.drills.reading import DrillFormat
from core.teaching.exercise_format.loading.demo_files import script_name, scripts_in
from core.teaching.exercise_format.loading.editions import files_of
from core.teaching.exercise_format.loading.loader import CARD, lab_name
from core.teaching.exercise_format.loading.registry import list_exercises, uploads_folder
from core.teaching.material.folders.folder import Files
from core.teaching.parsing.fields import find_file
from core.teaching.parsing.translations import FILES
from core.web.common.access.staff import StaffRole

Kind = ExerciseDraft.Kind
DRILL_MARKER = re.compile(rb"(?m)^(?:\xef\xbb\xbf)?%b:" % DrillFormat.marker.encode())


@dataclass(frozen=True, slots=True)
class Published:
    """The folder of an exercise, or the script of a demo."""

    path: Path

    @property
    def upload(self) -> str:
        """The name of the upload that has it."""
        return self.path.parent.name

    @property
    def is_demo(self) -> bool:
        """Whether it is a script."""
        return not self.path.is_dir()

    @property
    def name(self) -> str:
        """Its name in links and assignments."""
        return script_name(self.path) if self.is_demo else lab_name(self.path)

    @property
    def kind(self) -> str:
        """The kind of its draft. The editor treats a game day as a lab."""
        if self.is_demo:
            return Kind.DEMO
        return Kind.DRILL if DRILL_MARKER.search(find_file(self.path, CARD).read_bytes()) else Kind.LAB

    @property
    def files(self) -> dict[str, bytes]:
        """Its files, as a draft has them. A demo shares its translations with the others in its folder."""
        if not self.is_demo:
            return {path.as_posix(): content for path, content in files_of(self.path).items()}
        translations = (find_file(self.path.parent, name) for name in FILES.values())
        shared = {path.name: path.read_bytes() for path in translations if path.exists()}
        return {f"{self.name}.txt": self.path.read_bytes(), **shared}


def published_in(upload: str) -> list[Published]:
    """Return the exercises of an upload, and then its demos."""
    home = uploads_folder() / upload
    return [Published(path) for path in (*list_exercises(home, ""), *scripts_in(home))]


def published_as(draft: ExerciseDraft) -> Published | None:
    """Return what students get of a draft, or None if it has no upload that its owner may change.

    The owner may have lost that role, or another instructor may have taken the name of a removed upload.
    """
    may_change = draft.upload and role_of(draft.owner, draft.upload) >= StaffRole.CO_TEACHER
    candidates = published_in(draft.upload) if may_change else []
    return next((each for each in candidates if is_draft_of(draft, each)), None)


def is_draft_of(draft: ExerciseDraft, published: Published) -> bool:
    """Return whether the two have the same name. A lab and a demo can share one."""
    return (draft.name, draft.kind == Kind.DEMO) == (published.name, published.is_demo)


def digest_of(files: Files) -> str:
    """Return a hash of the files and their names."""
    hashes = sorted((path, sha256(content).hexdigest()) for path, content in files.items())
    return sha256(ascii(hashes).encode()).hexdigest()


def has_changes(draft: ExerciseDraft, published: Published) -> bool:
    """Return whether publishing would change anything."""
    return draft.files != published.files


def is_overtaken(draft: ExerciseDraft, published: Published) -> bool:
    """Return whether publishing would overwrite a version that the draft is not based on."""
    files = published.files
    return draft.files != files and digest_of(files) != draft.published_digest
