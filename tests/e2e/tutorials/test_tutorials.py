"""Exercises in the style of a tutorial, through a real kubectl against a running instance.

Each `*.txt` file holds scenarios that start with `=== title`, and each scenario has a namespace of its own.

    $ COMMAND    runs once in bash; indented lines below it are its standard input
    ? COMMAND    runs until the lines below it hold, as a learner repeats a command
    TEXT         is in the output, `! TEXT` is not, and `[N]` is the exit code (0 by default)
"""

import os
import re
import subprocess
import textwrap
import time
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import yaml

from tests.support.machine import eventually
from tests.support.soak import sweep

pytestmark = pytest.mark.system

SPEED = 5  # of the cluster's clock
PATIENCE = 90  # wall seconds for one step


@dataclass
class Step:
    command: str
    repeats: bool
    stdin: str = ""
    expected: list[str] = field(default_factory=list)
    status: int = 0

    def problem(self, environment, folder) -> str:
        done = subprocess.run(
            ["bash", "-c", self.command],
            input=textwrap.dedent(self.stdin),
            env=environment,
            cwd=folder,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=PATIENCE,
        )
        unmet = [each for each in self.expected if (each.removeprefix("! ") in done.stdout) == each.startswith("! ")]
        unmet += [f"[{self.status}]"] * (done.returncode != self.status)
        return f"{self.command}\nexpected {unmet}, got [{done.returncode}]:\n{done.stdout}" if unmet else ""


def read_scenarios() -> dict[str, list[Step]]:
    scenarios: dict[str, list[Step]] = {}
    for path in sorted(Path(__file__).parent.glob("*.txt")):
        for line in filter(None, path.read_text().splitlines()):
            if line.startswith("=== "):
                steps = scenarios[f"{path.stem}: {line[4:]}"] = []
            elif line[:2] in ("$ ", "? "):
                steps.append(Step(line[2:], repeats=line[0] == "?"))
            elif line.startswith("  "):
                steps[-1].stdin += f"{line}\n"
            elif re.fullmatch(r"\[\d+\]", line):
                steps[-1].status = int(line[1:-1])
            else:
                steps[-1].expected.append(line)
    return scenarios


SCENARIOS = read_scenarios()
CHECKED = (
    "commands: the previous log explains a crash",
    "configuration: a variable from a ConfigMap and from a Secret",
    "services: a wrong targetPort is repaired",
)


def play(cluster, namespace, folder, steps) -> str:
    """Return the first step that went wrong."""
    config = yaml.safe_load(cluster.kubeconfig.read_text())
    config["contexts"][0]["context"]["namespace"] = namespace
    (folder / "config").write_text(yaml.safe_dump(config))
    cluster.post("/api/v1/namespaces", {"metadata": {"name": namespace}}).raise_for_status()
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(folder),
        "KUBECONFIG": str(folder / "config"),
        "NS": namespace,
    }
    environment["KUBECACHEDIR"] = str(cluster.folder / "cache")
    try:
        account = f"/api/v1/namespaces/{namespace}/serviceaccounts/default"
        eventually(lambda: cluster.get(account)["kind"] == "ServiceAccount", PATIENCE)
        for step in steps:
            deadline, pause = time.monotonic() + PATIENCE * step.repeats, 0.2
            while (problem := step.problem(environment, folder)) and time.monotonic() < deadline:
                time.sleep(pause := min(pause * 1.5, 2))
            if problem:
                return problem
        return ""
    finally:
        cluster.session.delete(f"{cluster.url}/api/v1/namespaces/{namespace}", timeout=30)


@pytest.fixture(scope="module")
def cluster(empty_machine):
    created = empty_machine.create_cluster("tutorials", workers=3, profile="instant")
    empty_machine.control("POST", "/tutorials/clock/speed", speed=SPEED)
    return created


@pytest.mark.parametrize("title", sweep(SCENARIOS, CHECKED))
def test_scenario(cluster, tmp_path, title):
    namespace = f"n{list(SCENARIOS).index(title)}"
    if problem := play(cluster, namespace, tmp_path, SCENARIOS[title]):
        pytest.fail(problem, pytrace=False)
