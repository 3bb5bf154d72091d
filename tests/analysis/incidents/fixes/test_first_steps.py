"""A right edit is offered as a first step if a second mistake remains. A wrong or harmful one is not."""

import re
from html import unescape

import pytest
from django.test import Client

from core.analysis.incidents.fixes import client
from core.analysis.incidents.fixes.first_steps import is_progress
from core.analysis.incidents.fixes.model import Edit, SearchResult
from core.analysis.incidents.grouping import incidents
from core.analysis.references.model import Field
from core.analysis.why.answer import Mismatch, fails, waits
from core.lib.kube.objects import Obj, clone
from core.management.commands._fixes import fix_fields, fix_lines
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import service, workload
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

PORTS = "{name: http, port: 80}, {name: https, port: 443}"


@played_once
def two_mistakes() -> World:
    return play(World(members=1, workers=1), workload("web"), service("web", "run: web", PORTS), 70)


def result_in(world: World) -> SearchResult:
    view = view_of(world)
    return client.find_fix_inline(view, incidents(view)[0])


def post(world: World, action: str, **fields: str) -> str:
    with in_virtual_time(world):
        return Client().post(f"/clusters/{world.cluster.name}/do/{action}", fields).text


def test_a_corrected_selector_is_a_first_step_although_a_port_is_closed(monkeypatch: pytest.MonkeyPatch) -> None:
    result = result_in(world := two_mistakes())
    assert result.fix is None
    step = result.first_step
    assert [edit.after["spec"]["selector"] for edit in step.edits] == [{"app": "web"}]
    assert step.remaining[0] == "Service default/web: target port closed"
    assert "443" in step.remaining[-1]
    text = "\n".join(fix_lines("web", result))
    assert all(each in text for each in (*step.commands, *step.remaining))
    assert "No fix found" not in text
    assert fix_fields(result)["fix_search"]["first_step"]["remaining"] == step.remaining
    monkeypatch.setattr(client, "find_fix_for", lambda *_: [result])
    html = unescape(post(world, "find-fix", subject="service/default/web"))
    assert all(each in html for each in ("A first step", *step.remaining))
    assert "No fix found" not in html
    assert "You applied the change" in post(world, "apply-fix", fix=re.findall('data-fix="(.+?)"', html)[0])
    assert world.get("services", "default", "web")["spec"]["selector"] == {"app": "web"}


@pytest.mark.parametrize(
    "spec", [{"selector": {"app": "other"}}, {"sessionAffinity": "ClientIP"}], ids=["still wrong", "no effect"]
)
def test_an_edit_that_corrects_nothing_is_no_first_step(spec: Obj, monkeypatch: pytest.MonkeyPatch) -> None:
    world = two_mistakes()
    after = clone(before := world.get("services", "default", "web"))
    after["spec"] |= spec
    monkeypatch.setattr(client, "propose_edit", lambda *_: Edit("services", "default", "web", before, after))
    monkeypatch.setattr("core.analysis.incidents.fixes.search.propose_edit", lambda *_: None)
    result = result_in(world)
    assert (result.tries, result.fix, result.first_step) == (1, None, None)


def test_an_edit_is_no_first_step_without_a_failure_to_list() -> None:
    field = Field("services", "default", "web", ("spec", "selector"))
    edit = Edit(*field.address, {"spec": {"selector": {"run": "web"}}}, {"spec": {"selector": {"app": "web"}}})
    before = [fails("No Pod matches", "service/default/web", mismatch=Mismatch(field, "run=web", "app=web"))]
    assert is_progress([edit], before, [fails("The Pod has exited", "pod/default/web")])
    assert not is_progress([edit], before, [waits("The Pod is starting", "pod/default/web")])


def test_an_edit_that_breaks_something_else_is_no_first_step(monkeypatch: pytest.MonkeyPatch) -> None:
    shop = service("shop", "app: web")
    world = play(two_mistakes(), shop, 10)
    after = clone(before := world.get("deployments.apps", "default", "web"))
    after["spec"]["selector"]["matchLabels"] = after["spec"]["template"]["metadata"]["labels"] = {"run": "web"}
    monkeypatch.setattr(client, "propose_edit", lambda *_: Edit("deployments.apps", "default", "web", before, after))
    monkeypatch.setattr("core.analysis.incidents.fixes.search.propose_edit", lambda *_: None)
    result = result_in(world)
    assert result.still_failing == ("Service default/web: target port closed",)
    assert result.first_step is None
