"""The dashboard's access matrices."""

import re

import pytest
from django.test import Client
from playwright.sync_api import expect

from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.kubernetes.apiserver.access.authorization import ROLES
from core.models import LabRun
from core.web.dashboard.matrices.model import SIDE_MAX
from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.traffic.clusters import blocked_database, kubectl
from tests.support.web.dashboard.geometry import overlapping_panes
from tests.support.web.dashboard.menus import choose_level, revealed
from tests.support.web.dashboard.recorded_site import Feed, in_virtual_time, recorded_site, responses_of

pytestmark = pytest.mark.django_db

POLICY = "object/networkpolicies.networking.k8s.io/default/deny-all"
HIGHLIGHT = """async (subject) => {
  const url = new URL('presentation.js', document.querySelector('[src*=theme]').src);
  (await import(url)).present({ highlight: [subject] });
}"""


def get(world, query, version=""):
    with in_virtual_time(world):
        return Client().get(f"/clusters/demo/matrix.json?{query}", headers={"If-None-Match": version})


def cells(world, query):
    matrix = get(world, query).json()
    return {
        (row["name"], column["name"]): matrix["cells"][index]
        for row, indexes in zip(matrix["rows"], matrix["grid"], strict=True)
        for column, index in zip(matrix["columns"], indexes, strict=True)
    }


def subjects(cell):
    return [link["subject"] for reason in cell["reasons"] for link in reason["links"]]


def test_connections_name_their_policy_now_and_in_the_past():
    world = blocked_database()
    before, version = cells(world, "name=connections"), get(world, "name=connections")["ETag"]
    assert {target for (_, target), cell in before.items() if cell["text"] == "blocked"} == {"db"}
    assert subjects(before["Outside", "db"]) == [POLICY]
    assert get(world, "name=connections", version).status_code == 304
    rule = '{"from":[{"ipBlock":{"cidr":"192.0.2.7/32"}}],"ports":[{"port":80,"endPort":90}]}'
    kubectl(world, f"""patch netpol deny-all -p '{{"spec":{{"ingress":[{rule}]}}}}'""")
    assert get(world, "name=connections", version).status_code == 200
    [cell] = cells(world, "name=connections&rows=192.0.2.7&columns=default/db").values()
    assert (cell["text"], cell["cause"]) == ("80-90/TCP", "deny-all")
    assert cells(world, "name=connections&at=20") == before


@pytest.mark.parametrize(("replicas", "text"), [(1, "all ports"), (2, "blocked")])
def test_an_isolated_pod_reaches_itself_but_not_its_replicas(replicas, text):
    world = blocked_database()
    kubectl(world, f"create deployment cache --image=redis:7 --replicas={replicas}")
    kubectl(world, """patch netpol deny-all -p '{"spec":{"podSelector":{"matchLabels":null}}}'""")
    world.run(30)
    assert cells(world, "name=connections")["cache", "cache"]["text"] == text


def test_permissions_link_the_binding_and_the_role():
    world = blocked_database()
    kubectl(world, "create clusterrole reader --verb=get --resource=secrets,nodes --resource-name=license")
    kubectl(world, "create rolebinding team --clusterrole=reader --group=system:serviceaccounts:default")
    found = cells(world, "name=permissions")
    assert found["default/default", "nodes"]["text"] == "no access"
    assert found["default/default", "secrets"]["text"] == "get (license)"
    for subject, text in zip(subjects(found["default/default", "secrets"]), (b"roleRef", b"license"), strict=True):
        assert text in responses_of(world, f"inspect/{subject}")[f"/clusters/demo/inspect/{subject}"]
    assert ("system:kube-scheduler", "pods") not in found
    assert "list" in cells(world, "name=permissions&built-in=on")["system:kube-scheduler", "services"]["text"]


def test_oversized_and_wrong_requests_get_a_message():
    world = blocked_database()
    names = [f"name-{number}" for number in range(1000)]
    kubectl(world, f"create rolebinding many --role=huge --user={' --user='.join(names[:100])}")
    matrix = get(world, "name=permissions").json()
    assert (len(matrix["rows"]), "Use the filters" in matrix["note"]) == (SIDE_MAX, True)
    rule = {"apiGroups": names, "resources": names, "verbs": names}
    world.create(ROLES, {"metadata": {"namespace": "default", "name": "huge"}, "rules": [rule]})
    assert "too many rules" in get(world, "name=permissions").json()["note"]
    assert "Nothing matches" in get(world, "rows=%00").json()["note"]
    assert get(world, "name=other").status_code == 400


@pytest.mark.parametrize("query", ["name=connections", "name=permissions", "name=connections&at=20"])
def test_a_drill_hides_the_matrices(query):
    world = blocked_database()
    version = get(world, query)["ETag"]
    LabRun.objects.create(cluster=world.cluster, lab="blind-drill", fog={EXPLANATIONS: "hidden"})
    matrix = get(world, query, version).json()
    assert "until the debrief" in matrix.pop("note")
    assert not any(matrix.values())


@pytest.mark.system
def test_the_keyboard_leads_to_a_policy_and_the_focus_survives_an_update():
    world = blocked_database()
    responses = responses_of(world, "", "matrix.json")
    kubectl(world, "delete netpol deny-all")
    later = get(world, "name=connections").content
    with recorded_site(responses) as origin, chromium() as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        Feed(page)
        page.goto(f"{origin}/clusters/demo/?level=connections")
        page.locator('#matrix td[tabindex="0"]').focus()
        for key in ("ArrowDown", "End", "Home", "ArrowRight", "ArrowRight"):
            page.keyboard.press(key)
        selected = page.get_by_role("gridcell", selected=True)
        expect(selected).to_have_accessible_name("blocked, deny-all")
        assert violations(page, "#matrix") == []
        assert overlapping_panes(page) == []
        page.keyboard.press("Enter")
        expect(page.get_by_role("button", name="NetworkPolicy default/deny-all", exact=True)).to_be_focused()
        page.keyboard.press("Shift+Tab")
        page.keyboard.press("Shift+Tab")
        responses["/clusters/demo/matrix.json"] = later
        expect(selected).to_have_accessible_name("all ports", timeout=60_000)
        expect(selected).to_be_focused()
        choose_level(page, "internals")
        expect(revealed(page.locator("#layers"))).to_be_visible()


@pytest.mark.system
def test_all_columns_fit_a_pane_beside_the_editor():
    world = blocked_database()
    for name in ("debug", "metrics", "monitor"):
        kubectl(world, f"run {name} --image=nginx:1.27")
    ports = [{"protocol": protocol, "port": 53} for protocol in ("TCP", "UDP")]
    spec = {"podSelector": {"matchLabels": {"app": "web"}}, "policyTypes": ["Egress"], "egress": [{"ports": ports}]}
    world.create(POLICY.split("/")[1], {"metadata": {"name": "web-to-dns", "namespace": "default"}, "spec": spec})
    world.run(5)
    with recorded_site(responses_of(world, "", "matrix.json")) as origin, chromium() as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        Feed(page)
        page.goto(f"{origin}/clusters/demo/?level=connections")
        expect(page.get_by_role("columnheader", name="metrics")).to_be_visible()
        page.locator("#matrix").evaluate("(matrix) => { matrix.style.width = '544px'; }")
        for heading in page.get_by_role("columnheader").all():
            expect(heading).to_be_in_viewport(ratio=0.95)
        assert violations(page, "#matrix") == []


@pytest.mark.system
def test_a_highlighted_policy_outlines_the_cells_that_it_allows():
    world = blocked_database()
    rule = '{"from":[{"ipBlock":{"cidr":"192.0.2.7/32"}}],"ports":[{"port":80}]}'
    kubectl(world, f"""patch netpol deny-all -p '{{"spec":{{"ingress":[{rule}]}}}}'""")
    with recorded_site(responses_of(world, "", "matrix.json")) as origin, chromium() as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        Feed(page)
        page.goto(f"{origin}/clusters/demo/?level=connections")
        cell = page.get_by_role("gridcell", name="80/TCP, deny-all")
        expect(cell).to_be_visible()
        page.evaluate(HIGHLIGHT, POLICY)
        outline = page.locator("#highlights .highlight")
        expect(outline).to_have_count(1)
        for side in ("x", "y"):
            assert outline.bounding_box()[side] == pytest.approx(cell.bounding_box()[side], abs=6)


@pytest.mark.system
def test_a_matrix_clips_no_name_that_fits():
    world = blocked_database()
    kubectl(world, "create role reader --verb=list --resource=pods")
    kubectl(world, "create rolebinding monitor --role=reader --serviceaccount=default:monitor")
    responses = responses_of(world, "") | {"/clusters/demo/matrix.json": get(world, "name=permissions").content}
    with recorded_site(responses) as origin, chromium() as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        Feed(page)
        page.goto(f"{origin}/clusters/demo/?level=permissions")
        page.locator("#matrix").evaluate("(matrix) => { matrix.style.cssText = 'width: 930px; height: 330px'; }")
        expect(page.locator("#matrix")).to_have_attribute("data-fit", re.compile("brief"))
        name = page.get_by_role("rowheader").get_by_text("default/monitor")
        assert name.evaluate("(name) => name.scrollWidth <= name.clientWidth")
