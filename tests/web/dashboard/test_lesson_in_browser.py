"""The lesson pane in a laptop's window. Each test runs its own copy of a small lab."""

from collections.abc import Iterator
from itertools import count

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.teaching.labs.solved_lab import CARD
from tests.support.web.dashboard.staging import stage

PATIENCE = 60_000
COPIES = count()
OBJECTS = """
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: one}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: two}}
"""
FILLER = "A ConfigMap holds settings that a Pod reads as variables or as files.\n\n" * 5
LESSON = f"""---
kind: observe
title: Count
level: application
focus: [object/configmaps/default/one]
ask: How many ConfigMaps has the lab created?
number: {{unit: ConfigMaps}}
truth: "2"
result: There are two of them.
hints:
  - |
    Each looks like this:

    ```yaml
    data:
      greeting: a value that is far too long for one row of the lesson pane
    ```
---
Create a file:

```sh
cat <<EOF > settings.yaml
greeting: a value that is far too long for one row of the lesson pane
EOF
kubectl create configmap settings --from-file=settings.yaml --dry-run=client -o yaml
```

```sh
ssh worker-1
```

```sh
echo on-$(hostname)
```

```
kubectl get configmaps -o name
```

{FILLER}
---
kind: act
title: Delete
wants:
  - say: The second ConfigMap is gone.
    that: "!objects.configmaps.exists(c, c.metadata.name == 'two')"
---
```
kubectl delete configmap two
```

{FILLER * 2}
---
kind: explain
title: Summary
---
That is all.
"""
SELECT_UP_TO = """(row) => new Promise((done) => {
  addEventListener('selectionchange', () => setTimeout(done), true);
  getSelection().setBaseAndExtent(document.querySelector('#lab h3'), 0, row, 0);
})"""


@pytest.fixture
def page(machine: Machine, browser: Browser) -> Iterator[Page]:
    name = f"lesson-pane-{next(COPIES)}"
    (folder := machine.data / "labs" / "upload" / name).mkdir(parents=True)
    (folder / "lab.yaml").write_text(CARD + OBJECTS)
    (folder / "lesson.md").write_text(LESSON)
    with stage(machine, browser) as (page, problems):
        page.set_viewport_size({"width": 1366, "height": 650})
        page.goto(f"http://127.0.0.1:{machine.port}/labs/")
        page.locator(f'form[action$="/{name}/"] button').first.click()
        expect(page.locator("#shell .xterm-rows")).to_contain_text("~$", timeout=PATIENCE)
        yield page
        assert problems == []


@pytest.mark.soak
def test_only_commands_wrap_and_their_button_takes_no_row(page: Page) -> None:
    block = page.locator("#lab .typed").first
    expect(block.locator(".command-line")).to_contain_text(["cat", "kubectl"])
    assert block.locator("pre").evaluate("(pre) => pre.scrollWidth > pre.clientWidth")
    assert block.locator(".command-line").last.evaluate("(line) => line.scrollWidth === line.clientWidth")
    assert block.bounding_box() == block.locator("pre").bounding_box()


@pytest.mark.soak
def test_a_selection_can_end_at_the_terminal(page: Page) -> None:
    page.locator(".xterm-accessibility-tree > div").first.evaluate(SELECT_UP_TO)


@pytest.mark.soak
def test_the_lessons_styles_leave_the_incident_pane_alone(page: Page) -> None:
    page.locator("#incident-list").evaluate("(list) => { list.innerHTML = '<div class=incident><ul><li>'; }")
    expect(page.locator("#incident-list li")).to_have_css("display", "list-item")


def test_a_node_gets_a_command_only_after_a_confirmation(page: Page) -> None:
    screen = page.locator("#shell .screen:visible .xterm-rows")
    steps = ("ssh", "@worker-1"), ("echo", "on a node"), ("echo", "on-worker-1"), ("kubectl", "configmap/one")
    for program, output in steps:
        page.locator(f'#lab [data-type^="{program}"]').click()
        expect(screen).to_contain_text(output, timeout=PATIENCE)
    expect(screen).to_contain_text("runs on the workstation")


@pytest.mark.soak
def test_a_reload_keeps_the_view(page: Page) -> None:
    page.locator('[data-scope="all"]').click()
    page.reload()
    expect(page.locator("#application-graph")).to_contain_text("two", timeout=PATIENCE)
    page.locator("#show-cluster").click()
    page.reload()
    expect(page.locator("body")).to_have_attribute("data-step-level", "application")
    expect(page.locator("body")).to_have_attribute("data-level", "components")


@pytest.mark.soak
def test_errors_hints_results_and_goals_come_into_sight(page: Page) -> None:
    answer, error, goals = (page.locator(f"#lab {each}") for each in (".number input", ".problem", ".findings"))
    page.locator("#show-cluster").click()  # otherwise the result appears in the diagram, beside its subject
    answer.fill("1.27.5")
    answer.press("Enter")
    expect(error).to_be_in_viewport()
    page.evaluate("htmx.ajax('GET', lab.dataset.step, { target: lab, swap: 'innerMorph' })")
    page.locator("#lab-hint").click()
    expect(page.locator("#lab-news")).to_contain_text("Each looks like this")
    expect(page.locator(".hints pre")).to_be_in_viewport(ratio=1)
    expect(error).to_contain_text("enter a number")

    answer.fill("2")
    answer.press("Enter")
    expect(page.locator("#lab-news")).to_contain_text("There are two")
    expect(page.locator("#step-result")).to_be_in_viewport(ratio=1)
    expect(error).to_have_count(0)
    assert violations(page) == []

    page.locator("#lab-on").click()
    expect(goals).to_contain_text("is gone")
    expect(goals).not_to_be_in_viewport()
    page.locator("#lab [data-type]").click()
    expect(goals).to_be_in_viewport(timeout=PATIENCE)
    box = page.locator("#lab-more").bounding_box()  # a locator's click would scroll the pane first
    page.mouse.click(box["x"] + 20, box["y"] + 10)
    expect(page.locator("#lab-more")).to_be_hidden()
