"""What the page *Your material* lists: an instructor's drafts, and the uploads that the instructor has a role in."""

from dataclasses import dataclass, field

from django.contrib.auth.models import User

from core.models import ExerciseDraft
from core.teaching.authoring.ownership import role_of
from core.teaching.authoring.solution_file import has_solution
from core.teaching.demos.script_registry import read_added
from core.teaching.exercise_format.loading.registry import added_labs, uploads_folder
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.material import drafts
from core.teaching.material.beginnings import follow_upload
from core.teaching.material.proofs import proof_of
from core.teaching.material.published import Kind, Published, has_changes, is_draft_of, is_overtaken, published_in
from core.teaching.uploads.usage import Usage, usage_of
from core.web.common.access.staff import StaffRole

DRAFT, PUBLISHED, CHANGED, OVERTAKEN = "draft", "published", "changed", "overtaken"
PROVING, NOT_PROVEN = "proving", "not_proven"


@dataclass(slots=True)
class Entry:
    """One exercise or demo.

    proof      the state of its draft's proof, PROVING, or empty if nothing is known
    activity   what an assignment names it by; empty for a demo, and unless it is published and valid
    """

    kind: str
    name: str
    title: str
    state: str
    proof: str = ""
    draft: ExerciseDraft | None = None
    published: Published | None = None
    can_start: bool = False
    activity: str = ""
    is_assigned: bool = False


@dataclass(slots=True)
class Group:
    """An upload with its entries, or one draft that is not published."""

    entries: list[Entry] = field(default_factory=list)
    upload: str = ""
    usage: Usage | None = None
    may_change: bool = True

    @property
    def has_draft(self) -> bool:
        """Whether anything is left after the upload is removed."""
        return any(entry.draft for entry in self.entries)

    @property
    def changed(self) -> float:
        """The wall-clock time of the last edit, or 0."""
        return max((entry.draft.changed for entry in self.entries if entry.draft), default=0)


def groups_of(user: User | None) -> list[Group]:
    """Return the groups, with the latest edit first."""
    unlisted = list(drafts.owned_by(user))
    labs, groups = added_labs(), []
    for home in sorted(uploads_folder().glob("[!.]*")):
        if not (role := role_of(user, home.name)):
            continue
        group = Group(upload=home.name, may_change=role >= StaffRole.CO_TEACHER)
        linked = [each for each in unlisted if each.upload == home.name and group.may_change]
        for published in published_in(home.name):
            draft = next((each for each in linked if is_draft_of(each, published)), None)
            if draft:
                unlisted.remove(draft)
            group.entries.append(_published_entry(published, labs.get(published.path), draft))
        group.usage = usage_of([entry.name for entry in group.entries if entry.kind != Kind.DEMO], user)
        for entry in group.entries:
            entry.is_assigned = bool(group.usage.assignments and entry.activity)
        groups.append(group)
    groups += (Group([_draft_entry(draft, DRAFT)]) for draft in unlisted)
    return sorted(groups, key=lambda group: -group.changed)


def _draft_entry(draft: ExerciseDraft, state: str) -> Entry:
    proof = proof_of(draft)
    title = drafts.folder_of(draft).title or draft.name
    return Entry(draft.kind, draft.name, title, state, proof.state if proof.is_current else PROVING, draft)


def _published_entry(published: Published, lab: Lab | None, draft: ExerciseDraft | None) -> Entry:
    valid = next(iter(read_added([published.path])[0]), None) if published.is_demo else lab
    if draft:
        follow_upload(draft, published)
        entry = _draft_entry(draft, _state_of(draft, published))
    else:
        entry = Entry(published.kind, published.name, valid.title if valid else published.name, PUBLISHED)
        entry.proof = NOT_PROVEN if lab and lab.kind == Kind.LAB and not has_solution(published.path) else ""
    entry.published, entry.can_start = published, valid is not None
    entry.activity = f"{lab.kind}/{lab.name}" if lab else ""
    return entry


def _state_of(draft: ExerciseDraft, published: Published) -> str:
    if is_overtaken(draft, published):
        return OVERTAKEN
    return CHANGED if has_changes(draft, published) else PUBLISHED
