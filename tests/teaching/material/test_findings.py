"""A finding of a resilience report becomes the draft of a drill."""

from base64 import b64encode

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from core.analysis.resilience.results import Options
from core.models import ExerciseDraft, ResilienceRun
from core.teaching.material import drafts, proofs
from core.web.reports import runs, work
from core.web.reports.stored_baseline import StoredBaseline
from tests.support.web.reports.samples import MANIFEST, PASSWORD, WITH_FINDINGS

pytestmark = pytest.mark.django_db(transaction=True)

PAIR = MANIFEST.replace(b"replicas: 1", b"replicas: 2")
BLOCKING = b"""---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: web}}}
"""


def stored_run(report, baseline, owner=None):
    run = runs.create(runs.Scope(None, owner), "local", ["web.yaml"], report.options)
    runs.update(run, **baseline._asdict())
    runs.finish(run, report)
    return run


def drill_about(client, manifest, fault, weakness):
    *results, report = work.report({"web.yaml": manifest}, Options(nodes=3, faults=(fault,)), 1)
    run = stored_run(report, next(each for each in results if isinstance(each, StoredBaseline)))
    index = [each.weakness for each in report.findings].index(weakness)
    response = client.post(reverse("resilience-drill"), {"run": run.number, "finding": index})
    draft = ExerciseDraft.objects.get()
    assert response.url == reverse("material-edit", args=[draft.pk])
    return draft


def test_the_draft_has_the_fault_and_the_fix_and_no_secret(client):
    folder = drafts.folder_of(drill_about(client, MANIFEST, "drain", "one-replica"))
    assert "> drain node/{node}" in folder.part("setup").script
    assert '"replicas":3' in folder.part("repair").script
    assert folder.part("cause").fields["cause"] == "web has one replica."
    assert "draining a node" in folder.part("ticket").text
    assert "replica" not in f"{folder.card} {folder.part('ticket').text} {folder.part('ticket').fields}"
    content = b"".join(folder.files.values())
    assert b"kind: Secret" in content
    assert PASSWORD.encode() not in content
    assert b64encode(PASSWORD.encode()) not in content


@pytest.mark.soak
@pytest.mark.parametrize(
    ("manifest", "fault", "weakness"),
    [
        (MANIFEST, "node", "one-replica"),
        (MANIFEST, "zone", "one-replica"),
        (MANIFEST, "crash", "one-replica"),
        (MANIFEST, "rollout", "no-pre-stop"),
        (MANIFEST, "bad-release", "no-readiness-probe"),
        (PAIR, "node", "no-spreading"),
        (PAIR, "drain", "no-budget"),
        (PAIR + BLOCKING, "drain", "blocking-budget"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_the_drill_of_a_finding_with_a_fix_is_proven(client, manifest, fault, weakness):
    proof = proofs.prove_now(drill_about(client, manifest, fault, weakness))
    assert {key: part.problems for key, part in proof.parts.items() if part.state != "proven"} == {}


def test_only_an_instructor_makes_a_drill_and_only_on_the_page(client, settings):
    settings.IS_SHARED = True
    for user in (User.objects.create_user("teacher", is_staff=True), User.objects.create_user("engineer")):
        client.force_login(user)
        run = stored_run(WITH_FINDINGS, StoredBaseline(b"", "key"), user)
        assert ("Make a drill" in client.get(reverse("resilience")).text) == user.is_staff
        assert "Make a drill" not in client.get(reverse("resilience-file"), {"run": run.number}).text
        response = client.post(reverse("resilience-drill"), {"run": run.number, "finding": 99})
        assert response.status_code == (404 if user.is_staff else 403)
    assert (ResilienceRun.objects.count(), ExerciseDraft.objects.count()) == (2, 0)
