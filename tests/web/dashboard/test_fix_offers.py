"""Each explanation that can have a fix offers the search, in a panel, in the text view and in `manage.py why`."""

import json
import re
from html import unescape

import pytest
from django.core.management import CommandError
from django.test import Client

from core.analysis.incidents.fixes import client as fixes
from core.analysis.incidents.typed_call import CALL
from core.analysis.readmodel.secrecy import CAUSES
from core.journal.events import Continued
from core.kubernetes.etcd import Group
from core.linux.network.objects import POLICIES
from core.models import ChaosExperiment
from core.web.dashboard import fix_offers
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.recording.present import panel_html
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.fix_offers import CLAIM, blocked_call, ignored_volume, misspelled_selector
from tests.support.analysis.why.outlook import get, inject
from tests.support.analysis.why.typed_calls import with_client
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
SERVICE = "service/default/web"
CASES = [(ignored_volume, CLAIM), (misspelled_selector, SERVICE), (misspelled_selector, CALL), (blocked_call, CALL)]


@pytest.fixture(autouse=True)
def inline_search(monkeypatch):
    monkeypatch.setattr(fixes, "_run_job", lambda view, inputs, is_wanted: [fixes._run_inline(inputs)])


def post(world: World, action: str, **fields: str):
    with in_virtual_time(world), pytest.MonkeyPatch.context() as patch:
        state_of = fixes.state_of
        patch.setattr(fixes, "state_of", lambda cluster, now: state_of(cluster, world.now))
        return Client().post(f"/clusters/{world.cluster.name}/do/{action}", fields)


def offers(world: World, path: str) -> list[str]:
    return re.findall('data-subject="([^"]+)"', get(world, path).text)


@pytest.mark.parametrize(
    ("cluster", "address", "listing", "corrected"),
    [
        in_soak(ignored_volume, CLAIM, "get pv", "Bound"),
        in_soak(misspelled_selector, SERVICE, "get service web -o wide", "run=web"),
        (blocked_call, CALL, "describe networkpolicy web", "80/TCP"),
    ],
)
def test_a_panel_finds_and_applies_a_fix(cluster, address, listing, corrected):
    world = cluster()
    assert offers(world, f"inspect/{address}") == [address]
    html = post(world, "find-fix", subject=address, here=address).text
    assert 'href="#edit/' in html  # a lab's page must not be left
    assert not re.search(rf"\b{corrected}", kubectl(world, listing))
    assert post(world, "apply-fix", fix=unescape(re.findall('data-fix="([^"]+)"', html)[0])).status_code == 200
    world.run(20)
    assert re.search(rf"\b{corrected}", kubectl(world, listing))
    assert offers(world, f"inspect/{address}") == []


@pytest.mark.parametrize(("cluster", "address"), CASES)
def test_viewers_the_past_recordings_and_exercises_get_no_search(cluster, address):
    world = cluster()
    assert offers(world, f"inspect/{address}") == [address]
    assert fix_offers.fix_offer(read_only_view(view_of(world)), address) is None
    assert offers(world, f"inspect/{address}?at={world.now - world.cluster.started - 0.5}") == []
    assert "Find a fix" not in panel_html(view_of(world), address)
    ChaosExperiment.objects.create(cluster=world.cluster, began=world.now, hides=[CAUSES])
    assert offers(world, f"inspect/{address}") == offers(world, "text/") == []
    assert "notices" not in get(world).json()
    assert post(world, "find-fix", subject=address).status_code == 409


def test_what_a_lab_has_set_up_gets_no_search():
    world = misspelled_selector()
    with Group(world.cluster.pk, world.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", world.cluster.name))
    assert offers(world, f"inspect/{SERVICE}") == []
    assert post(world, "find-fix", subject=SERVICE).status_code == 409


def test_a_healthy_object_and_a_stopped_component_get_no_search():
    inject(world := with_client(), "kill scheduler")
    assert offers(world, f"inspect/{SERVICE}") == offers(world, "inspect/scheduler/") == []


@pytest.mark.parametrize("address", ["pod/default/gone", "object/", "packet/x", "call/x", "<b>", "object/a/b/c/d"])
def test_a_search_for_an_unknown_subject_is_refused(address):
    assert post(with_client(), "find-fix", subject=address).status_code in (404, 409)


def test_all_views_show_the_same_notice_and_none_counts_it_as_an_incident():
    world = ignored_volume()
    report = get(world).json()
    with in_virtual_time(world):
        (notice,) = Client().get(f"/api/clusters/{world.cluster.name}/why/pvc/data").json()["notices"]
        assert Client().get(f"/api/clusters/{world.cluster.name}/why/pv/prepared").json()["question"] is None
    assert report.keys() == {"notices"}
    (reported,) = report["notices"]
    assert (reported["subject"], reported["name"]) == (CLAIM, "PersistentVolumeClaim default/data")
    assert reported["text"] in notice["text"]
    assert "storageClassName" in notice["field"]
    pages = [unescape(get(world, path).text) for path in (f"inspect/{CLAIM}", "inspect/volume/prepared", "text/")]
    for text in (*pages, why(world), why(world, "pvc/data")):
        assert [text.count(notice[part]) for part in ("text", "advice")] == [1, 1]
    assert offers(world, "text/") == [CLAIM]
    assert json.loads(why(world, "--json")) == json.loads(why(world, "pvc/data", "--json", "--fix")) == []
    assert json.loads(why(world, "--json", "--all")) == [{"type": "notice", **notice}]
    assert why(world, "pv/prepared").startswith("pv/prepared: nothing is pending or failing\n\nNotice on ")
    with pytest.raises(CommandError, match="needs --json"):
        why(world, "--all")


def test_why_searches_for_a_notice():
    world = ignored_volume()
    assert "Fix for PersistentVolumeClaim default/data\n" in why(world, "--fix")
    entries = json.loads(why(world, "pvc/data", "--fix", "--json", "--all"))
    assert [each["type"] for each in entries] == ["explanation", "notice"]
    assert all("storageClassName" in str(each["fix"]["changes"]) for each in entries)


@pytest.mark.soak
def test_why_searches_for_a_typed_call():
    world = blocked_call()
    (call,) = json.loads(why(world, CALL, "--fix", "--json"))
    assert call.keys() == {"title", "steps", "advice", "fix", "fix_search"}
    assert call["fix"]["commands"][0] in why(world, "--fix").partition("Fix for your call")[2]


def test_why_searches_once_for_an_incident_and_its_call():
    text = why(misspelled_selector(), "--fix")
    assert "Your request failed" in text
    assert re.findall("Fix for .*", text) == ["Fix for Service default/web"]


def test_refreshes_of_a_panel_share_the_decision_until_an_object_changes(monkeypatch):
    world, asked = ignored_volume(), []
    monkeypatch.setattr(fix_offers, "can_have_fix", lambda view, address: asked.append(address))
    for _ in range(3):
        offers(world, f"inspect/{CLAIM}")
    assert asked == [CLAIM]
    kubectl(world, "label pvc data a=b")
    offers(world, f"inspect/{CLAIM}")
    assert asked == [CLAIM, CLAIM]


def test_why_prints_the_fix_of_a_call_and_of_its_notice_once():
    world = blocked_call()
    assert [each["subject"] for each in get(world).json()["notices"]] == [f"object/{POLICIES}/default/web"]
    assert re.findall("Fix for .*", why(world, "--fix")) == ["Fix for your call"]


def test_the_link_of_a_notice_shows_its_field_and_does_not_repeat_it():
    world = with_client()
    kubectl(world, "create deployment app --image=nginx:1.27")
    kubectl(world, "set env deployment/app URL=$(HOST) HOST=db")
    panel = get(world, "inspect/object/deployments.apps/default/app").text
    assert 'data-shows="spec.template.spec.containers[0].env[0]">Show the field</a>' in panel
