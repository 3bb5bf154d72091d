"""Panels and the text view show unmet references, except for what their reader may not see."""

import re
from dataclasses import replace

import pytest

from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.analysis.references.model import Kind, State
from core.lib.confidential import MASK
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor
from core.web.dashboard.inspect.disclosure import disclosed_references
from core.web.dashboard.inspect.panel_access import as_seen
from tests.support.analysis.references.generator import application, edited
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db
READ_ONLY = frozenset({Permission.LOOK})
FOUND = re.compile(r"Found: <code>(.*?)</code>")


def listed(client, world, path, **headers):
    with in_virtual_time(world):
        page = client.get(f"/clusters/demo/{path}", headers=headers, follow=True).content.decode()
    return page.partition('class="unmet-references"')[2].partition("</ul>")[0]


@pytest.mark.parametrize(
    ("mistake", "panel", "text"),
    [
        ("target-port 8080", "service/default/web", "The Pod listens on 80, not on 8080."),
        ("variable GRETING", "object/deployments.apps/default/web", "GREETING"),
        in_soak("probe 8081", "pod/default/{pod}", "spec.containers[0].readinessProbe.tcpSocket.port"),
        in_soak("volume 5Gi", "claim/default/data", "1Gi, ReadWriteOnce, manual"),
        in_soak("scale-target wbe", "autoscaler/default/web", "Deployment wbe does not exist."),
    ],
)
def test_a_mistake_is_listed_unless_an_exercise_hides_it(client, mistake, panel, text):
    world = application(mistake)
    panel = panel.format(pod=world.all("pods", "default")[0]["metadata"]["name"])
    assert text in listed(client, world, f"inspect/{panel}")
    assert text in listed(client, world, "text/")
    for key in (CAUSES, EXPLANATIONS):
        found = disclosed_references(replace(view_of(world), hidden={key: "hidden"}))
        assert {(each.state, each.message, each.missing) for each in found} == {(State.UNKNOWN, "", None)}


def test_a_drill_shows_no_endpoints_and_no_values():
    found = disclosed_references(replace(view_of(edited()), hidden={EXPLANATIONS: "hidden"}))
    assert Kind.SELECTOR not in {each.kind for each in found}
    assert {(each.actual, field.path, field.value) for each in found for field in each.found} == {(None, (), "")}


def test_a_recording_has_no_value_of_a_config_map():
    found = repr(disclosed_references(view_of(edited()), is_recording=True))
    assert [word for word in ("hello", "bonjour", "stale") if word in found] == ["stale"]


def test_a_read_only_visitor_gets_the_same_states_without_files(client, monkeypatch):
    world = edited()
    full, limited = map(disclosed_references, (view_of(world), as_seen(view_of(world), READ_ONLY)))
    assert [each.state for each in full] == [each.state for each in limited]
    before = listed(client, world, "text/", HX_Request="true")
    assert "&lt;b&gt;bonjour" in before
    monkeypatch.setattr(Visitor, "rights", lambda self, name="": READ_ONLY)
    after = listed(client, world, "text/", HX_Request="true")
    assert FOUND.findall(before) == ["hello", "hello", "blue", "hello"]  # three variables, and a file
    assert FOUND.findall(after) == [MASK, MASK, "blue"]  # B_GREETING has that value, and can be from the Secret


@pytest.mark.soak
def test_a_container_that_cannot_start_lists_only_the_cause(client):
    rows = listed(client, application("variable GRETING"), "inspect/object/deployments.apps/default/web")
    assert rows.count("<li>") == 1
