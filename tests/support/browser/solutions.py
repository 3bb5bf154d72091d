"""Performs a simple lab's solution in a visitor's tab."""

from tests.support.browser.tab import Tab
from tests.support.machine import ROOT
from tests.support.scenarios import transcript


def solution_of(folder: str):
    text = (ROOT / "core/teaching/catalog/labs" / folder / "solution.txt").read_text()
    return [exchange for exchange in transcript.parse(text) if exchange.command]


def answer(tab: Tab, value: str) -> None:
    form = tab.frame.locator("#lab .question")
    if form.locator("fieldset").count():
        form.locator(f'label:has([value="{value}"])').click()
    else:
        form.locator(".number input").fill(value)
    form.locator("button:not([type])").click()


def play(tab: Tab, exchanges) -> None:
    for exchange in exchanges:
        verb, _, rest = exchange.command.partition(" ")
        if verb == "next":
            tab.frame.locator('#lab article[data-standing="passed"] #lab-on').click()
            tab.expect_step(exchange.expected[0])
        elif verb == "answer":
            answer(tab, rest)
        elif verb == "run":
            tab.run(f"sleep {rest}")
        elif verb in ("kubectl", "$"):
            tab.run(exchange.command.removeprefix("$ "), *exchange.expected[-1:])
