"""A response that arrives during a tap does not move the control from under the finger."""

from playwright.sync_api import Browser, expect

from tests.support.machine import Machine
from tests.support.teaching.labs.hands import Finger

DELIVER_DURING_THE_NEXT_PRESS = """(removedId) => {
  const read = Response.prototype.text;
  const press = new Promise((resolve) => document.addEventListener('pointerdown', resolve));
  Response.prototype.text = async function () {
    const text = await read.call(this);
    if (this.url.includes('/inspect/member/') && !text.includes(removedId)) {
      document.body.dataset.hasResponse = 'true';
      await press;
    }
    return text;
  };
}"""


def test_a_tap_reaches_a_button_that_a_response_moves(empty_machine: Machine, browser: Browser) -> None:
    def send_fault(verb: str, peer: str) -> None:
        empty_machine.control("POST", "/taps/faults", verb=verb, target="etcd-1", peer=peer)

    empty_machine.create_cluster("taps", members=3, workers=1)
    send_fault("partition", "etcd-0")
    send_fault("partition", "etcd-2")
    with browser.new_page(**Finger.context) as page:
        first = page.get_by_role("button", name="Reconnect to etcd-0")
        second = page.get_by_role("button", name="Reconnect to etcd-2")
        page.goto(f"http://127.0.0.1:{empty_machine.port}/clusters/taps/#member/etcd-1")
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        page.evaluate(DELIVER_DURING_THE_NEXT_PRESS, first.get_attribute("id"))
        send_fault("heal", "etcd-0")
        expect(page.locator("body")).to_have_attribute("data-has-response", "true")

        second.tap()

        expect(page.locator("#said")).to_contain_text("etcd-1 was reconnected to etcd-2")
        expect(first).to_have_count(0)
        expect(second).to_have_count(0)
