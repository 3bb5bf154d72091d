"""An application whose objects do not fit gets one card for each workload."""

from dataclasses import replace

import pytest
from playwright.sync_api import expect

from core.analysis.incidents.detection import failing
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.recording.application import documents_of
from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.recorded_site import IDLE_FEED, recorded_site, responses_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

NAMES = [f"tier{number}" for number in range(9)]
FIRST = "object/deployments.apps/default/tier0"
TIER = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers:
      - name: app
        image: example.com/library/NAME:1
        ports: [{containerPort: 80}]
        env: [{name: BACKEND_URL, value: "http://NEXT"}]
        envFrom: [{configMapRef: {name: settings}}]
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {type: NodePort, selector: {app: NAME}, ports: [{port: 80}]}
"""


@played_once
def nine_tiers() -> World:
    """Stand-ins that share a ConfigMap. Each names the next one, and nothing sends requests."""
    world = World("demo", members=1, workers=2)
    kubectl(world, "create configmap settings --from-literal=COLOR=blue")
    tiers = (TIER.replace("NAME", name).replace("NEXT", f"tier{index + 1}") for index, name in enumerate(NAMES))
    run_kubectl(world, ["apply", "-f", "-"], stdin="---".join(tiers).encode())
    kubectl(world, "scale deployment tier0 --replicas=3")
    world.run(20)
    return world


def test_each_workload_has_one_card_without_traffic() -> None:
    view = view_of(nine_tiers())
    document = traffic_map(view)
    assert [card.name for card in document.cards] == NAMES
    assert [(edge.state, edge.rate) for edge in document.edges] == [("unknown", None)] * 8
    card, port = document.cards[0], view.find("services", "default", "tier0")["spec"]["ports"][0]["nodePort"]
    assert ([pod.state for pod in card.slots.pods], card.slots.count) == (["ready"] * 3, 3)
    ports = {badge.kind: list(badge.node_ports) for badge in card.badges}
    assert ports == {"ConfigMap": [], "Service": [port], "stand-in": []}


def test_the_objects_also_show_node_ports_and_stand_ins() -> None:
    cards = document_of(view_of(nine_tiers()), Query()).cards
    assert {card.status for card in cards if card.pods} == {"stand-in"}
    assert [row.key for card in cards if card.kind == "Service" for row in card.rows] == ["nodePort:"] * 9


def test_a_selected_card_has_the_fields_of_its_own_objects() -> None:
    cards = document_of(view_of(nine_tiers()), Query(workload=FIRST)).cards
    assert {card.object.split("/")[0] for card in cards if card.rows} >= {"configmaps", "pods", "services"}
    assert not [card.name for card in cards if not card.name.startswith(("tier0", "settings"))]


def test_a_drill_shows_no_selection_and_a_recording_no_setting() -> None:
    view = view_of(nine_tiers())
    drill = traffic_map(replace(view, hidden={EXPLANATIONS: "hidden"}))
    assert [len(card.subjects) for card in drill.cards if card.kind == "Service"] == [1] * 9
    assert drill.edges == documents_of(view)["traffic"]["edges"] == []


def test_every_problem_has_a_card() -> None:
    world = nine_tiers()
    for line in (
        "autoscale deployment tier1 --max=3",
        "autoscale deployment tier1 --max=3 --name=second",
        "set selector service tier2 app=typo",
        "set image deployment/tier3 app=nginx:absent",
        "scale deployment tier4 --replicas=0",
        "create ingress site --rule=/=absent:80",
        "create job report --image=busybox:1.36 -- false",
        "run single --image=busybox:1.36 -- false",
    ):
        kubectl(world, line)
    world.run(70)
    view = view_of(world)
    cards, subjects = traffic_map(view).cards, {problem.subject for problem in failing(view)}
    assert len(subjects) >= 5
    assert subjects <= {subject for card in cards for subject in card.subjects}
    assert sorted(card.name for card in cards) == sorted([*NAMES, "tier2", "site", "report", "single"])


@pytest.mark.soak
@pytest.mark.system
def test_the_view_opens_far_and_then_follows_the_user() -> None:
    world, path, requested = nine_tiers(), "/clusters/demo/application.json", []
    queries = {"workload=": f"workload={FIRST}", "=traffic": "level=traffic", "=application": ""}
    documents = {key: responses_of(world, f"application.json?{query}")[path] for key, query in queries.items()}

    def respond(route):
        requested.append(next(key for key in documents if key in route.request.url))
        route.fulfill(body=documents[requested[-1]])

    with recorded_site(responses_of(world, "")) as origin, chromium() as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 650})
        page.add_init_script(IDLE_FEED)
        page.route("**/application.json*", respond)
        page.goto(f"{origin}/clusters/demo/?level=application")
        cards, graph, bar = (page.locator(each) for each in (".app-card", "#application-graph", "#application-bar"))
        cards.first.wait_for()
        expect(cards).to_have_count(9)
        expect(graph).to_be_in_viewport(ratio=1)
        assert violations(page, "#application") == []
        with page.expect_response("**/application.json*"):
            page.evaluate("document.dispatchEvent(new Event('step:standing'))")
        assert requested.count("=application") == 1

        cards.first.locator(".head").press("Enter")
        expect(graph).to_contain_text("COLOR")
        expect(graph.locator(":focus")).to_have_count(1)
        bar.get_by_role("button", name="All workloads").click()
        expect(cards).to_have_count(9)

        fitted = graph.bounding_box()
        bar.get_by_role("button", name="Zoom in").click()
        page.keyboard.press("+")
        cards.nth(2).hover()
        zoomed, card = graph.bounding_box(), cards.nth(2).bounding_box()
        assert zoomed["width"] == pytest.approx(fitted["width"] * 1.25**2, abs=3)
        page.mouse.down()
        page.mouse.move(card["x"] + card["width"] / 2 - 40, card["y"] + card["height"] / 2, steps=4)
        page.mouse.up()
        assert graph.bounding_box()["x"] == pytest.approx(zoomed["x"] - 40, abs=2)
        expect(page.locator("#application-back")).to_be_hidden()
        graph.dispatch_event("wheel", {"ctrlKey": True, "deltaY": 100})
        assert graph.bounding_box()["width"] < zoomed["width"]
        page.keyboard.press("0")
        assert graph.bounding_box() == fitted

        bar.get_by_role("button", name="Objects").click()
        expect(graph.locator(".app-port")).to_have_count(0)
        page.set_viewport_size({"width": 546, "height": 650})
        expect(graph).not_to_be_in_viewport(ratio=1)
        bar.get_by_role("button", name="Fit").click()
        expect(graph).to_be_in_viewport(ratio=1)
        assert requested[-1] == "=application"
        page.reload()
        cards.first.wait_for()
        expect(graph.locator(".app-port")).to_have_count(0)
