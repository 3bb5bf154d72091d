"""A real control plane on loopback. It has no kubelet, so a process that exits stays down."""

import os
import signal
import socket
import statistics
import subprocess
import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import orjson

from tests.support.compare.faults.configuration import LEASE_HOLDERS, MEMBERS, Configuration
from tests.support.compare.faults.outcomes import (
    FSYNC_SECONDS,
    OBSERVE_AFTER,
    READ,
    WRITE,
    Observation,
    Result,
    hanging_webhook,
)
from tests.support.machine import eventually

PROGRAMS = ("etcd", "etcdctl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl")
LIFETIME = 120  # seconds for which a certificate is valid: enough to start every process with it
START_SECONDS = 180


class RealControlPlane:
    """`programs` has the paths of PROGRAMS. Closing `stack` ends every process."""

    def __init__(self, programs: Mapping[str, str], folder: Path, stack: ExitStack, expires: str = "") -> None:
        self.programs, self.folder, self.stack = programs, folder, stack
        self.config = Configuration(folder)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        expiry = time.monotonic() + LIFETIME
        if expires:
            self.config.issue(expires, LIFETIME)
        self._start(*MEMBERS)
        _check(self._kubectl("create configmap marker"))
        status = orjson.loads(_check(self._etcdctl("endpoint status -w json", "etcd-1")))
        leader = status[0]["Status"]["header"]["member_id"]
        _check(self._etcdctl(f"move-leader {leader:x}", *MEMBERS))
        if expires:
            assert time.monotonic() < expiry, "the machine is too busy to start within the certificate's lifetime"
            time.sleep(expiry - time.monotonic())

    def kill(self, name: str) -> None:
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def freeze(self, name: str) -> None:
        self.processes[name].send_signal(signal.SIGSTOP)

    def slow_disk(self, name: str) -> None:
        delay = f"inject=fdatasync:delay_exit={FSYNC_SECONDS * 1e6:.0f}"
        command = ["strace", "-f", "-e", "trace=fdatasync", "-e", delay, "-p", str(self.processes[name].pid)]
        self._spawn("strace", command)

    def fill(self) -> None:
        eventually(lambda: "space exceeded" in self._etcdctl("put filler", stdin="x" * 1_000_000).output, 60, 0)

    def hang_webhook(self, policy: str) -> None:
        listener = self.stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        webhook = hanging_webhook(policy, {"url": f"https://127.0.0.1:{listener.getsockname()[1]}"})
        _check(self._kubectl("create --validate=false -f -", orjson.dumps(webhook).decode()))

    def save_snapshot(self) -> None:
        _check(self._etcdctl("snapshot save backup.db"))

    def delete_marker(self) -> None:
        _check(self._kubectl("delete configmap marker"))

    def stop_all(self) -> None:
        time.sleep(1)  # etcd writes its database file in batches
        for name in reversed(list(self.processes)):
            self.kill(name)

    def restore(self, source: str) -> None:
        file = {"snapshot": "backup.db", "database": "etcd-0/member/snap/db --skip-hash-check"}[source]
        url = self.config.peer_urls["etcd-0"]
        member = f"--name etcd-0 --initial-cluster etcd-0={url} --initial-advertise-peer-urls {url}"
        _check(self._etcdctl(f"snapshot restore {file} --data-dir restored {member}"))
        self.config.flags["etcd-0"]["data-dir"] = "restored"

    def force_new_cluster(self) -> None:
        self.config.flags["etcd-0"]["force-new-cluster"] = True

    def start_first_node(self) -> None:
        self._start("etcd-0")

    def observe(self) -> Observation:
        began = time.monotonic()
        exits: dict[str, float] = {}
        while (elapsed := time.monotonic() - began) < OBSERVE_AFTER:
            exits = {name: elapsed for name, each in self.processes.items() if each.poll() is not None} | exits
            time.sleep(0.2)
        with ThreadPoolExecutor(2) as pool:
            write, read = (pool.submit(self._kubectl, line) for line in (WRITE, READ))
            livez, readyz = map(self._curl, ("livez", "readyz"))  # a concurrent check would get the last result
            return Observation(
                self._timed(write.result()), read.result(), livez, readyz, self._etcdctl("endpoint health"), exits
            )

    def _timed(self, write: Result) -> Result:
        """Give a successful write the median latency of three more, without the time in which a client starts."""
        if write.status:
            return write
        url = f"{self.config.urls['apiserver']}/api/v1/namespaces/default/configmaps"
        flags = "-sfk -o /dev/null --cert admin.crt --key admin.key -H Content-Type:application/json"
        body, times = '{"metadata": {"generateName": "probe-"}}', "%{time_appconnect} %{time_total}"
        spans = (_check(self._run(["curl", *flags.split(), "-d", body, "-w", times, url])).split() for _ in range(3))
        return write._replace(seconds=statistics.median(float(end) - float(start) for start, end in spans))

    def _start(self, *members: str) -> None:
        for name in (*members, "apiserver"):
            self._launch(name)
        eventually(lambda: self._curl("readyz").output == "ok", START_SECONDS, 1)
        for name in LEASE_HOLDERS:
            self._launch(name)
        logs = [self.folder / f"{name}.log" for name in LEASE_HOLDERS]
        eventually(lambda: all("acquired lease" in log.read_text() for log in logs), START_SECONDS, 1)

    def _launch(self, name: str) -> None:
        program = self.programs["etcd" if name in MEMBERS else f"kube-{name}"]
        self._spawn(name, [program, *(f"--{flag}={value}" for flag, value in self.config.flags[name].items())])

    def _spawn(self, name: str, command: list[str]) -> None:
        with (self.folder / f"{name}.log").open("wb") as log:
            process = subprocess.Popen(command, cwd=self.folder, env=self._environment, stdout=log, stderr=log)
        self.processes[name] = self.stack.enter_context(process)
        self.stack.callback(process.kill)

    @property
    def _environment(self) -> dict[str, str]:
        """Without the user's kubeconfig, etcd endpoints and proxies. Fewer garbage collections shorten the start."""
        return {"PATH": os.environ["PATH"], "HOME": str(self.folder), "GOGC": "800"}

    def _kubectl(self, line: str, stdin: str = "") -> Result:
        return self._run([self.programs["kubectl"], "--kubeconfig=admin", *line.split()], stdin)

    def _etcdctl(self, line: str, *members: str, stdin: str = "") -> Result:
        endpoints = ",".join(self.config.urls[name] for name in members or MEMBERS[:1])
        flags = f"--endpoints={endpoints} --cacert=ca.crt --cert=etcd.crt --key=etcd.key"
        return self._run([self.programs["etcdctl"], *flags.split(), *line.split()], stdin)

    def _curl(self, path: str) -> Result:
        return self._run(["curl", "-sk", "-m", "5", f"{self.config.urls['apiserver']}/{path}"])

    def _run(self, command: list[str], stdin: str = "") -> Result:
        began = time.monotonic()
        done = subprocess.run(
            command, cwd=self.folder, env=self._environment, input=stdin, text=True, capture_output=True, timeout=300
        )
        return Result(done.stdout + done.stderr, done.returncode, time.monotonic() - began)


def _check(result: Result) -> str:
    assert result.status == 0, result.output
    return result.output
