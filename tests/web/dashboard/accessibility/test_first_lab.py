"""The first lab, including its node's failure, with only the keyboard and the live regions."""

import re

from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.machine import Machine
from tests.support.teaching.labs.hands import Keys
from tests.support.web.dashboard.announcements import Announcements

PATIENCE = 120_000  # milliseconds
NODE_FAILURE = (
    "Kubernetes still reports worker-2 as Ready.",
    "Kubernetes reports worker-2 as NotReady.",
    "Kubernetes has evicted Pods from worker-2.",
    "The Pods that were evicted from worker-2 have ready replacements.",
)


class Learner:
    """Finds controls by their names, reaches them with Tab and the arrow keys, and waits for announcements."""

    def __init__(self, page: Page) -> None:
        self.page, self.keys, self.announced = page, Keys(page), Announcements(page)

    def button(self, name: str | re.Pattern[str], within: str = "body") -> Locator:
        return self.page.locator(within).get_by_role("button", name=name).first

    def press(self, name: str | re.Pattern[str], within: str = "body") -> None:
        self.keys.press(self.button(name, within))

    def send(self, name: str | re.Pattern[str]) -> None:
        """Do one item of a role's work."""
        self.keys.reach(self.button(name, "#by-hand-body"))
        with self.page.expect_response("**/do/by-hand"):
            self.page.keyboard.press("Enter")
        expect(self.page.locator('#by-hand[aria-busy="true"]')).to_have_count(0)

    def predict(self, choice: str) -> None:
        self.keys.choose(self.page.get_by_role("radio", name=choice))
        self.press("Save prediction")

    def hear(self, text: str) -> None:
        self.announced.wait_for(text, PATIENCE)
        expect(self.page.locator("body :focus")).to_have_count(1)

    def go_on(self, title: str) -> None:
        self.press("Continue", "#lab")
        expect(self.page.get_by_role("heading", name=title)).to_be_focused(timeout=PATIENCE)


def do_the_jobs_of_the_control_plane(learner: Learner) -> None:
    learner.go_on("Predict: a controller is off")
    learner.predict("Three Pods start")
    learner.go_on("Ask for three replicas")
    for _ in range(3):
        learner.press("Scale web up")
    learner.hear("Kubernetes accepted your request.")
    learner.go_on("See it stored")
    learner.go_on("Create the Pods")
    for _ in range(3):
        learner.send("Create a Pod")
    learner.hear("The Pods exist, but nothing runs.")
    learner.go_on("Place the Pods")
    for node in ("worker-1", "worker-2"):
        learner.send(node)
    learner.hear("You only wrote a node's name into the Pod.")
    learner.go_on("Watch a Pod start")
    learner.send("worker-3")
    learner.hear("The container is running.")
    learner.go_on("Send users to the Pods")
    for _ in range(3):
        learner.send(re.compile("^Add"))
    learner.hear("Your website is online.")
    learner.go_on("See the network rules")
    learner.go_on("Hand it all back")
    learner.press("Hand back all")
    learner.hear("Kubernetes has its jobs back.")


def follow_the_failure_of_a_node(learner: Learner) -> None:
    learner.go_on("Predict: a node fails")
    learner.predict("A new Pod replaces it")
    learner.go_on("Power off a node")
    earlier = len(learner.announced.all())
    learner.press("Kill node/worker-2")
    for stage in NODE_FAILURE:
        learner.hear(stage)
    learner.hear("This is a new Pod.")
    messages = learner.announced.all()[earlier:]
    assert [text for text in messages if text in NODE_FAILURE] == list(NODE_FAILURE)
    assert messages.count("Requests to default/web fail.") == 1


def kill_the_leader(learner: Learner) -> None:
    learner.go_on("Challenge: kill the etcd leader")
    learner.keys.reach(learner.button(re.compile(r"^etcd-\d.* leader")))
    learner.page.keyboard.press("x")
    learner.hear("was killed: 2 of 3 members")
    learner.press("Scale web up")
    learner.hear("The cluster still works.")


def test_the_first_lab_needs_only_keys_and_announcements(empty_machine: Machine, browser: Browser):
    with browser.new_page(**Keys.context) as page:
        learner = Learner(page)
        page.goto(f"http://127.0.0.1:{empty_machine.port}/labs/")
        learner.press("Start lab: How Kubernetes works")
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        do_the_jobs_of_the_control_plane(learner)
        follow_the_failure_of_a_node(learner)
        kill_the_leader(learner)
        learner.go_on("Who does what")
        learner.go_on("Summary")
