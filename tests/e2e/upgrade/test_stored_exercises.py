"""The upgrade converts each stored exercise once, and the conversion alone is no reason for a regrade."""

import errno
import io
import tempfile
import zipfile
from pathlib import Path

import pytest
from django.db import OperationalError
from django.urls import reverse

from core.lib.instance.progress import Progress
from core.models import Assignment, Edition, ExerciseProof, FormerVersion, FrozenSubmission, UpgradeStep
from core.teaching.authoring import uploads
from core.teaching.classes.assigning import edition_preview, pinning
from core.teaching.classes.submissions import drill_regrading
from core.teaching.demos.script_registry import load_script
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.registry import lab_named, pinned_folders, uploads_folder
from core.teaching.runs.grading import grade
from core.teaching.upgrade import pinned_exercises, stored_folders
from core.teaching.upgrade.conversion import convert_exercise
from core.teaching.upgrade.steps import run_pending_steps
from core.teaching.upgrade.stored_uploads import ORIGINAL, convert_uploads
from tests.support.teaching.classroom.assignments import GOAL, QUESTION, Assigned
from tests.support.teaching.classroom.shared_results import use_data_folder
from tests.support.teaching.labs.custom_lab import CARD, home, write_lab
from tests.support.upgrade.clusters import FIXTURES
from tests.support.upgrade.stored_exercises import OLD_NAME, rename_edition, request_steps, upgrade, write_upload

__all__ = ["home"]

CHOICE = "---\nkind: observe\ntitle: Pick\nask: Which?\nchoices: {a: One, b: Two}\ntruth: \"'a'\"\n---\n"
LESSON = QUESTION + GOAL + CHOICE
FILES = {"lab.yaml": CARD.encode(), "lesson.md": LESSON.encode(), "scripts.txt": b"> $ cd /tmp\n"}
transactional = pytest.mark.django_db(transaction=True)


class Killed(BaseException):
    pass


@pytest.fixture
def data(settings, tmp_path_factory):
    use_data_folder(settings, tmp_path_factory.mktemp("data"))


def earlier_copy():
    return editions.editions_folder().parent / OLD_NAME


def files_in(folder):
    return {str(path): content for path, content in editions.files_of(folder).items()}


def assigned_with_an_answer():
    work = Assigned()
    work.url = work.open()
    work.do("answer", "etcd")
    work.configure("collect")
    rename_edition()
    FrozenSubmission.objects.update(edition=OLD_NAME)
    return work


@transactional
def test_an_assigned_upload_is_converted_and_its_run_continues(data):
    upload = write_upload(FILES)
    work = assigned_with_an_answer()
    submission, former = work.browser.get(f"{work.url}hand-in").content, lab_named("mine").edition
    upgrade()
    lab = lab_named("mine", edition=Assignment.objects.get().edition)
    assert lab.edition != former
    assert files_in(upload) == files_in(pinned_folders(OLD_NAME)["mine"]) == convert_exercise("mine", FILES)
    assert lab.steps[2].question.shuffle is False
    assert FrozenSubmission.objects.get().exercise_digest == FormerVersion.objects.get().digest == lab.edition
    assert work.exported() == ("5", "8", "handed in")
    assert work.browser.get(work.url).context["record"].given == "etcd"
    assert edition_preview.preview_of(Assignment.objects.get()) is None
    assert grade(io.BytesIO(submission)).notes == ()
    work.configure("regrade")
    assert Assignment.objects.get().edition == OLD_NAME


@transactional
def test_the_instructors_folder_is_not_changed_and_offers_no_regrade_until_it_is_edited(data, home):
    folder = write_lab(home, LESSON)
    work = assigned_with_an_answer()
    upgrade()
    assert (folder / "lesson.md").read_text() == LESSON
    assert edition_preview.preview_of(Assignment.objects.get()) is None
    work.configure("regrade")
    assert Assignment.objects.get().edition == OLD_NAME
    assert files_in(pinned_folders(pinning.current_edition("lab", "mine"))["mine"]) == files_in(folder)
    write_lab(home, f"{LESSON}More text.\n")
    assert list(edition_preview.preview_of(Assignment.objects.get()).changes) == ["mine"]


@transactional
def test_an_assignment_without_an_edition_gets_a_converted_copy(data, home):
    folder = write_lab(home, LESSON)
    work = Assigned()
    Assignment.objects.update(edition="")
    for _ in range(2):
        pinned_exercises.run(UpgradeStep(data={"assignments": [work.number]}), Progress(print))
    pinned = pinned_folders(Assignment.objects.get().edition)["mine"]
    assert files_in(pinned) == convert_exercise("mine", files_in(folder)) != files_in(folder)


@pytest.mark.django_db
def test_the_download_of_an_upload_has_its_original_and_can_be_uploaded_again(data, client):
    original = FILES | {"lesson.md": LESSON.encode("utf-16"), "guessed-leniencies.txt": b"{}"}
    upload = write_upload(original)
    demo = write_upload({"tour.txt": (FIXTURES / "4cfee4b9-demo.txt").read_text().encode("utf-16")}, folder="")
    upgrade()
    assert files_in(upload) == convert_exercise("mine", FILES)
    assert load_script(demo / "tour.txt").acts
    (group,) = client.get(reverse("material")).context["groups"]
    assert [entry.name for entry in group.entries] == ["mine", "tour"]
    download = uploads.export("own")
    with zipfile.ZipFile(io.BytesIO(download)) as outer, zipfile.ZipFile(outer.open(ORIGINAL)) as inner:
        assert {name: inner.read(f"mine/{name}") for name in original} == original
    uploads.remove("own")
    assert [lab.name for lab in uploads.install(io.BytesIO(download), "own.zip")] == ["mine"]


@pytest.mark.django_db
def test_an_upload_in_todays_language_is_left_alone(data):
    upload = write_upload(FILES | {"lab.yaml": f"{CARD}release: 0.6.0\n"})
    upgrade()
    assert list(upload.parent.iterdir()) == [upload]
    assert not ExerciseProof.objects.exists()


@pytest.mark.django_db
@pytest.mark.parametrize(("owner", "method"), [(Path, "rename"), (UpgradeStep, "save"), (UpgradeStep, "delete")])
def test_an_upgrade_that_is_killed_converts_each_exercise_once(settings, tmp_path, monkeypatch, owner, method):
    def convert_and_count(name, files):
        return convert_exercise(name, files) | {"scripts.txt": files["scripts.txt"] + b"# converted\n"}

    monkeypatch.setattr(stored_folders, "convert_exercise", convert_and_count)
    real, converted = getattr(owner, method), convert_and_count("mine", FILES)
    assert convert_and_count("mine", converted) != converted
    for allowed in range(20):
        settings.DATA_DIR = tmp_path / str(allowed)
        Edition.objects.all().delete()
        upload = write_upload(FILES)
        stored = editions.pin([upload])
        editions.write(editions.stored_files(stored), earlier_copy())  # it has no row
        request_steps()
        calls = iter(range(allowed))

        def call_or_die(*arguments, calls=calls, **options):
            if next(calls, None) is None:
                raise Killed
            return real(*arguments, **options)

        with monkeypatch.context() as patch:
            patch.setattr(owner, method, call_or_die)
            try:
                run_pending_steps(Progress(print))
            except Killed:
                pass
            else:
                break
        run_pending_steps(Progress(print))
        copies = [upload, *(pinned_folders(name)["mine"] for name in (stored, OLD_NAME))]
        assert [*map(files_in, copies)] == [converted] * 3
        assert (upload.parent / ORIGINAL).exists()
    assert 0 < allowed < 19


@transactional
def test_what_cannot_be_converted_stops_nothing_else(data):
    upload = write_upload(FILES)
    work = assigned_with_an_answer()
    Edition.objects.update(archive=b"damaged")
    invalid = write_upload({"lab.yaml": "title: [", "lesson.md": "---\nkind: ["}, folder="invalid")
    (uploads_folder() / "own" / "demo.txt").write_bytes(b"> cluster --members 1\n\xff\xfe")
    upgrade()
    assert files_in(upload) == convert_exercise("mine", FILES)
    assert (invalid / "lab.yaml").read_text() == "title: ["
    assert work.exported() == ("5", "8", "handed in")


@pytest.mark.django_db
def test_another_machine_does_not_read_its_unconverted_copy(data, settings, tmp_path):
    name = editions.pin([write_upload(FILES)])
    editions.write(editions.stored_files(name), tmp_path / "editions" / name)
    upgrade()
    settings.DATA_DIR = tmp_path
    assert files_in(pinned_folders(name)["mine"]) == convert_exercise("mine", FILES)


def fail_to_read(monkeypatch, name, error):
    real = Path.read_bytes

    def read_bytes(path):
        if name in path.parts:
            raise error
        return real(path)

    monkeypatch.setattr(Path, "read_bytes", read_bytes)


@pytest.mark.django_db
def test_an_unreadable_file_stops_no_step(data, monkeypatch, caplog):
    editions.pin([write_upload(FILES, "first", "locked")])
    editions.write({Path("locked/lab.yaml"): CARD.encode()}, earlier_copy())
    upload = write_upload(FILES)
    fail_to_read(monkeypatch, "locked", PermissionError("no access"))
    upgrade()
    assert files_in(upload) == convert_exercise("mine", FILES)
    assert ExerciseProof.objects.get().exercise == "mine"
    assert (earlier_copy() / "locked/lab.yaml").exists()
    assert "no access" in caplog.text


@pytest.mark.django_db
@pytest.mark.parametrize("error", [OperationalError(), OSError(errno.ENOSPC, "full")], ids=["database", "disk"])
def test_an_error_of_the_host_leaves_the_step_for_the_next_start(data, monkeypatch, error):
    upload = write_upload(FILES)
    with monkeypatch.context() as patch:
        fail_to_read(patch, "mine", error)
        with pytest.raises(type(error)):
            upgrade()
    run_pending_steps(Progress(print))
    assert files_in(upload) == convert_exercise("mine", FILES)


@pytest.mark.parametrize("release", ["a43662dc", "2f1a4656"])
def test_a_released_data_folder_offers_no_regrade_of_its_upload(database):
    assignment = Assignment.objects.get(lab="own-webhook")
    assert assignment.edition == "8336e0d3c0cefb06e4e7b77bd5eb853d"
    assert (uploads_folder() / "own" / ORIGINAL).exists()
    assert edition_preview.preview_of(assignment) is None
    assert drill_regrading.outdated(assignment, lab_named("own-webhook", edition=assignment.edition)) == []
    assert ExerciseProof.objects.get(exercise="own-webhook", course=assignment.course).edition == assignment.edition


@pytest.mark.parametrize("release", ["4cfee4b9", "209844bf", "7cd8a73a"])
def test_each_frozen_submission_has_the_digest_of_its_edition(database):
    for each in FrozenSubmission.objects.exclude(exercise_digest=""):
        assert each.exercise_digest == lab_named(each.exercise, edition=each.edition).edition


@transactional
def test_the_next_run_removes_the_folders_of_a_killed_one(data, monkeypatch):
    write_upload(FILES)
    (uploads_folder() / ".new-upload").mkdir()
    with monkeypatch.context() as patch:
        patch.setattr(tempfile.TemporaryDirectory, "_rmtree", lambda *_, **__: None)  # a kill skips the cleanup
        convert_uploads(Progress(print))
    assert len(list(uploads_folder().iterdir())) > 2
    convert_uploads(Progress(print))
    assert sorted(each.name for each in uploads_folder().iterdir()) == [".new-upload", "own"]
