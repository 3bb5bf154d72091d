"""Try as a student: an unpublished draft on the real page of its kind."""

import pytest

from core.models import ArchivedRun, Cluster, DemoRun, ExerciseDraft, LabRun
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.teaching.exercise_format.loading.registry import lab_catalog
from core.teaching.labs.views import session_of
from core.teaching.material import drafts, trying, working_cluster
from tests.support.soak import in_soak
from tests.support.teaching.drafts import DEMO, LAB, configmaps, lab_draft, local_request

pytestmark = pytest.mark.django_db(transaction=True)


def try_draft(client, draft, step=""):
    return client.post(f"/material/{draft.pk}/try", {"step": step}, follow=True)


def test_a_lab_starts_at_any_step_and_leaves_no_trace(client):
    draft = drafts.change(lab_draft(), lambda folder: folder.with_field("two", "setup", "> kubectl create cm set-up\n"))
    assert f'href="/material/{draft.pk}/"' in try_draft(client, draft).text
    page = try_draft(client, draft, "two").text
    assert "Create the ConfigMap <code>two</code>" in page
    assert "You have not passed every step" not in page, "the student has only just reached the last task"
    run = LabRun.objects.get()
    assert configmaps(run.cluster) == {"start", "one", "set-up"}
    session = session_of(run.cluster)
    assert session.judge().standing == "open"
    session.go_to(0)
    assert session.judge().standing == "passed"
    forks.go_back(run.cluster)
    assert configmaps(run.cluster) == {"start"}
    assert draft.name not in lab_catalog().labs
    assert run.cluster.name not in client.get("/").text
    client.post(f"/material/{draft.pk}/delete")
    assert (Cluster.objects.count(), ArchivedRun.objects.count()) == (0, 0)


def test_a_draft_that_cannot_start_says_why(client):
    draft = drafts.create(None, "lab", LAB | {"lab.yaml": LAB["lab.yaml"].replace(b"minutes: 5", b"minutes: soon")})
    response = try_draft(client, draft)
    assert (response.status_code, Cluster.objects.count()) == (409, 0)
    assert "This draft cannot start yet: lab.yaml:3" in response.text


@pytest.mark.parametrize("kind", ["lab", in_soak("drill"), in_soak("demo")])
def test_a_new_draft_opens_its_working_cluster(client, kind):
    page = client.post("/material/new", {"kind": kind}, follow=True)
    assert list(page.context["messages"]) == []
    assert ExerciseDraft.objects.get().cluster


def test_a_drill_starts_broken(client):
    client.post("/material/copy", {"exercise": "image-cannot-be-pulled"})
    draft = ExerciseDraft.objects.get()
    assert "Back to the editor" in try_draft(client, draft).text
    assert LabRun.objects.get().lab == draft.name
    clusters.delete(Cluster.objects.get())
    assert not ArchivedRun.objects.exists()


def test_a_demo_opens_and_starts_at_any_scene(client):
    draft = drafts.create(None, "demo", DEMO)
    assert "Back to the editor" in try_draft(client, draft, "2").text
    assert DemoRun.objects.get().request == "1"
    unfinished = drafts.change(draft, lambda folder: folder.with_text("1", "").with_text("2", ""))
    working_cluster.open_at(local_request(), unfinished, "1")
    assert configmaps(unfinished.cluster) == {"one"}


def test_a_double_click_leaves_one_trial(client, monkeypatch):
    draft = lab_draft()
    monkeypatch.setattr(trying, "delete_trials", lambda _: None)  # both requests have passed it before either starts
    first, second = (client.post(f"/material/{draft.pk}/try").url for _ in range(2))
    assert (first, Cluster.objects.get()) == (second, ExerciseDraft.objects.get().trial_cluster)
