"""Finishes the first lab in play/, with a reload in the middle, and checks a drill."""

from selenium.webdriver import Keys

from tests.support.browsers.visit import Visit
from tests.support.machine import ROOT
from tests.support.scenarios import transcript
from tests.support.teaching.labs.hands import IS_PROMPT

SOLUTION = ROOT / "core/teaching/catalog/labs/basics-pods/solution.txt"
SHOW_TERMINAL = """document.querySelector('#pane-bar [data-pane-open="terminal"][aria-pressed="false"]')?.click()"""
SHOW_QUESTION = "document.querySelector('.question').scrollIntoView({block: 'center'})"


def enter_frame(visit: Visit) -> None:
    visit.driver.switch_to.default_content()
    is_live = "return frames[0].document.body.dataset.link === 'live'"
    visit.wait(lambda: visit.driver.execute_script(is_live), "the simulator does not start", seconds=180)
    visit.driver.switch_to.frame(visit.find("iframe"))
    visit.collect_errors()


def run(visit: Visit, command: str) -> None:
    def has_prompt() -> bool:
        screen = visit.find("#shell .xterm-accessibility-tree")
        return visit.driver.execute_script(f"return ({IS_PROMPT})(arguments[0])", screen)

    visit.driver.execute_script(SHOW_TERMINAL)
    visit.wait(has_prompt, "no prompt")
    visit.driver.execute_script("arguments[0].focus()", visit.find("#shell .xterm textarea"))
    visit.type(command)
    visit.wait(lambda: not has_prompt(), "no echo")
    visit.type(Keys.ENTER)
    visit.wait(has_prompt, f"{command} does not end")


def answer(visit: Visit, value: str) -> None:
    visit.expect(".question")
    visit.driver.execute_script(SHOW_QUESTION)  # WebKit's driver does not scroll to an element behind the lab's footer
    if value.isdigit():
        visit.click(".question .number input")
        visit.type(value)
    else:
        visit.click(f'.question label:has([value="{value}"])')
    visit.click(".question button:not([type])")


def finish_a_lab(visit: Visit) -> None:
    visit.open("#lab=basics-pods")
    enter_frame(visit)
    for exchange in transcript.parse(SOLUTION.read_text()):
        verb, _, rest = (exchange.command or "").partition(" ")
        if verb == "next" and exchange.expected != ["the end"]:
            visit.click('#lab article[data-standing="passed"] #lab-on')
            visit.expect("#lab article h3", exchange.expected[0])
        elif verb == "answer":
            answer(visit, rest)
        elif verb in ("kubectl", "$"):
            run(visit, exchange.command.removeprefix("$ "))
        elif verb == "run":
            run(visit, f"sleep {rest}")
        if exchange.command == "run 12s":
            visit.driver.refresh()
            enter_frame(visit)
    visit.expect("#course-continue")
    visit.check("play-lab")


def check_a_drill(visit: Visit) -> None:
    visit.driver.get("about:blank")
    visit.open("#drill=service-unreachable")
    enter_frame(visit)
    visit.click("#drill-check")
    visit.expect("#lab .findings")
    visit.check("play-drill")
