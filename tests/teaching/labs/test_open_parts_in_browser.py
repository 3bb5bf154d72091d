"""A lab's steps with an open part: earlier failures end, and the explanation and the subject are in sight."""

from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.builders import make_pod
from tests.support.machine import Machine
from tests.support.teaching.labs.small_lessons import task, write_steps

LAPTOP = {"width": 1366, "height": 650}
VISITOR = {"User-Agent": "kubectl/v1.34.0", "Impersonate-User": "visitor"}
HAS_POD = "objects.pods.exists(p, p.metadata.name == 'web')"


def start(machine: Machine, page: Page, name: str, layout: str, workers: int, **fields: Any) -> Any:
    """Open a lab of two steps, of which the first asks for the Pod web. Return its cluster."""
    folder: Path = machine.data / "labs" / "upload" / name
    folder.mkdir(parents=True)
    steps = task(HAS_POD, result="This Pod is new.", **fields), task("objects.pods.size() > 99")
    write_steps(folder, *steps, level="components", layout=layout, workers=workers)
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.locator(f'form[action$="/{name}/"] button').first.click()
    expect(page.locator("body")).to_have_attribute("data-link", "live")
    return machine.cluster(page.url.split("/clusters/")[1].split("/")[0])


def create_pod(cluster: Any, **options: Any) -> int:
    pod = make_pod("web").image("nginx:1.27").obj()
    return cluster.session.post(f"{cluster.url}/api/v1/namespaces/default/pods", json=pod, **options).status_code


@pytest.mark.soak
def test_a_denied_request_ends_with_the_pass_and_with_the_step(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=LAPTOP) as page:
        cluster = start(empty_machine, page, "denied", "terminal", 1, parts=["apiserver"])
        offer, red_stages = page.locator("#typed-call > span"), page.locator("#picture .stage.wrong")
        assert create_pod(cluster, headers=VISITOR) == 403
        expect(offer).to_have_text("Your API request was denied")
        assert create_pod(cluster) == 201
        expect(page.locator("#lab article")).to_have_attribute("data-standing", "passed")
        expect(offer).to_be_empty()

        assert create_pod(cluster, headers=VISITOR) == 403
        expect(offer).to_have_text("Your API request was denied")
        expect(red_stages).to_have_count(1)
        page.locator("#lab-on").click()
        expect(offer).to_be_empty()
        expect(red_stages).to_have_count(0, timeout=10_000)  # sooner than the mark expires


@pytest.mark.soak
def test_the_explanation_points_into_the_scheduler_table(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=LAPTOP) as page:
        fields = {"parts": ["scheduler/default/web"], "highlight": ["node/worker-2"]}
        cluster = start(empty_machine, page, "table", "terminal", 3, **fields)
        assert create_pod(cluster) == 201
        expect(page.locator("#explanation aside")).to_be_visible()

        page.set_viewport_size({"width": 1000, "height": 650})
        expect(page.locator(".part-summary")).to_have_css("flex-direction", "row")
        expect(page.locator('.part-summary > [data-contains="pod/default/web"]')).to_be_in_viewport(ratio=1)
