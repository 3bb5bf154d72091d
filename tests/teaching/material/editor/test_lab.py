"""The editor of labs, through its routes."""

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from core.models import Cluster, ExerciseDraft
from core.simulator.jobs.protocol import JobFailed
from core.teaching.material import drafts, proofs, working_cluster
from core.teaching.material.beginnings import follow_upload
from core.teaching.material.published import Published, digest_of
from tests.support.teaching.drafts import LAB, configmaps, lab_draft
from tests.support.teaching.editor import Author, Controls
from tests.support.teaching.folders import CATALOG, files_in

pytestmark = pytest.mark.django_db(transaction=True)

BUILT_IN = sorted(path.name for path in (CATALOG / "labs").iterdir() if (path / "lesson.md").exists())


@pytest.fixture
def author(client):
    return Author(client, lab_draft())


@pytest.mark.parametrize(
    "name", [name if name == "basics-pods" else pytest.param(name, marks=pytest.mark.soak) for name in BUILT_IN]
)
def test_saving_every_untouched_field_changes_no_byte(client, name):
    files = files_in(CATALOG / "labs" / name)
    author = Author(client, drafts.create(None, "lab", files, "copy"))
    for key in ["", *(part.key for part in author.folder.parts)]:
        texts = author.sees(key).texts
        assert {"title", "card.title"} & texts.keys()
        for field, text in texts.items():
            assert author.saves(key, field, text.replace("\n", "\r\n"), "another start")["kept"] == ""
    assert author.folder.files == files


def test_students_see_the_code_in_a_question_and_its_choices(client):
    question = "ask: Is `<b>` *there*?\nchoices: {a: '`one`', b: 'No'}\nanswer: a"
    prediction = f"---\nkind: predict\ntitle: Guess\n{question}\n---\n\n"
    draft = drafts.create(None, "lab", LAB | {"lesson.md": prediction.encode() + LAB["lesson.md"]}, "copy")
    page = client.post(reverse("material-try", args=[draft.pk]), follow=True).text
    assert "Is <code>&lt;b&gt;</code> *there*?" in page
    assert "<span><code>one</code></span>" in page


def test_stop_recording_is_in_the_footer_that_stays_in_view(author):
    author.does("record", "one")
    footer = author.sees("one").html.partition('<footer id="parts-footer">')[2]
    assert Controls(footer).values.keys() == {"stop", "cancel"}


def test_a_prediction_needs_only_its_question_choices_and_answer(author):
    key = author.does("add", "one", "predict")["part"]
    author.does("add-choice", key)
    for field, text in {"ask": "How many?", "choices.a": "1", "choices.b": "no", "choices.c": "a: b"}.items():
        author.saves(key, field, text, "")
    author.does("choose-answer", key, "c")
    author.does("delete-choice", key, "a")
    author.does("add-goal", key, "run", run="kubectl get configmaps", shows="two")
    step = author.lab().steps[1]
    assert (step.question.ask, step.question.answer.choices) == ("How many?", {"b": "no", "c": "a: b"})
    assert step.shown_by.shows == "two"
    assert author.folder.part(key).script == "> answer c\n"


def test_undo_restores_a_deleted_step_until_the_next_change(author):
    assert author.does("delete", "two")["part"] == "one"
    assert "You deleted “Create two”." in author.sees("one").html
    assert "no longer exists" in author.saves("two", "text", "From another tab", "")["refusal"]
    assert author.does("undo", "one")["part"] == "two"
    assert author.folder.files == LAB
    author.does("delete", "two")
    author.saves("one", "result", "Done", "")
    assert "undo" not in author.sees("one").values
    assert "can no longer undo" in author.does("undo", "one")["refusal"]


def test_a_corrected_step_does_not_show_its_earlier_problem(author):
    (row,) = author.sees("one").values["toggle-goal"]
    author.does("toggle-goal", "one", row, checked="false")
    author.draft.refresh_from_db()
    proofs.prove_now(author.draft)
    assert "This task has no goal" in author.sees("two").html
    author.does("toggle-goal", "one", row, checked="true")
    html = author.sees("two").html
    assert ("This task has no goal" in html, "Failed" in html, "Proving…" in html) == (False, False, True)


def test_an_unchecked_goal_stays_on_offer(author):
    wants = author.folder.part("one").fields["wants"]
    (row,) = author.sees("one").values["toggle-goal"]
    author.does("toggle-goal", "one", row, checked="false")
    assert author.folder.part("one").fields["wants"] == []
    assert "The ConfigMap one exists" in author.sees("one").html
    author.does("toggle-goal", "one", row, checked="true")
    assert author.folder.part("one").fields["wants"] == wants


@pytest.mark.parametrize(
    ("form", "fields", "goal"),
    [
        ("request", {"request": "web/api"}, {"request": "http://web/api"}),
        (
            "field",
            {"exists": "pod/web", "path": "spec.containers[0].ports[].containerPort", "expected": "80"},
            {"exists": "pod/web", "has": {"spec": {"containers": [{"ports": [{"containerPort": 80}]}]}}},
        ),
        (
            "field",
            {"exists": "configmap/one", "path": "data.app.conf", "expected": "80"},
            {"exists": "configmap/one", "has": {"data": {"app.conf": "80"}}},
        ),
        (
            "connections",
            {"receiver": "deployment/web", "is_blocked": "on"},
            {"connections": [{"deny": {"to": {"workload": "deployment/web"}}}]},
        ),
        (
            "permissions",
            {"service_account": "ci", "verbs": "get, list", "resources": "pods"},
            {"permissions": {"service_account": "ci", "required": [{"verbs": ["get", "list"], "resources": ["pods"]}]}},
        ),
        ("routes", {"host": "a.test", "service": "web"}, {"routes": {"rules": [{"host": "a.test", "service": "web"}]}}),
    ],
)
def test_a_form_adds_a_goal_that_the_lab_loads(author, form, fields, goal):
    author.does("add-goal", "one", form, **fields)
    assert author.folder.part("one").fields["wants"][1] == goal
    assert len(author.lab().steps[0].wants) == 2
    assert len(author.sees("one").values["toggle-goal"]) >= 2


def test_an_invalid_form_names_its_field(author):
    refusal = author.does("add-goal", "one", "field", exists="web")["refusal"]
    assert refusal == "“Object” needs a value such as deployment/api."
    assert author.folder.files == LAB


def test_a_kept_view_has_no_generated_name_and_no_invalid_field(author):
    view = {"level": "application", "highlight": "pod/default/api-5d8f7c9b6d-x2k9d", "focus": "apply/", "browse": "web"}
    author.does("keep-view", "one", **view)
    shown = author.lab().steps[0].presentation
    assert (shown.level, shown.highlight, shown.focus, shown.browse) == (
        "application",
        ("pod/default/api-*",),
        (),
        "web",
    )


def test_a_recording_starts_at_its_step_and_keeps_the_cluster_there(author):
    assert 'data-needs-opening="true"' in author.sees("two").html
    author.does("record", "two")
    author.draft.refresh_from_db()
    assert configmaps(author.draft.cluster) == {"start", "one"}
    assert "Stop or cancel" in author.does("open", "one")["refusal"]
    assert "nothing yet" in author.does("stop", "two")["refusal"]
    assert "stop" in Controls(author.client.get(reverse("material-edit", args=[author.draft.pk])).text).values
    author.does("cancel", "two")
    assert author.folder.files == LAB


def test_recording_again_replaces_the_proposed_goals_and_keeps_the_added_ones(author):
    key = author.does("add", "two", "act")["part"]
    author.records(key, "kubectl create configmap three --from-literal=size=3")
    author.does("add-goal", key, "field", exists="configmap/three", path="data.color", expected="red")
    author.records(key, "kubectl create configmap three --from-literal=size=4 --from-literal=color=red")
    added, proposed = author.folder.part(key).fields["wants"]
    assert added["has"] == {"data": {"color": "red"}}
    assert str(proposed["has"]["data"]["size"]) == "4"
    assert "size=3" not in author.folder.part(key).script
    assert 'data-needs-opening="false"' in author.sees(author.does("add", key, "explain")["part"]).html


def test_the_draft_of_another_instructor_is_not_found(client):
    draft = lab_draft(User.objects.create_user("another"))
    client.force_login(User.objects.create_superuser("instructor"))
    responses = [
        *(client.get(reverse(name, args=[draft.pk])) for name in ("material-edit", "material-parts")),
        client.post(reverse("material-save", args=[draft.pk]), {"field": "card.title", "value": "Mine"}),
        client.post(reverse("material-do", args=[draft.pk, "delete"]), {"part": "one"}),
    ]
    assert {response.status_code for response in responses} == {404}


def test_a_first_replay_that_has_failed_is_repeated_before_a_recording(author, monkeypatch):
    def cancel(*_):
        raise JobFailed("canceled")

    with monkeypatch.context() as patch:
        patch.setattr(working_cluster.jobs, "call", cancel)
        assert "cannot start" in author.client.get(reverse("material-edit", args=[author.draft.pk])).text
    author.does("record", "one")
    assert configmaps(Cluster.objects.get()) == {"start"}


def test_a_new_task_is_not_offered_the_goals_of_a_deleted_one(author):
    key = author.does("add", "two", "act")["part"]
    author.does("add-goal", key, "field", exists="configmap/three")
    author.does("toggle-goal", key, *author.sees(key).values["toggle-goal"], checked="false")
    author.does("delete", key)
    assert author.does("add", "two", "act")["part"] == key
    assert "toggle-goal" not in author.sees(key).values


def test_a_newer_upload_waits_for_a_recording_and_then_outdates_the_cluster(author, tmp_path):
    ExerciseDraft.objects.update(published_digest=digest_of(LAB))
    newer = LAB | {"lab.yaml": LAB["lab.yaml"].replace(b"name: start", b"name: newer")}
    for path, content in newer.items():
        (tmp_path / path).write_bytes(content)

    def follows():
        follow_upload(ExerciseDraft.objects.get(), Published(tmp_path))
        return author.folder.files == newer

    author.does("record", "one")
    assert not follows()
    author.does("cancel", "one")
    author.does("open", "one")
    assert follows()
    assert 'data-needs-opening="true"' in author.sees("one").html
