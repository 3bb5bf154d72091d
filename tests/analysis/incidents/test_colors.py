"""The diagram, the traffic map, the open parts and the timeline agree with the incidents."""

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.parts.rendering import detail_of, part_names
from tests.support.analysis.incidents.readers import agreed_incidents
from tests.support.analysis.why.outlook import get, inject
from tests.support.linux.kernel.load.shop import change, shop
from tests.support.soak import in_soak
from tests.support.traffic import failures
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
DRAWN = ("node/", "pod/", "service/")


def in_browser(world: World) -> Any:
    given = {"snapshot": get(world, "snapshot.json").json(), "report": get(world).json()}
    given["history"] = get(world, "timeline.json").json()
    script = Path(__file__).with_name("colors.mjs")
    return json.loads(subprocess.check_output(["node", script], input=json.dumps(given), text=True, timeout=60))


def crashing(world: World) -> None:
    change(world, "cart", command=["sh", "-c", "exit 1"])
    world.run(30)


@pytest.mark.soak
@pytest.mark.parametrize(
    "failure",
    [
        "kill node/worker-2",
        "kill kubelet/worker-2",
        "fail-http service/default/storefront 0.5%",
        crashing,
        failures.throttling,
        failures.no_endpoints,
        failures.blocked,
    ],
)
def test_red_is_what_the_incidents_call_broken(failure):
    world = shop()
    if callable(failure):
        failure(world)
    else:
        inject(world, failure)
        world.run(15)
    report, shown, view = get(world).json(), in_browser(world), view_of(world)
    broken = {subject for subject, tone in report["tones"].items() if tone == "bad" and subject.startswith(DRAWN)}
    subjects = {problem["subject"] for incident in agreed_incidents(world) for problem in incident["problems"]}
    assert all(subject.startswith("pod/") for subject in broken - subjects)
    assert set(shown["diagram"]) == broken
    for card in traffic_map(view).cards:
        if any(subject.startswith(DRAWN) for subject in card.subjects):
            assert (card.tone == "bad") == bool(broken.intersection(card.subjects)), card
    marked = set(report.get("failing_pods", ())) - report["tones"].keys()
    for detail in (detail_of(view, name) for name in part_names(view, 10)):
        for card in (*detail.summary, *(card for group in detail.groups for card in group.cards)):
            if card.subject.startswith(DRAWN):
                assert (card.tone == "bad") == (card.subject in broken | marked), card


@pytest.mark.parametrize("pause", [20, in_soak(40)])
def test_the_pane_counts_the_failures_that_the_timeline_labels(pause):
    world = shop()
    inject(world, "fail-http service/default/catalog 50%")
    inject(world, "clear service/default/catalog fail-http")
    world.run(pause)
    inject(world, "fail-http service/default/catalog 50%")
    for _ in range(2):
        world.run(5)
        assert agreed_incidents(world)[0]["failed_requests"] == in_browser(world)["timeline"]["default/storefront"]
