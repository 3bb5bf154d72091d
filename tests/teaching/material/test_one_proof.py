"""The editor, the command line and an upload accept and refuse the same exercises, for the same reason."""

import io
from html import unescape

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command

from core.models import Assignment
from core.simulator.jobs import positions
from core.teaching.authoring import uploads
from core.teaching.drills import proofs as drill_proofs
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.material import drafts
from core.teaching.material.folders.on_disk import written
from core.teaching.material.proofs import prove_now
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.drafts import LAB, no_uploads  # noqa: F401
from tests.support.teaching.labs.drills.verdicts import drill_in

pytestmark = pytest.mark.django_db(transaction=True)

MET_AT_START = LAB | {"lesson.md": LAB["lesson.md"].replace(b"== 'two'", b"== 'one'")}
UNSOLVED = LAB | {"solution.txt": b"> kubectl create configmap one\n"}
DEMO = """# Demo
# About it.

> cluster --members 1 --workers 1

> kubectl create configmap one
# One.

> COMMAND
# Two.

# Three.
"""
DRILL_SCRIPTS = """== setup
> kubectl create configmap web --from-literal=MODE=closed
> kubectl set env deployment/web --from=configmap/web
== symptom
> kubectl exec deploy/web -- printenv MODE
closed
== repair: edit
> kubectl patch configmap web -p '{"data":{"MODE":"open"}}'
"""


def demo(command):
    return {"mine.txt": DEMO.replace("COMMAND", command).encode()}


def in_editor(kind, files):
    return prove_now(drafts.create(None, kind, files, "mine"))


def on_command_line(kind, files):
    """Return whether the check passes, and all that it prints."""
    out = io.StringIO()
    with written("mine", files) as folder:
        path = folder / "mine.txt" if kind == "demo" else folder
        try:
            call_command("drill" if kind == "drill" else "lab", "check", str(path), stdout=out, stderr=out)
        except CommandError:
            return False, out.getvalue()
    return True, out.getvalue()


def as_upload(client, kind, files):
    paths = files if kind == "demo" else {f"mine/{name}": content for name, content in files.items()}
    page = client.post("/own-labs/", {"labs": SimpleUploadedFile("mine.zip", uploads.zipped(paths))}, follow=True)
    assert (uploads_folder() / "mine").exists() == (page.status_code == 200)
    return page.status_code == 200, unescape(page.text)


def assert_agreement(client, kind, files, states, text):
    proof = in_editor(kind, files)
    assert [part.state for part in proof.parts.values()] == states
    for is_accepted, output in (on_command_line(kind, files), as_upload(client, kind, files)):
        assert is_accepted == (not proof.has_failed)
        assert text in output


@pytest.mark.parametrize(
    ("kind", "files", "states", "text"),
    [
        ("lab", MET_AT_START, ["proven", "failed"], "mine/lesson.md:15: the task “Create two” is already met"),
        ("lab", UNSOLVED, ["proven", "not_proven"], "“Create two”"),
        ("demo", demo("kubectl get cm two"), ["proven", "failed", "not_reached"], "mine.txt:9: scene 2:"),
    ],
    ids=["met at the start", "unsolved", "demo"],
)
def test_all_three_agree(client, kind, files, states, text):
    assert_agreement(client, kind, files, states, text)


@pytest.mark.soak
def test_all_three_refuse_a_repair_that_leaves_the_symptom(client, tmp_path):
    goal = "wants: [{run: kubectl get configmap web -o yaml | grep open, say: S}]"
    drill_in(tmp_path, "drill", goal, DRILL_SCRIPTS)
    files = {path.name: path.read_bytes() for path in (tmp_path / "sample").iterdir()}
    states = ["proven", "proven", "failed", "not_reached", "not_reached"]
    assert_agreement(client, "drill", files, states, "scripts.txt:7: the repair “edit” must end the symptom")
    assert in_editor("drill", files).parts["repair"].problems == [drill_proofs.SYMPTOM_REMAINS]


def test_the_scenes_before_a_mistake_are_proven():
    proof = in_editor("demo", demo("run soon"))
    assert [part.state for part in proof.parts.values()] == ["proven", "failed", "not_reached"]
    assert list(proof.parts.values())[1].problems == ["'soon' is not a duration. Write it in seconds, as in 10s."]


def test_an_upload_without_a_solution_shows_its_progress_and_is_not_proven(client, monkeypatch):
    stages = []
    monkeypatch.setattr(positions, "publish_stage", stages.append)
    is_accepted, page = as_upload(client, "lab", {name: LAB[name] for name in ("lab.yaml", "lesson.md")})
    assert is_accepted
    assert "no solution proves that these steps are solvable: “Create one”, “Create two”" in page
    assert stages[-2:] == ["Proving mine. Steps played so far: 2", ""]


def test_a_stored_lab_that_would_fail_the_proof_still_starts_and_can_be_assigned(client):
    packed = uploads.zipped({f"mine/{name}": content for name, content in MET_AT_START.items()})
    uploads.install(io.BytesIO(packed), "mine.zip")  # as an earlier release did, without a proof
    assert "Create one" in client.post("/labs/mine/", follow=True).text
    Assigned("lab/mine")
    assert Assignment.objects.get().edition
