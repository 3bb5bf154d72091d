"""Copies the files of a drill's set-up into the learner's home directory, and reads that directory for a check.

The record of the run's ticket has the set-up's `files`, and the id of the `home` that received them.
In a team's run, `homes` has the id of each member's. `backups` has the new paths of the files that they replaced.
"""

from base64 import b64decode, b64encode
from collections.abc import Mapping

from django.db import transaction

from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.inodes import DIRECTORY, Inode, Tree
from core.models import AssignmentWork, Cluster, Exam, Home, LabRun, StudentHome, Team
from core.models.cluster_ownership import ownership_of
from core.models.turns import turn
from core.terminal.workstation.backups import changed_files, is_same
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.home import HomeDirectory, home_of_student, home_of_user
from core.terminal.workstation.image import UID

TICKET = "ticket"


def encode_files(files: Tree) -> dict[str, str]:
    """Return files in a form that JSON can hold."""
    return {
        path: f"{inode.kind} {inode.mode} {inode.mtime} {inode.zeros} {b64encode(to_bytes(inode.data)).decode()}"
        for path, inode in files.items()
    }


def decode_files(encoded: Mapping[str, str]) -> Tree:
    """Reverse `encode_files`."""
    files = {}
    for path, text in encoded.items():
        kind, mode, mtime, zeros, data = text.split(" ")
        files[path] = Inode(kind, from_bytes(b64decode(data)), int(mode), UID, UID, float(mtime), int(zeros))
    return files


def learner_files(run: LabRun) -> Tree:
    """Return the learner's home directory as it is now. Of each file in a team's homes, the newest version counts."""
    if (home_id := _home_of(run)) is not None:
        return _load(home_id).files()
    members = StudentHome.objects.filter(student__memberships__team__cluster=run.cluster_id).order_by("home")
    files = [each for home_id in members.values_list("home", flat=True) for each in _load(home_id).files().items()]
    return dict(sorted(files, key=lambda each: each[1].mtime))


def home_revision(run: LabRun) -> tuple[int, int] | None:
    """Return the id and the revision of the learner's home directory, if it exists."""
    return Home.objects.filter(pk=_home_of(run) or 0).values_list("pk", "revision").first()


def learner_home_id(run: LabRun) -> int | None:
    """Return the id of the learner's home directory, if it exists."""
    return _home_of(run)


def learner_home(run: LabRun, *, creates: bool) -> HomeDirectory | None:
    """Return the learner's home directory. A student who has opened no terminal has none, unless this `creates` it."""
    home_id = _home_of(run)
    if home_id is None and creates and (ownership := ownership_of(run.cluster_id)) and ownership.work:
        home_id = home_of_student(ownership.work.enrollment)
    return None if home_id is None else _load(home_id)


def student_files(work: AssignmentWork) -> Tree:
    """Return a student's own home directory as it is now."""
    home_id = existing_home(work)
    return {} if home_id is None else _load(home_id).files()


def existing_home(work: AssignmentWork) -> int | None:
    """Return the id of a student's home directory. Only a terminal creates one, because it can be shared."""
    return StudentHome.objects.filter(student=work.enrollment_id).values_list("home", flat=True).first()


def overwritten_paths(files: Tree, home_id: int) -> list[str]:
    """Return the paths at which the home directory has other content than these files."""
    own = _load(home_id).files()
    return sorted(path for path in files.keys() & own.keys() if not is_same(files[path], own[path]))


def provide_files(run: LabRun, home_id: int | None = None) -> None:
    """Write the set-up's files. A student who has no home directory yet gets them with the first terminal."""
    if (home_id := home_id or _home_of(run)) is None:
        return
    with turn(), transaction.atomic():
        run.steps = LabRun.objects.select_for_update().get(pk=run.pk).steps
        if files := run.steps[TICKET].get("files"):
            run.steps[TICKET]["backups"] = _write_with_backup(decode_files(files), run, home_id)
        run.steps[TICKET]["home"] = home_id
        run.save(update_fields=["steps"])


def _write_with_backup(files: Tree, run: LabRun, home_id: int) -> list[str]:
    """Return the new paths of the learner's versions. A file that is as another variant provided it needs no copy."""
    home = _load(home_id)
    own = home.files()
    replaced: Tree = {}
    for path in sorted(files.keys() & own.keys()):
        if not own[path].kind == files[path].kind == DIRECTORY:
            replaced |= home.remove(path)
    if changed := changed_files(replaced, files):
        variants = LabRun.objects.filter(lab=run.lab, steps__ticket__home=home_id)
        changed = changed_files(changed, *map(_provided_files, variants))
    home.add(files)
    backups = home.back_up(changed)
    home.save()
    return backups


def _provided_files(run: LabRun) -> Tree:
    return decode_files(run.steps.get(TICKET, {}).get("files", {}))


def back_up_exam_files(exam: Exam, *originals: Tree, needs_space: bool) -> bool:
    """Copy what the learner wrote in an exam into their own home directory, and return whether that was possible.

    Call it in a transaction. It leaves out the files that a task provided, and those that one of the `originals` has.
    """
    provided = map(_provided_files, LabRun.objects.filter(exam_task__exam=exam))
    files = changed_files(_load(exam.home.pk).files(), *originals, *provided)
    files = {path: inode for path, inode in files.items() if path != HISTORY and not path.startswith("/.kube/")}
    if not files:
        return True
    own = _load(home_of_student(exam.student.enrollment) if exam.student else home_of_user(exam.owner))
    if needs_space and not own.has_space_for(files):
        return False
    own.back_up(files)
    own.save()
    return True


def home_in(cluster: Cluster, own_home_id: int) -> int:
    """Return the home directory for a visitor's terminal: that of the exam in one of their tasks, or else their own."""
    exam = Exam.objects.filter(tasks__run__cluster=cluster).exclude(home=None).first()
    if exam is None:
        return own_home_id
    if exam.student is not None:
        is_learner = existing_home(exam.student) == own_home_id
    else:
        is_learner = exam.owner is None or home_of_user(exam.owner) == own_home_id
    return exam.home.pk if is_learner else own_home_id


def attach_home(cluster: Cluster, home_id: int) -> None:
    """Note that a terminal opens with this home directory. Only in a cluster without an owner can it be anyone's."""
    run = LabRun.objects.filter(cluster=cluster).first()
    if run is None or run.steps.get(TICKET, {}).get("home", home_id) == home_id:
        return
    ownership = ownership_of(cluster.pk)
    has_owner = cluster.owner_id is not None or (ownership is not None and ownership.is_for_students)
    if ownership is not None and ownership.team is not None:
        _provide_to_member(run, ownership.team, home_id)
    elif not has_owner or _home_of(run) == home_id:
        provide_files(run, home_id)


def _provide_to_member(run: LabRun, team: Team, home_id: int) -> None:
    """A student gets the files once in a live drill, so that a change of team overwrites no work."""
    files = run.steps[TICKET].get("files")
    is_member = StudentHome.objects.filter(home=home_id, student__memberships__team=team).exists()
    if not files or not is_member:
        return
    with turn(), transaction.atomic():
        run.steps = LabRun.objects.select_for_update().get(pk=run.pk).steps
        runs = LabRun.objects.filter(cluster__team__live_drill=team.live_drill_id)
        if any(home_id in each.steps[TICKET].get("homes", ()) for each in runs):
            return
        run.steps[TICKET].setdefault("backups", []).extend(_write_with_backup(decode_files(files), run, home_id))
        run.steps[TICKET].setdefault("homes", []).append(home_id)
        run.save(update_fields=["steps"])


def _home_of(run: LabRun) -> int | None:
    if (exam_home := Home.objects.filter(exam__tasks__run=run).first()) is not None:
        return exam_home.pk
    if (ownership := ownership_of(run.cluster_id)) is not None and ownership.is_for_students:
        return existing_home(ownership.work) if ownership.work else None
    attached = Home.objects.filter(pk=run.steps.get(TICKET, {}).get("home"), exam=None).first()
    return attached.pk if attached else home_of_user(run.cluster.owner)


def _load(home_id: int) -> HomeDirectory:
    home = HomeDirectory(home_id)
    home.reload()
    return home
