"""A learner builds an image of ten steps in the terminal, without the build cache."""

import time
from collections.abc import Iterator

import orjson
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from tests.support.machine import Machine

ROUNDS = 3
DOCKERFILE = """FROM nginx:1.27
RUN apt-get update && apt-get install -y jq procps && rm -rf /var/lib/apt/lists/*
RUN useradd -m -u 1001 app
WORKDIR /srv/site
COPY pages/ pages/
RUN for page in pages/*; do echo "<a href=$page>$page</a>"; done > index.html
RUN sed -i 's,/usr/share/nginx/html,/srv/site,' /etc/nginx/conf.d/default.conf
COPY settings.json .
RUN jq -r .title settings.json > title.txt
RUN chown -R app:app /srv/site
RUN nginx -t
"""
CONTEXT = (
    """mkdir pages; for n in $(seq 20); do seq 500 > pages/$n.html; done; echo '{"title": "Shop"}' > settings.json"""
)


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The figure is the slowest of several builds, including the instance's first."""
    machine.create_cluster("builds")
    address = f"127.0.0.1:{machine.port}"
    with connect(
        f"ws://{address}/ws/clusters/builds/terminal/", origin=Origin(f"http://{address}"), proxy=None, open_timeout=60
    ) as socket:
        socket.recv(60)
        seconds_of(socket, f"cat > Dockerfile && {CONTEXT}", DOCKERFILE)
        yield "build_ten_steps_s", max(seconds_of(socket, "docker build --no-cache -t site .") for _ in range(ROUNDS))


def seconds_of(socket: ClientConnection, line: str, stdin: str = "") -> float:
    """Return the time from Enter to the next prompt. The command must succeed."""
    began, output = time.monotonic(), ""
    socket.send(orjson.dumps({"t": "run", "line": f"{line}; echo status=$?", "draft": stdin}).decode())
    while (message := orjson.loads(socket.recv(60)))["t"] != "done":
        output += message["text"]
    assert output.endswith("status=0\n"), output
    return time.monotonic() - began
