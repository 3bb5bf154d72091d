"""A class loses one of its two hosts. test_several_hosts.py runs this in new namespaces.

PostgreSQL, Redis, nginx and the students are on the bridge. nginx alternates between the hosts with every connection.
"""

import asyncio
import json
import shutil
import subprocess
import tempfile
import threading
import time
from contextlib import ExitStack, suppress
from itertools import count
from pathlib import Path

import django
import psycopg
import redis
import requests
import yaml

django.setup()

# ruff: noqa: E402
from core.kubernetes.apiserver.http.certificates import authority_pem
from core.lib.kube.objects import is_true
from tests.support.hosting.clients import Browser, Kubectl
from tests.support.hosting.nginx import run_nginx
from tests.support.machine import eventually
from tests.support.scaleout import migrate, postgres, redis_server
from tests.support.system.hosts import BRIDGE, Host, create_bridge

URL = f"https://{BRIDGE}"
STUDENTS = ("Ada", "Ben", "Cem")
SPEED = 20  # a node's grace period then lasts 2.5 s, which is less than the failover takes
WAIT = 120  # seconds for each step, on a busy machine
CONFIG_MAPS, DEPLOYMENTS = "/api/v1/namespaces/default/configmaps", "/apis/apps/v1/namespaces/default/deployments"
HOLD_LOCK = """
import os, signal, psycopg
connection = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
from core.db.postgresql.base import CONFIGURE
connection.execute(CONFIGURE)
connection.execute("SET idle_in_transaction_session_timeout = 0")  # only the network may end this session
input()
connection.execute("BEGIN; SELECT 1 FROM core_cluster ORDER BY id LIMIT 1 FOR UPDATE")
print(flush=True)
signal.pause()
"""
STARTED = time.monotonic()


class Student:
    def __init__(self, name: str, code: str, folder: Path, authority: Path, cluster_authority: Path) -> None:
        self.browser, self.authority = Browser(URL, authority), str(cluster_authority)
        self.cluster = self.browser.submit(f"/join/{code}", code=code, name=name).split("/")[2]
        text = self.browser.get(f"/clusters/{self.cluster}/kubeconfig").text
        self.kubectl, config = Kubectl(folder, text), yaml.safe_load(text)
        self.server = config["clusters"][0]["cluster"]["server"]
        self.headers = {"Authorization": f"Bearer {config['users'][0]['user']['token']}"}
        self.acknowledged: list[str] = []

    def request(self, method: str, path: str, body: dict | None = None, timeout: float = WAIT) -> requests.Response:
        return requests.request(
            method, self.server + path, json=body, headers=self.headers, verify=self.authority, timeout=timeout
        )

    def get(self, path: str) -> dict:
        response = self.request("GET", path)
        assert response.ok, response.text
        return response.json()

    def keep_writing(self, stop: threading.Event) -> None:
        for number in count():
            with suppress(requests.RequestException):
                if self.request("POST", CONFIG_MAPS, {"metadata": {"name": f"c{number}"}}, 5).status_code == 201:
                    self.acknowledged.append(f"c{number}")
            if stop.wait(0.2):
                return

    def deploy(self, method: str, image: str) -> None:
        labels = {"app": "shop"}
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "web", "image": image}]}}
        spec = {"replicas": 2, "minReadySeconds": 20, "selector": {"matchLabels": labels}, "template": pod}
        path = DEPLOYMENTS if method == "POST" else f"{DEPLOYMENTS}/shop"
        response = self.request(method, path, {"metadata": {"name": "shop"}, "spec": spec})
        assert response.ok, response.text

    def is_rolled_out(self) -> bool:
        deployment = self.get(f"{DEPLOYMENTS}/shop")
        counts = [deployment["status"].get(name) for name in ("replicas", "updatedReplicas", "availableReplicas")]
        return (
            deployment["status"].get("observedGeneration") == deployment["metadata"]["generation"] and counts == [2] * 3
        )

    def type(self, line: str) -> str:
        """Open a terminal, run one line, and return its output."""

        async def run() -> str:
            async with self.browser.socket(f"/ws/clusters/{self.cluster}/terminal/") as socket:
                await socket.recv()
                await socket.send(json.dumps({"t": "run", "line": line, "draft": ""}))
                output = ""
                while (message := json.loads(await socket.recv()))["t"] != "done":
                    output += message.get("text", "")
                return output

        return asyncio.run(asyncio.wait_for(run(), WAIT))

    def check_consistency(self, name: str) -> None:
        """Send consecutive requests, which reach different hosts."""
        before = self.get(CONFIG_MAPS)["metadata"]["resourceVersion"]
        created = self.request("POST", CONFIG_MAPS, {"metadata": {"name": name}}).json()["metadata"]
        assert self.get(f"{CONFIG_MAPS}/{name}")["metadata"]["uid"] == created["uid"]
        url = f"{self.server}{CONFIG_MAPS}?watch=1&resourceVersion={before}&fieldSelector=metadata.name={name}"
        with requests.get(url, headers=self.headers, verify=self.authority, timeout=WAIT, stream=True) as watch:
            event = json.loads(next(watch.iter_lines()))
        # A process that has loaded the cluster only now has no earlier changes.
        assert event["object"].get("code") == 410 or event["object"]["metadata"]["uid"] == created["uid"], event

    def check_exec(self) -> None:
        assert (
            self.kubectl("exec", "-i", "deployment/shop", "--", "cat", input="through the proxy") == "through the proxy"
        )


def step(text: str) -> None:
    print(f"{time.monotonic() - STARTED:5.1f} s  {text}", flush=True)


def is_serving(host: Host) -> bool:
    assert host.processes[-1].poll() is None
    with suppress(requests.RequestException):
        return requests.get(f"http://{host.address}:8000/login/", timeout=5).ok
    return False


def owners(database: psycopg.Connection) -> set[str]:
    """The hosts that drive a cluster."""
    return {host for (host,) in database.execute("SELECT split_part(owner, ':', 1) FROM core_rolestate")}


def start(stack: ExitStack, folder: Path, east: Host, west: Host) -> tuple[Browser, Path]:
    """Start both hosts and the proxy. Return the instructor's browser, and the authority of the proxy's certificate."""
    east.manage("migrate", "--verbosity", "0")
    password = east.manage("instructor", "grace").split()[-1]
    authority_pem(east.data)
    shutil.copytree(east.data / "pki", west.data / "pki")
    shutil.copy(east.data / "secret-key", west.data)
    step("the database is ready")
    east.up()
    west.up("--web-processes", "2", "--worker-processes", "2")
    changes = {
        **{
            f"server 127.0.0.1:{port};": f"server {east.address}:{port}; server {west.address}:{port};"
            for port in (8000, 6443)
        },
        **{line: f"{line} proxy_connect_timeout 2s;" for line in ("proxy_pass http://dashboard;", "proxy_pass api;")},
    }
    authority = stack.enter_context(run_nginx(folder, BRIDGE, 443, changes))
    broker = redis.Redis.from_url(east.environment["REDIS_URL"])
    eventually(lambda: is_serving(east) and is_serving(west) and len(broker.keys("alive:*")) == 3, WAIT)
    teacher = Browser(URL, authority)
    teacher.submit("/login/", username="grace", password=password)
    return teacher, authority


def run_class(stack: ExitStack, folder: Path, east: Host, west: Host) -> None:
    teacher, authority = start(stack, folder, east, west)
    database = stack.enter_context(psycopg.connect(east.environment["DATABASE_URL"], autocommit=True))
    locker = east.python("-c", HOLD_LOCK, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    step("both hosts are serving")

    code = teacher.submit("/class/", lab="why-three").split("/")[2]
    students = [Student(name, code, folder, authority, east.data / "pki" / "ca.crt") for name in STUDENTS]
    step("the students have joined")
    for student in students:
        assert teacher.post(f"/api/clusters/{student.cluster}/clock/speed", json={"speed": SPEED}).ok
        student.deploy("POST", "nginx:1.27")
    eventually(lambda: all(student.is_rolled_out() for student in students), WAIT, 0.3)
    eventually(lambda: len(owners(database)) == 2, WAIT)
    for number in range(2):  # once through each host
        students[0].check_exec()
        students[0].check_consistency(f"fresh-{number}")
        students[0].type(f"echo line {number} >> notes")
    step("the class is working")

    stop = threading.Event()
    writers = [threading.Thread(target=student.keep_writing, args=(stop,), daemon=True) for student in students]
    for writer in writers:
        writer.start()
    eventually(lambda: all(len(student.acknowledged) >= 4 for student in students), WAIT)
    for student in students:
        student.deploy("PUT", "nginx:1.28")
    print(file=locker.stdin, flush=True)
    assert locker.stdout.readline()
    east.fail()
    written = [len(student.acknowledged) for student in students]
    step("east has failed while it held the lock of a cluster")

    eventually(lambda: owners(database) == {"west"}, WAIT)
    step("its clusters have moved")
    eventually(lambda: all(len(one.acknowledged) > had + 2 for one, had in zip(students, written, strict=True)), WAIT)
    stop.set()
    for writer in writers:
        writer.join()
    eventually(lambda: all(student.is_rolled_out() for student in students), WAIT, 0.3)
    for student in students:
        assert set(student.acknowledged) <= {item["metadata"]["name"] for item in student.get(CONFIG_MAPS)["items"]}
        assert {is_true(node, "Ready") for node in student.get("/api/v1/nodes")["items"]} == {True}
        assert "NodeNotReady" not in {event["reason"] for event in student.get("/api/v1/events")["items"]}
    students[0].check_exec()
    assert students[0].type("cat notes").split() == ["line", "0", "line", "1"]
    assert "Traceback" not in west.log.read_text()
    step("nothing is lost")


def main() -> None:
    create_bridge()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp", ignore_cleanup_errors=True)))
        environment = {
            "DATABASE_URL": stack.enter_context(
                postgres(Path(stack.enter_context(tempfile.TemporaryDirectory())), BRIDGE)
            ),
            "REDIS_URL": stack.enter_context(redis_server(BRIDGE)),
            "CLUSTER_VIZ_PUBLIC_URL": URL,
            "CLUSTER_VIZ_PROXIES": BRIDGE,
            "CLUSTER_VIZ_DATABASE_POOL": "3",
        }
        migrate(environment["DATABASE_URL"])
        hosts = Host("east", "192.0.2.11", folder, environment), Host("west", "192.0.2.12", folder, environment)
        try:
            run_class(stack, folder, *hosts)
        finally:
            for host in hosts:
                host.fail()
                print(host.log.read_text() if host.log.exists() else "", flush=True)


if __name__ == "__main__":
    main()
