"""A learner at the desk, who does in the page what the script of a lab says: `kill LEADER` is a click on the member that
leads and one on *Kill*, `answer` the widget of the question, `kubectl` the terminal. What the script says of a step is
what the page then has to say."""

import re
import shlex
from collections.abc import Callable
from contextlib import suppress
from fnmatch import fnmatchcase
from pathlib import Path

import requests
from playwright.sync_api import Locator, Position, expect

from core.analysis.why.availability import panel_of
from core.lib.impairments import BY_VERB
from core.simulator.faults import VERBS
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.scripts.actions import with_continuation
from core.teaching.scripts.placeholders import Seen, named
from core.teaching.scripts.scenario import Exchange
from tests.support.machine import ClusterClient, Machine, eventually
from tests.support.scenarios import transcript
from tests.support.teaching.labs.hands import IS_PROMPT, Mouse
from tests.support.teaching.labs.ticks import TickObserver
from tests.support.web.dashboard.menus import choose_level, revealed
from tests.support.web.dashboard.role_card import choose_action, hand_back
from tests.support.web.dashboard.workload_rows import scale_in_row

FAST, PATIENCE = 60, 5.0
"""The clock's speed while a script waits for longer than so many seconds."""

HEAD = Position(x=10, y=10)
"""Where the name of a room stands; in the middle may be something else."""

SCALING = re.compile(r"scale deployment (\S+) --replicas=(\d+)")
SCREEN = "#shell .xterm-accessibility-tree"
CLOCK = (
    "() => document.getElementById('clock').textContent.split(':').reduce((sum, part) => 60 * sum + Number(part), 0)"
)


class Player:
    """`hand` touches the page; `own` has a kubectl of one's own for the terminal of the page."""

    def __init__(self, machine: Machine, hand: Mouse, folder: Path, *, own: bool = False) -> None:
        self.machine = machine
        self.hand = hand
        self.page = hand.page
        self.lab: Lab = read_lab(folder)
        self.script = transcript.parse((folder / "solution.txt").read_text())
        self.own = own
        self.column = self.page.locator("#lab")
        self.article = self.column.locator("article")
        self.ticks = TickObserver(self.page)

    def play(self) -> None:
        """From the home page to the last step. No goal may be ticked before the diagram has drawn it."""
        for exchange in self.script:
            self.execute(exchange)
        assert self.ticks.early() == []

    def execute(self, exchange: Exchange) -> None:
        if exchange.command:
            words = named(exchange.command.split(), self.look)
            if words[0] != "begin":
                self.hand.show("lesson")
            DEEDS[words[0]](self, words[1:], exchange.given, exchange.expected)

    @property
    def cluster(self) -> ClusterClient:
        return self.machine.cluster(self.page.url.split("/clusters/")[1].split("/")[0])

    def look(self) -> Seen:
        cluster = self.cluster
        status = cluster.status()
        has_slow_disk = any(member["fsync"] for member in status["etcd"]["members"])  # which causes elections
        options = {"resourceVersion": "0"} if has_slow_disk or not status["etcd"]["quorum"] else {}
        services = cluster.get("/api/v1/namespaces/default/services", **options)["items"]
        return Seen(status, [pod["metadata"]["name"] for pod in cluster.pods("default", **options)], services)

    def begin(self, words: list[str], given: list[str], expected: list[str]) -> None:
        self.page.goto(f"http://127.0.0.1:{self.machine.port}/")
        self.hand.press(self.page.get_by_role("link", name="See all labs"))
        self.hand.press(self.page.get_by_role("button", name=f"Start lab: {self.lab.title}"))
        expect(self.article.locator("h3")).to_have_text(expected[0])
        starts_without_etcd = "etcd/" in self.lab.steps[0].expected_failures
        expect(self.page.locator("#quorum")).to_have_attribute("data-tone", "bad" if starts_without_etcd else "ok")
        if starts_without_etcd:
            return
        wanted = sum(obj.get("spec", {}).get("replicas", 0) for obj in self.lab.beginning.objects)
        cluster = self.cluster
        eventually(lambda: len(cluster.ready_pods()) >= wanted, 90, 0.5)  # a person reads the first step meanwhile

    def go_on(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """Past a step that the page calls passed. Goals that run a command need a check first."""
        if (check := self.column.locator("#lab-check")).is_visible():
            self.hand.press(check)
        expect(self.article).to_have_attribute("data-standing", "passed", timeout=60_000)
        if expected == ["the end"]:
            expect(self.column.locator("#course-continue")).to_be_visible()
            return
        self.hand.press(self.column.get_by_role("button", name="Continue"))
        expect(self.article.locator("h3")).to_have_text(expected[0])

    def answer(self, words: list[str], given: list[str], expected: list[str]) -> None:
        form = self.column.locator(".question")
        WIDGETS[self.widget(form)](self, form, words or given)
        self.hand.press(form.locator("button:not([type])"))
        expect(self.article).to_have_attribute("data-standing", expected[0])
        for finding in expected[1:]:
            standing, say = finding.strip().split(": ", 1)
            expect(self.column.locator(f".findings .{standing}", has_text=say)).to_be_visible()

    def widget(self, form: Locator) -> str:
        return next(selector for selector in WIDGETS if form.locator(selector).count())

    def place(self, form: Locator, words: list[str]) -> None:
        for key in words:
            self.hand.press(form.locator(f'[data-key="{key}"] button').first)

    def click(self, form: Locator, words: list[str]) -> None:
        self.open(panel_of(words[0]))
        self.hand.close_panel()
        self.hand.show("lesson")

    def program(self, form: Locator, lines: list[str]) -> None:
        """Over what is there. From then on Tab leaves the editor."""
        self.hand.show("editor")
        self.hand.press(self.page.locator("#program-editor .cm-content"))
        self.page.keyboard.press("Control+a")
        self.page.keyboard.insert_text("\n".join(lines))
        self.page.keyboard.press("Control+m")
        self.hand.show("lesson")

    def open(self, subject: str) -> None:
        """By the picture, or, where that is too small for it, by the panel of its node."""
        if self.page.locator("#side[data-open]").is_visible():
            self.hand.close_panel()
        self.hand.show("diagram")
        if (close := self.page.locator("#explanation-close")).is_visible():  # it can cover the subject
            self.hand.press(close)
        self.wait_if_highlighted(subject)
        card = self.page.locator(f'#application .head[data-inspect="{subject}"]:visible')
        thing = card if card.count() else self.page.locator(f'#picture .hit[data-inspect="{subject}"]')
        if not thing.count():  # the step's own drawing lacks it
            self.show_internals()
        if not thing.count():
            self.open(f"node/{subject.rpartition('/')[2]}")
            thing = self.page.locator(f'#inspector [data-inspect="{subject}"]')
        has_contents = subject in ("controllers/", "scheduler/") or "head" in (thing.first.get_attribute("class") or "")
        self.hand.press(thing.first, HEAD if has_contents else None)
        expect(self.page.locator("#inspector")).to_have_attribute("data-here", subject)

    def wait_if_highlighted(self, subject: str) -> None:
        """A pane that was hidden still has the drawing of an earlier step. A folded subject never appears."""
        patterns = (self.article.get_attribute("data-highlight") or "").split()
        if any(fnmatchcase(subject, pattern) for pattern in patterns):
            drawn = self.page.locator(f'#diagram [data-inspect="{subject}"]:visible')
            with suppress(AssertionError):
                expect(drawn.first).to_be_visible(timeout=5000)

    def show_internals(self) -> None:
        is_shown = self.page.locator("body").get_attribute("data-level") == "internals"
        if not is_shown or self.page.locator("#part").is_visible():
            choose_level(self.page, "internals", self.hand.press)
        expect(self.page.locator("#picture .lane").first).to_be_attached()

    def fault(self, verb: str, words: list[str]) -> None:
        """The button of a panel, or the form of an impairment."""
        target, *peer = words
        adding_panel = "node/worker-1" if target.startswith("node/") else "etcd/"
        self.open(adding_panel if verb == "add" else panel_of(target))
        control = f'#inspector [data-verb="{verb}"][data-target="{target}"]'
        self.page.locator("#said").evaluate("line => line.replaceChildren()")  # so that only this response counts
        if verb in BY_VERB and BY_VERB[verb].quantity:
            self.hand.press(revealed(self.page.locator("#impair"), self.hand.press))
            self.hand.write(self.page.locator(f"{control} input"), peer[-1])
            self.hand.press(self.page.locator(control).get_by_role("button", name="Inject"))
        else:
            self.hand.press(revealed(self.page.locator(f"{control}{of(peer)}").first, self.hand.press))
        expect(self.page.locator("#said")).not_to_be_empty()
        self.hand.close_panel()

    def take_over(self, target: str) -> None:
        entry = self.page.locator('#menu :is([data-inspect="by-hand/"], [href$="#by-hand/"])')
        self.hand.press(revealed(entry, self.hand.press))
        self.hand.press(self.page.locator(f'#inspector [data-verb="take-over"][data-target="{target}"]'))
        expect(self.page.locator("#by-hand-card")).to_be_visible()

    def kubectl(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """By the button beside it where the text of the step has the command, else typed; or in a shell of one's own."""
        text = "\n".join(given)
        scales_in_row = self.column.locator('article[data-layout="diagram"]:not([data-hidden-controls~="scale"])')
        if (scaling := SCALING.fullmatch(" ".join(words))) and scales_in_row.count():
            scale_in_row(self.hand, self.cluster, scaling[1], int(scaling[2]))
            return
        if self.own:
            output = self.cluster.kubectl(*shlex.split(" ".join(words)), input=text or None, check=False)
            for line in expected:  # only the built-in kubectl names the line of a manifest
                assert re.sub(r"^line \d+: ", "", line) in output, output
            return
        self.shell_line(["kubectl", *words], given, expected)

    def shell_line(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """Type the input as the rest of an incomplete command, or else as a here-document."""
        line = with_continuation(Exchange(1, " ".join(words), given, []))
        self.enter("\n".join([f"{line.command} <<'EOF'", *line.given, "EOF"]) if line.given else line.command)

    def enter(self, command: str) -> None:
        for button in self.article.locator("[data-type]").all():
            if button.get_attribute("data-type") == command:
                self.hand.press(button)
                break
        else:
            self.hand.open_terminal()
            self.prompt()
            screen = self.page.locator(SCREEN)
            before = screen.text_content() or ""
            self.page.keyboard.type(f"{command}\n")
            expect(screen).not_to_have_text(before, timeout=60_000)  # until then, the last line is the old prompt
        self.prompt()
        self.hand.leave_terminal()

    def prompt(self) -> None:
        """Wait until the terminal takes the next command."""
        screen = self.page.locator(SCREEN)
        self.page.wait_for_function(IS_PROMPT, arg=screen.element_handle(), timeout=60_000)

    def apply(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """The step's manifest, written anew in the editor."""
        link = self.column.get_by_role("link", name="Open in the editor")
        if self.column.locator("article[data-layout=editor]").count():
            self.hand.show("editor")  # a command may have put the terminal in its place
            expect(link).to_be_hidden()
        elif link.is_visible():
            self.hand.press(link)
        self.hand.press(self.page.locator("#manifest-editor .cm-content"))
        self.page.keyboard.press("Control+a")
        self.page.keyboard.insert_text("\n".join(given))
        self.save([], [], expected)

    def edit(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """By the link in the text of the step."""
        self.hand.press(self.column.locator(f'a[href="#edit/{words[0]}"]'))
        self.page.locator("#manifest-editor .cm-content").wait_for()

    def save(self, words: list[str], given: list[str], expected: list[str]) -> None:
        self.hand.show("editor")
        for line in given:
            self.page.locator("#manifest-editor .cm-line", has_text=line.partition(":")[0]).first.click()
            self.page.keyboard.press("End")
            self.page.keyboard.press("Shift+Home")
            self.page.keyboard.insert_text(line)
        self.page.keyboard.press("Control+Enter")
        expect(self.page.locator("#manifest-editor .outcome .why")).to_have_text(expected[0])

    def wait(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """Let time pass: fast, if it is much."""
        seconds = float(words[0].removesuffix("s"))
        until = self.page.evaluate(CLOCK) + seconds
        self.turn(FAST if seconds > PATIENCE else 1)
        self.page.wait_for_function(f"(until) => ({CLOCK})() >= until", arg=until, timeout=120_000)
        self.turn(1)

    def turn(self, speed: int) -> None:
        where = f"http://127.0.0.1:{self.machine.port}/api/clusters/{self.cluster.name}/clock/speed"
        requests.post(where, json={"speed": speed}, timeout=30).raise_for_status()

    def compare(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """Return to the step of each prediction, which has its verdict."""
        current = self.article.get_attribute("data-place")
        places = {step.question.name: place for place, step in enumerate(self.lab.steps) if step.kind == "predict"}
        for name, verdict, *_ in (line.split(": ") for line in expected):
            self.return_to(places[name])
            row = self.column.locator("#step-results .predictions > div")
            expect(row).to_have_class("passed" if verdict == "right" else "wrong")
        self.return_to(current)

    def return_to(self, place: object) -> None:
        self.page.locator(f'.steps > [value="{place}"]').press("Enter")
        expect(self.article).to_have_attribute("data-place", str(place))


def of(peer: list[str]) -> str:
    return f'[data-peer="{peer[0]}"]' if peer else ""


WIDGETS: dict[str, Callable[[Player, Locator, list[str]], None]] = {
    "fieldset": lambda player, form, words: player.hand.choose(form.locator(f'[value="{words[0]}"]')),
    ".pieces": Player.place,
    "[data-clicked]": Player.click,
    "[data-code]": Player.program,
    "select": lambda player, form, words: player.hand.pick(form.locator("select"), words[0]),
    ".number": lambda player, form, words: player.hand.write(form.locator(".number input"), words[0]),
}
"""Part of a question's form → how it is answered."""

Deed = Callable[[Player, list[str], list[str], list[str]], None]


def button(verb: str) -> Deed:
    return lambda player, words, given, expected: player.fault(verb, words)


DEEDS: dict[str, Deed] = {
    "begin": Player.begin,
    "next": Player.go_on,
    "answer": Player.answer,
    "facts": Player.compare,
    "kubectl": Player.kubectl,
    "$": Player.shell_line,
    "apply": Player.apply,
    "edit": Player.edit,
    "save": Player.save,
    "run": Player.wait,
    "members": lambda *_: None,  # somebody looks
    **{verb: button(verb) for verb in VERBS},
    "take-over": lambda player, words, *_: player.take_over(words[0]),
    "hand-back": lambda player, words, *_: hand_back(player.hand, words[0]),
    "by-hand": lambda player, words, *_: choose_action(player.hand, " ".join(words)),
}
