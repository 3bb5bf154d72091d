"""Plays the scripts of labs that run Helm, in a running server's terminal. `lab check` cannot run them."""

import html
import re

import pytest

from bench.visitor import Browser
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import expect
from tests.support.machine import eventually
from tests.support.soak import sweep
from tests.support.system.terminal import open_terminal, run
from tests.support.teaching.labs.catalog import SERVER_SCRIPTS

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]

FINDING = re.compile(r'<li class="(open|passed|wrong)">\s*([^<]*?)\s*<')
SOLUTIONS = [path for path in SERVER_SCRIPTS if path.stem == "solution"]


class LabPage:
    """A new run of a lab. Each method named after a script's command waits for the state that the script expects."""

    def __init__(self, browser, lab):
        self.browser, self.lab = browser, lab
        browser.look("/labs/")
        self.path = browser.press(f"/labs/{lab.name}/")

    def column(self):
        return html.unescape(self.browser.get(f"{self.browser.url}{self.path}step", timeout=60).text)

    def step(self):
        return self.lab.steps[int(re.search(r'data-place="(\d+)"', self.column())[1])]

    def verdict(self):
        column = self.column()
        findings = [f"  {standing}: {say}" for standing, say in FINDING.findall(column)]
        return [re.search(r'data-standing="(\w+)"', column)[1], *findings]

    def begin(self, argument, expected):
        assert expected in ([], [self.step().title])

    def open(self, argument, expected):
        while self.step().id != argument:
            self.browser.press(f"{self.path}do/on")

    def judge(self, argument, expected):
        eventually(lambda: self.verdict() == expected, seconds=120, every=0.5)

    def answer(self, argument, expected):
        self.browser.press(f"{self.path}do/answer", answer=argument)
        self.judge("", expected)

    def next(self, argument, expected):
        if expected[:1] == ["not yet"]:
            self.judge("", expected[1:])
            return
        eventually(lambda: self.verdict()[0] == "passed", seconds=120, every=0.5)
        if expected == ["the end"]:
            assert self.step() is self.lab.steps[-1]
            return
        self.browser.press(f"{self.path}do/on")
        self.begin("", expected)
        assert not any(line.startswith("  passed") for line in self.verdict()), "no goal is met without the work"

    def facts(self, argument, expected):
        """Return to the step of each prediction, which has its verdict."""
        current = self.lab.steps.index(self.step())
        places = {step.question.name: place for place, step in enumerate(self.lab.steps) if step.kind == "predict"}
        for line in expected:
            self.browser.press(f"{self.path}do/to", answer=places[line.partition(":")[0]])
            results = self.column().partition('id="step-results"')[2]
            assert line.partition("; was ")[2] in results
        self.browser.press(f"{self.path}do/to", answer=current)


@pytest.mark.parametrize("path", sweep(SERVER_SCRIPTS, SOLUTIONS), ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_script(empty_machine, path):
    with Browser(f"http://127.0.0.1:{empty_machine.port}") as browser:
        page = LabPage(browser, read_lab(path.parent))
        with open_terminal(browser, page.path) as socket:
            for exchange in read_script(path.name, path.read_text()).commands:
                word, _, argument = exchange.command.partition(" ")
                if word in ("$", "kubectl"):
                    expect(path.name, exchange, run(socket, exchange.command.removeprefix("$ ")), {})
                else:
                    getattr(page, word)(argument, list(exchange.expected))
    empty_machine.delete_clusters()
