"""Counts the requests of a lab page on a controlled clock."""

from collections import Counter

from tests.support.machine import eventually

TICK = {"t": "tick"}
OBSERVE = """
window.sent = [];
window.pending = 0;
const realFetch = fetch;
window.fetch = async (url, options) => {
  sent.push(new URL(url, location).pathname);
  pending += 1;
  try {
    const response = await realFetch(url, options);
    const text = await response.clone().text();
    return Object.assign(response, { text: async () => text });
  } finally {
    pending -= 1;
  }
};
window.WebSocket = class extends WebSocket {
  constructor(url) {
    super(url);
    if (!String(url).includes('since=')) return;
    window.feedSocket = this;
    this.addEventListener('message', (event) => window.isDetached && event.stopImmediatePropagation());
  }
  send(text) {
    this.lastSent = text;
    super.send(text);
  }
};
"""


class IdlePage:
    """After its first notice, the page gets its feed's messages from the test, because the server's clock is real."""

    def __init__(self, page, url):
        self.page = page
        page.clock.install(time=0)
        page.clock.pause_at(3600)
        page.add_init_script(OBSERVE)
        page.goto(url)
        eventually(lambda: page.evaluate("'notices' in document.body.dataset"), 60)
        page.evaluate("window.isDetached = true")

    def requests_during(self, seconds, message=TICK):
        """Deliver `message` once a second, and return the number of requests for each path."""
        for _ in range(seconds):
            if message:
                self.page.evaluate("(message) => feedSocket.onmessage({ data: JSON.stringify(message) })", message)
            self.page.clock.run_for(1000)
            eventually(lambda: self.page.evaluate("pending === 0"), 60)
        return Counter(self.page.evaluate("sent.splice(0)"))
