"""What a class can assign: a lab, a drill, an exam or a game day.

Each kind is a subclass of `Activity` that `core.teaching.kinds` registers.
An `AssignmentWork` row is one person in one assignment, so it identifies a run.
The class asks for the score whenever one of the student's `LabRun` rows is saved, and keeps the best.
"""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import ClassVar

from django.db import transaction
from django.dispatch import Signal
from django.urls import reverse
from django.utils.module_loading import import_string

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, Cluster, LabRun, OtherCluster
from core.models.turns import turn
from core.teaching.exercise_format.loading.registry import (
    UnknownLab,
    current_folders,
    lab_catalog,
    lab_named,
    pinned_folders,
)
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import check_installed
from core.teaching.kinds import paths_of
from core.teaching.runs.class_images import with_class_images
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.points import maximum_of, point_history, points_on_scale
from core.teaching.runs.result import is_finished
from core.teaching.scripts import checks
from core.terminal.workstation.task_files import student_files
from core.web.dashboard import gallery

KINDS = tuple(paths_of("activity").values())
"""The dotted path of each kind, in the order in which an instructor sees them."""

score_changed = Signal()
"""Send it with `student=` when a score changes although no `LabRun` is saved. An exam adds `exam_id=`."""


@dataclass(frozen=True, slots=True)
class Choice:
    """Something that an instructor can assign. `title` is in the reader's language; `maximum` is in points."""

    name: str
    title: str
    maximum: float
    minutes: int = field(default=0, compare=False)  # the estimate of an assigned exercise, if it has one


@dataclass(frozen=True, slots=True)
class Score:
    """The result of a run so far. A finished run is handed in automatically.

    `seconds` is the time spent. If it is None, the gradebook uses the time for which the student had the run's pages open.
    `ended` is the wall-clock time at which the work ended, if points can arrive later, as those of an exam do.
    `needs_review` says that a check is undecided. It has earned nothing so far.
    `history` has the wall-clock time of each gain in homework, with the points at that time.
    """

    points: float
    maximum: float
    seconds: float | None = None
    is_finished: bool = False
    ended: float | None = None
    needs_review: bool = False
    history: Sequence[list[float]] = field(default=(), compare=False)


class Activity(ABC):
    """A kind of assignment. `kind` is stored in the database; `label` is a marked string."""

    kind: ClassVar[str]
    label: ClassVar[str]

    @abstractmethod
    def choices(self) -> list[Choice]:
        """Return everything of this kind that can be assigned."""

    def choice(self, name: str) -> Choice | None:
        """Return the choice with this name, or None if it does not exist."""
        return next((choice for choice in self.choices() if choice.name == name), None)

    @abstractmethod
    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Start a run of the choice `name`, and call `assign_cluster` last. Raises BadCluster or Http404.

        The caller holds no transaction, and never starts two runs of one student at once. `cluster_name` is free. The name
        of any further cluster must start with `cluster_name` and a hyphen.
        """

    @abstractmethod
    def url(self, work: AssignmentWork) -> str | None:
        """Return the page of the student's run, or None if there is no run. Instructors open it too."""

    @abstractmethod
    def score(self, work: AssignmentWork) -> Score | None:
        """Return the score from stored records, without reading the cluster, or None if there is no run."""

    def finish(self, work: AssignmentWork) -> None:  # noqa: B027 (most kinds have nothing to end)
        """End the run, if this kind can be ended early. It is called when the student hands in, before `score`."""

    def lab(self, name: str) -> Lab | None:
        """Return the lab that every student of the assignment works through, for the console's steps and polls."""
        return None

    def is_busy(self, work: AssignmentWork) -> bool:
        """Return whether a new attempt must wait, because the result of this one is still to come."""
        return False

    def resumes_with_class(self, work: AssignmentWork) -> bool:
        """Return whether *Resume all clusters* starts the clocks of this run."""
        return True

    def sources(self, name: str) -> list[Path] | None:
        """Return the folders that an assignment pins as its edition, or None if it needs no edition."""
        return None

    def exercise_names(self, assignment: Assignment, edition: str = "") -> set[str]:
        """Return the exercises that the assignment uses in an edition, by default in the current one."""
        return set()

    def assigned_sources(self, assignment: Assignment) -> list[Path] | None:
        """Like `sources`, for an assignment that exists."""
        return self.sources(assignment.lab)

    def assigned_choice(self, assignment: Assignment) -> Choice | None:
        """Like `choice`, in the assignment's edition."""
        return self.choice(assignment.lab)

    def assigned_lab(self, assignment: Assignment) -> Lab | None:
        """Like `lab`, in the assignment's edition."""
        return self.lab(assignment.lab)


class LabActivity(Activity):
    """A lab from the catalog. A kind that also runs as one `LabRun` can inherit `url` and `score`."""

    kind: ClassVar[str] = "lab"
    label: ClassVar[str] = marked("Lab")

    def choices(self) -> list[Choice]:
        """Return the labs that this server can run, in the order of the curriculum."""
        labs = [lab for lab in lab_catalog().labs.values() if lab.is_available]
        return [Choice(lab.name, lab.translations.say(lab.title), maximum_of(lab)) for lab in labs]

    def choice(self, name: str) -> Choice | None:
        """Read one lab, not the whole catalog."""
        try:
            lab = lab_named(name)
        except UnknownLab:
            return None
        return Choice(lab.name, lab.translations.say(lab.title), maximum_of(lab), lab.minutes)

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Create the lab's cluster, and open the first step."""
        edition = work.classroom.edition
        lab = lab_named(name, edition=edition)
        check_installed(lab.requires, lab.name)
        beginning = with_class_images(lab, work).beginning
        with turn() if starts_at_once(lab) else nullcontext():  # waits for the write lock only once
            cluster = gallery.begin(beginning, cluster_name, seed, is_prepared=True)
            session = LabSession(LabRun.objects.create(cluster=cluster, lab=lab.name, edition=edition), lab)
            session.note_old_files(lambda: student_files(work))
            assign_cluster(work, cluster)

    def url(self, work: AssignmentWork) -> str | None:
        """Return the lab page of the student's cluster."""
        return reverse("lab", args=[work.cluster.name]) if work.cluster else None

    def score(self, work: AssignmentWork) -> Score | None:
        """Return the points of the steps."""
        run = LabRun.objects.filter(cluster__student=work).first()
        if run is None:
            return None
        lab = lab_named(run.lab, edition=run.edition)
        history = point_history(run, lab, work.classroom.scale)
        return Score(*assigned_points(run, lab, work.classroom), is_finished=is_finished(run, lab), history=history)

    def is_busy(self, work: AssignmentWork) -> bool:
        """Return whether a check or a measurement is queued or running."""
        runs = LabRun.objects.filter(cluster__student=work)
        is_stored = any(record.get("check") for run in runs for record in run.steps.values())
        return is_stored or any(checks.position(run.pk) is not None for run in runs)

    def lab(self, name: str) -> Lab | None:
        """Return the lab. Raises UnknownLab."""
        return lab_named(name)

    def exercise_names(self, assignment: Assignment, edition: str = "") -> set[str]:
        """Return the lab's name."""
        return {assignment.lab}

    def sources(self, name: str) -> list[Path] | None:
        """Return the lab's folder, or None if it is gone."""
        return list(current_folders([name]).values()) or None

    def assigned_choice(self, assignment: Assignment) -> Choice | None:
        """Return None if the edition cannot be read."""
        if not assignment.edition:
            return self.choice(assignment.lab)
        try:
            lab = lab_named(assignment.lab, edition=assignment.edition)
        except UnknownLab:
            return None
        return Choice(lab.name, lab.translations.say(lab.title), maximum_of(lab), lab.minutes)

    def assigned_lab(self, assignment: Assignment) -> Lab | None:
        """Raises UnknownLab."""
        return lab_named(assignment.lab, edition=assignment.edition) if assignment.edition else self.lab(assignment.lab)


@cache
def activities() -> dict[str, Activity]:
    """Return every kind, by the name that is stored."""
    return {activity.kind: activity for activity in (import_string(path)() for path in KINDS)}


def assigned_folders(assignment: Assignment) -> dict[str, Path]:
    """Return the pinned folder of each exercise that the assignment uses."""
    used = activities()[assignment.kind].exercise_names(assignment, assignment.edition)
    return {name: folder for name, folder in pinned_folders(assignment.edition).items() if name in used}


def assigned_points(run: LabRun, lab: Lab, assignment: Assignment) -> tuple[float, float]:
    """Return the earned and the maximum points on the assignment's scale."""
    return points_on_scale(run, lab, assignment.scale), assignment.pinned_maximum or maximum_of(lab)


def starts_at_once(lab: Lab) -> bool:
    """Return whether starting the lab neither runs a simulation nor can wait for a worker, as a webhook call does."""
    has_webhooks = any(obj["kind"].endswith("WebhookConfiguration") for obj in lab.beginning.objects)
    return lab.beginning.layout == Cluster.Layout.MANAGED and not lab.steps[0].setup and not has_webhooks


def assign_cluster(work: AssignmentWork, cluster: Cluster) -> None:
    """Give the student a cluster, with a student's limits. It becomes `work.cluster`, which the console shows.

    A run can have several clusters. The student keeps access to the earlier ones, and they are deleted with the student.
    Call this again to return to one of them.
    """
    with turn(), transaction.atomic():
        cluster.guest, cluster.owner = True, None
        cluster.save(update_fields=["guest", "owner"])
        previous = [OtherCluster(student=work, cluster=each) for each in Cluster.objects.filter(student=work)]
        OtherCluster.objects.bulk_create(previous, ignore_conflicts=True)  # another request may add the same row
        work.other_clusters.remove(cluster)
        work.cluster = cluster
        work.save(update_fields=["cluster"])
