"""Your material: beginning, publishing, assigning, downloading and deleting drafts."""

import io
import zipfile

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile

from core.models import Assignment, Cluster, ExerciseDraft, Upload
from core.teaching.authoring.uploads import export, zipped
from core.teaching.demos.script_registry import script_named
from core.teaching.exercise_format.loading.registry import lab_named, uploads_folder
from core.teaching.material import drafts
from core.teaching.material.listing import groups_of
from tests.support.soak import in_soak
from tests.support.teaching.classroom.staff import login
from tests.support.teaching.drafts import DEMO, LAB, lab_draft, no_uploads  # noqa: F401
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

READING = {"lab.yaml": LAB["lab.yaml"], "lesson.md": b"---\nkind: explain\ntitle: Read\n---\nOld.\n"}


def upload(client, name, folders):
    files = {f"{folder}/{path}": data for folder, own in folders.items() for path, data in own.items()}
    response = client.post("/own-labs/", {"labs": SimpleUploadedFile(name, zipped(files))})
    assert response.status_code == 302, response.context["problems"]


def edit(client, pack, path):
    client.post(f"/own-labs/{pack}/edit", {"path": path})
    return ExerciseDraft.objects.latest("pk")


def with_text(draft, text):
    return drafts.change(draft, lambda folder: folder.with_text(folder.parts[0].key, text))


def publish(client, draft, **fields):
    return client.post(f"/material/{draft.pk}/publish", fields, follow=True)


def unzipped(content):
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def states(user=None):
    return {entry.name: entry.state for group in groups_of(user) for entry in group.entries}


def test_only_publish_changes_what_students_get_and_an_assignment_keeps_its_edition(client):
    draft = drafts.change(lab_draft(), lambda folder: folder.with_card_field("title", "Exam day"))
    assert states() == {"the-quiz": "draft"}
    assert "/class/?activity=lab/exam-day" in publish(client, draft).text
    assert client.post("/class/", {"activity": "lab/exam-day", "time_zone": "UTC"}).status_code == 302
    first_text = lab_named("exam-day").steps[0].text
    with_text(draft, "New.")
    assert (states(), lab_named("exam-day").steps[0].text) == ({"exam-day": "changed"}, first_text)
    page = publish(client, draft).text
    assert "Existing assignments keep their version" in page
    assert f"Assign to {Assignment.objects.get().course.code}" in page
    assert (states(), lab_named("exam-day").steps[0].text) == ({"exam-day": "published"}, "New.")
    assert lab_named("exam-day", edition=Assignment.objects.get().edition).steps[0].text == first_text


def test_a_failed_publish_names_the_step_and_loses_nothing(client):
    draft = drafts.change(lab_draft(), lambda folder: folder.with_script("two", "> kubectl create cm other\n"))
    response = publish(client, draft)
    assert response.status_code == 409
    assert f'<a href="/material/{draft.pk}/?part=two">Create two</a>' in response.text
    assert (ExerciseDraft.objects.get().files, list(uploads_folder().glob("*"))) == (draft.files, [])


def test_one_lab_of_an_upload_changes_and_its_download_uploads_again(client):
    upload(client, "week.zip", {"01-first": READING, "02-second": READING, "demos": DEMO})
    before = unzipped(export("week"))
    draft = with_text(edit(client, "week", "02-second"), "New.")
    assert edit(client, "week", "02-second") == draft
    download = client.get(f"/material/{draft.pk}/download")
    publish(client, draft)
    after = unzipped(export("week"))
    assert after == unzipped(download.content) == before | {"02-second/lesson.md": draft.files["lesson.md"]}
    assert download["Content-Disposition"] == 'attachment; filename="week.zip"'
    client.post("/own-labs/", {"labs": SimpleUploadedFile("week.zip", download.content)})
    assert (unzipped(export("week")), set(states().values())) == (after, {"published"})


def test_a_later_upload_and_a_draft_never_replace_each_other_silently(client):
    def upload_text(text):
        upload(client, "mine.zip", {"mine": READING | {"lesson.md": READING["lesson.md"].replace(b"Old.", text)}})

    upload_text(b"One.")
    draft = edit(client, "mine", "mine")
    upload_text(b"Two.")
    assert states() == {"mine": "published"}
    assert b"Two." in ExerciseDraft.objects.get().files["lesson.md"]
    with_text(draft, "Draft.")
    upload_text(b"Three.")
    assert "Another version was uploaded" in client.get("/own-labs/").text
    refusal = publish(client, draft)
    assert (refusal.status_code, lab_named("mine").steps[0].text) == (409, "Three.")
    publish(client, draft, overwrites=refusal.context["overwrites"])
    assert lab_named("mine").steps[0].text == "Draft."


def test_a_draft_outlasts_its_upload_and_an_upload_its_draft(client):
    draft = drafts.create(None, "demo", DEMO)
    publish(client, draft)
    client.post("/own-labs/", {"remove": "demo-my-talk"})
    assert states() == {"my-talk": "draft"}
    publish(client, drafts.change(draft, lambda folder: folder.with_card_field("title", "Other")))
    client.post(f"/material/{draft.pk}/delete")
    assert (script_named("my-talk").title, ExerciseDraft.objects.count()) == ("Other", 0)


@pytest.mark.parametrize(
    ("field", "name", "kind"),
    [("exercise", "why-three", "lab"), ("exercise", "image-cannot-be-pulled", "drill"), ("demo", "election", "demo")],
)
def test_a_copy_of_a_built_in_exercise_has_a_free_name(client, field, name, kind):
    client.post("/material/copy", {field: name})
    draft = ExerciseDraft.objects.get()
    assert (draft.kind, draft.upload) == (kind, "")
    assert draft.name != name
    assert not drafts.folder_of(draft).outdated_translations
    assert len(draft.files["de.po"]) < 30_000


@pytest.mark.parametrize("kind", ["lab", in_soak("drill"), in_soak("demo")])
def test_a_new_draft_has_the_objects_of_a_cluster(client, kind):
    world = World("shop", workers=1)
    world.create(
        "configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "prices", "namespace": "default"}}
    )
    response = client.post("/material/new", {"kind": kind, "cluster": "shop", "title": "A: b\n# c"})
    draft = ExerciseDraft.objects.get()
    assert (response.url, drafts.folder_of(draft).title) == (f"/material/{draft.pk}/", "A: b # c")
    assert any(b"prices" in content for content in draft.files.values())


def test_a_draft_and_its_sources_are_private(settings):
    settings.IS_SHARED = True
    grace, colleague, member = login("grace"), login("colleague"), login("ada", teaches=False)
    draft = drafts.create(User.objects.get(username="grace"), "lab", READING)
    Cluster.objects.filter(pk=World("hers", workers=0).cluster.pk).update(owner=draft.owner)
    assert "The quiz" not in colleague.get("/own-labs/").text
    assert colleague.get(f"/material/{draft.pk}/download").status_code == 404
    for action in ("publish", "try", "delete"):
        assert colleague.post(f"/material/{draft.pk}/{action}").status_code == 404
    assert colleague.post("/material/new", {"kind": "lab", "cluster": "hers"}).status_code == 404
    publish(grace, draft)
    assert colleague.post("/material/copy", {"exercise": "the-quiz"}).status_code == 404
    assert colleague.post("/own-labs/the-quiz/edit", {"path": "the-quiz"}).status_code in (403, 404)
    assert member.post("/material/copy", {"exercise": "why-three"}).status_code == 403
    assert "Copy and change" not in member.get("/labs/").text
    assert "Copy and change" in colleague.get("/labs/").text
    assert ExerciseDraft.objects.get() == draft


@pytest.mark.parametrize("is_private", [True, False])
def test_a_former_co_teacher_keeps_the_draft_and_gets_no_later_version(settings, is_private):
    settings.IS_SHARED = True
    grace, colleague = login("grace"), login("colleague")
    upload(grace, "exam.zip", {"exam": READING})
    Upload.objects.get().co_teachers.add(User.objects.get(username="colleague"))
    draft = edit(colleague, "exam", "exam")
    Upload.objects.get().co_teachers.clear()
    Upload.objects.update(is_private=is_private)
    upload(grace, "exam.zip", {"exam": READING | {"lesson.md": READING["lesson.md"].replace(b"Old.", b"Secret.")}})
    assert [entry.state for group in groups_of(draft.owner) for entry in group.entries if entry.draft] == ["draft"]
    assert publish(colleague, draft).status_code == 200
    assert ExerciseDraft.objects.get().files == READING
    assert (lab_named("exam").steps[0].text, lab_named("the-quiz").steps[0].text) == ("Secret.", "Old.")


def test_an_unpublished_draft_is_the_only_copy_so_no_upload_replaces_it(client):
    draft = with_text(drafts.create(None, "lab", READING), "Mine.")
    publish(client, draft)
    client.post("/own-labs/", {"remove": "the-quiz"})
    upload(client, "the-quiz.zip", {"the-quiz": READING})
    assert states() == {"the-quiz": "overtaken"}
    assert ExerciseDraft.objects.get().files == draft.files
