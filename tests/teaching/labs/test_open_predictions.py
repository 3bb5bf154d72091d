"""A notice or a fix could answer a prediction, so the server sends neither until the student has answered."""

import pytest
from django.test import Client

from core.analysis.incidents.fixes import client as fixes
from core.analysis.incidents.fixes.model import SearchResult
from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.models import Cluster, LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.fix_offers import CLAIM, ignored_volume
from tests.support.analysis.why.typed_calls import typed
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db(transaction=True)


def answers_of(world):
    """Return whether each reader shows the notice or searches."""
    site, page = Client(), f"/clusters/{world.cluster.name}"
    with in_virtual_time(world):
        (incident,) = incidents(ClusterView.of(Cluster.read(world.cluster.pk)))
        panel, text = (site.get(f"{page}/{path}").text for path in (f"inspect/{CLAIM}", "text/"))
        printed = why(world, "--fix")
        return {
            "report": "notices" in site.get(f"{page}/outlook.json").json(),
            "API": "notices" in site.get(f"/api{page}/why/pvc/data").json(),
            "announcement in the text view": "data-report" in text,
            "notice in a panel": "object-notice" in panel,
            "button in a panel": "Find a fix" in panel,
            "notice in the text view": "object-notice" in text,
            "button in the text view": "Find a fix" in text,
            "search for a subject": site.post(f"{page}/do/find-fix", {"subject": CLAIM}).status_code == 200,
            "search for an incident": site.post(f"{page}/do/find-fix", {"target": incident.id}).status_code == 200,
            "printed notice": "Notice on" in printed,
            "printed search": CAUSE_HIDDEN not in printed,
        }


def test_notices_and_fixes_wait_for_the_answer(monkeypatch):
    monkeypatch.setattr(fixes, "_run_job", lambda *_: [SearchResult(None, "No fix.")])
    world, lab = typed(ignored_volume(), "kubectl set selector service web run=wbe; sleep 40"), lab_named("basics-pods")
    number, step = next(each for each in enumerate(lab.steps) if each[1].kind == "predict")
    record = {"began": {"time": 0.0, "revision": 0, "seq": 0}}
    LabRun.objects.create(cluster=world.cluster, lab=lab.name, step=number, steps={step.id: record})
    assert [reader for reader, is_shown in answers_of(world).items() if is_shown] == []
    LabRun.objects.update(steps={step.id: record | {"given": 0}})
    assert [reader for reader, is_shown in answers_of(world).items() if not is_shown] == []
