"""The two servers of a comparison: a real one from a kubeconfig, and this project's in the same process."""

import base64
import sys
import time
import warnings
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple, Protocol

import orjson
import requests
import yaml

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.server import ApiServer
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.world import World


class Call(NamedTuple):
    """One HTTP request. `label` says what it tries, and a `body` that is not bytes is sent as JSON."""

    label: str
    method: str
    path: str
    body: Any = None
    content_type: str = "application/json"
    accept: str = "application/json"

    @property
    def data(self) -> bytes:
        return self.body if isinstance(self.body, bytes) else b"" if self.body is None else orjson.dumps(self.body)

    @property
    def headers(self) -> Mapping[str, str]:
        return {"accept": self.accept, "content-type": self.content_type, "user-agent": "compare"}


class Response(NamedTuple):
    code: int
    body: Any
    warnings: str = ""


class Server(Protocol):
    def send(self, call: Call) -> Response: ...


@contextmanager
def stored(server: Server, collection: str, obj: Any) -> Iterator[None]:
    """Create an object, and delete it at the end. An object that already exists is an error, and is not deleted."""
    response = server.send(Call("set up", "POST", collection, obj))
    assert response.code == 201, response.body
    try:
        yield
    finally:
        server.send(Call("clean up", "DELETE", f"{collection}/{obj['metadata']['name']}?propagationPolicy=Background"))


def parse(content_type: str, body: bytes) -> Any:
    """Return the value of a body. Of a watch, that is its list of events."""
    if "yaml" in content_type:
        return orjson.loads(orjson.dumps(yaml.safe_load(body)))
    if "json" not in content_type:
        return body.decode(errors="replace")
    try:
        return orjson.loads(body)
    except orjson.JSONDecodeError:
        return [orjson.loads(line) for line in body.splitlines()]


class Peer:
    """The server of a kubeconfig's current context, with a token or a client certificate. `folder` receives key files."""

    def __init__(self, kubeconfig: Path, folder: Path) -> None:
        config = yaml.safe_load(kubeconfig.read_text())

        def entry(section: str, name: str) -> Any:
            return next(item[section] for item in config[f"{section}s"] if item["name"] == name)

        def file(settings: Mapping[str, str], key: str) -> str:
            if data := settings.get(f"{key}-data"):
                (folder / key).write_bytes(base64.b64decode(data))
                return str(folder / key)
            return str(kubeconfig.parent / settings[key]) if key in settings else ""

        context = entry("context", config["current-context"])
        cluster, user = entry("cluster", context["cluster"]), entry("user", context["user"])
        self.url, self.session = cluster["server"], requests.Session()
        self.session.trust_env = False
        if cluster.get("insecure-skip-tls-verify"):
            self.session.verify = False
            warnings.filterwarnings("ignore", "Unverified HTTPS request")
        else:
            self.session.verify = file(cluster, "certificate-authority") or True
        if "token" in user:
            self.session.headers["Authorization"] = f"Bearer {user['token']}"
        else:
            self.session.cert = (file(user, "client-certificate"), file(user, "client-key"))

    def send(self, call: Call) -> Response:
        reply = self.session.request(
            call.method, self.url + call.path, data=call.data, headers=call.headers, timeout=60
        )
        body = parse(reply.headers.get("content-type", ""), reply.content)
        return Response(reply.status_code, body, reply.headers.get("warning", ""))


def load_peer(kubeconfig: Path, folder: Path) -> Peer:
    """Return the server of a kubeconfig, or exit with a message if the file is invalid."""
    try:
        return Peer(kubeconfig, folder)
    except OSError, yaml.YAMLError, AttributeError, KeyError, TypeError, ValueError, StopIteration:
        sys.exit(f"{kubeconfig} is not a readable kubeconfig whose current context has a cluster and a user.")


class Simulator:
    """The API server of a world, or of a new cluster in which no controller runs."""

    def __init__(self, world: World | None = None) -> None:
        world = world or World("compare", members=1, workers=0, without=("cloud", "ingress"), newborn=True)
        cluster = world.cluster
        server, threads = ApiServer(cluster.pk, world.clock.now), ThreadPoolExecutor(1)
        application = KubernetesApplication(lambda name: server, time.time, readers=threads, writers=threads)
        token = issue_token(cluster, "admin", ["system:masters"], time.time())
        self.client = Client(application, f"/clusters/{cluster.name}", token)

    def send(self, call: Call) -> Response:
        reply = self.client.request(call.method, call.path, call.data, call.headers)
        body = parse(reply.header("content-type"), reply.body)
        return Response(reply.code, body, ", ".join(reply.all_headers("warning")))
