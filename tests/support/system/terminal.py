"""The terminal of a running server, without a browser."""

import json
from contextlib import contextmanager

from websockets.sync.client import connect

from core.terminal.workstation.shell_result import ShellResult


@contextmanager
def open_terminal(browser, page):
    """Connect to the terminal of the cluster that a page shows."""
    address = f"{browser.url.replace('http', 'ws')}/ws/clusters/{page.split('/')[2]}/terminal/"
    with connect(address, origin=browser.url, proxy=None, open_timeout=60) as socket:
        socket.recv(60)
        try:
            yield socket
        finally:
            run(socket, "rm -rf ~/*")  # later tests share this home directory


def run(socket, line, given=()):
    stdin = "".join(f"{each}\n" for each in given)
    socket.send(json.dumps({"t": "run", "line": f"{line}; echo status=$?", "draft": stdin}))
    messages = iter(lambda: json.loads(socket.recv(120)), {"t": "done"})
    output, _, status = "".join(message["text"] for message in messages).rpartition("status=")
    return ShellResult(output, int(status))
