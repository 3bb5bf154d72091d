"""Drafts are proven in the background, and each problem stands at its part."""

import pytest

from core.lib.language import speaking
from core.models import ExerciseDraft
from core.teaching.material import drafts, proofs
from core.teaching.scripts import checks
from tests.support.teaching.drafts import lab_draft

pytestmark = pytest.mark.django_db(transaction=True)


def states(proof):
    return {key: part.state for key, part in proof.parts.items()}


def stored(draft):
    return proofs.proof_of(ExerciseDraft.objects.get(pk=draft.pk))


def run_periodic_job(draft, *, is_quiet=True):
    if is_quiet:
        ExerciseDraft.objects.update(changed=0)
    proofs.submit_due()
    checks.wait(f"draft-{draft.pk}")
    return stored(draft)


@pytest.fixture
def replays(monkeypatch):
    """The path of each draft that has been played."""
    paths, prove = [], proofs.prove_exercise
    monkeypatch.setattr(proofs, "prove_exercise", lambda path, client: paths.append(path) or prove(path, client))
    return paths


def test_a_draft_is_proven_after_a_pause_and_never_while_it_is_saved(replays, monkeypatch):
    monkeypatch.setattr(proofs, "QUIET_SECONDS", 600)
    draft = drafts.change(lab_draft(), lambda folder: folder.with_script("two", "> kubectl craete\n"))
    assert not run_periodic_job(draft, is_quiet=False).is_current
    assert replays == []
    proof = run_periodic_job(draft)  # it reads only the database, as after a restart
    assert proof.is_current
    assert proof.has_failed
    assert states(proof) == {"one": "proven", "two": "failed"}
    assert proof.parts["two"].problems[0].startswith("The command `kubectl craete` fails")
    with speaking("de"):
        assert stored(draft).parts["two"].problems[0].startswith("Der Befehl `kubectl craete` schlägt fehl")
    run_periodic_job(draft)
    assert len(replays) == 1


def test_an_edit_of_prose_is_not_replayed_but_its_mistakes_are_found(replays):
    draft = lab_draft()
    proofs.prove_now(draft)
    draft = drafts.change(draft, lambda folder: folder.with_text("two", "Create `two`.").with_card_field("title", "T"))
    assert not stored(draft).is_current
    assert states(run_periodic_job(draft)) == {"one": "proven", "two": "proven"}
    assert stored(draft).is_current
    assert len(replays) == 1
    draft = drafts.change(draft, lambda folder: folder.with_text("two", "![A Pod](pod.png)"))
    assert proofs.prove_now(draft).parts["two"].problems == ["The picture 'pod.png' is missing, or cannot be shown."]


def test_an_edit_cancels_the_running_proof(monkeypatch):
    draft, prove = lab_draft(), proofs.prove_exercise

    def edit_and_prove(path, client):
        monkeypatch.undo()
        drafts.change(draft, lambda folder: folder.without("two"))
        return prove(path, client)

    monkeypatch.setattr(proofs, "prove_exercise", edit_and_prove)
    assert not run_periodic_job(draft).is_current
    assert ExerciseDraft.objects.get().proof == {}
    assert states(run_periodic_job(draft)) == {"one": "proven"}


def test_the_proof_of_an_older_version_is_not_stored():
    old = lab_draft()
    drafts.change(old, lambda folder: folder.with_script("two", "> false\n"))
    assert not proofs.prove_now(old).has_failed
    assert not stored(old).is_current


def test_a_half_written_step_has_its_own_problem():
    draft = drafts.change(lab_draft(), lambda folder: folder.with_new_part("predict", "one")[0])
    proof = proofs.prove_now(draft)
    assert states(proof) == {"one": "proven", "prediction": "failed", "two": "not_reached"}
    assert proof.parts["prediction"].problems == ["Enter the question.", "Enter the text of each choice."]
    assert proof.problems == []


def test_a_crash_of_the_proof_is_reported_once(monkeypatch, caplog):
    monkeypatch.setattr(proofs, "prove_exercise", lambda path, client: 1 / 0)
    proof = run_periodic_job(lab_draft())
    assert (proof.is_current, proof.has_failed, proof.problems) == (True, True, [proofs.CRASHED])
    assert "ZeroDivisionError" in caplog.text
    caplog.clear()
