"""Unmodified kopf and Helm against a running cluster. The operator is the one in docs/reference/operators.md."""

import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.machine import ROOT, ClusterClient, Machine, eventually

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]

WEBSITE = "/apis/example.com/v1/namespaces/default/websites/blog"
DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/blog"
CHART = Path(__file__).with_name("chart")


@pytest.fixture
def cluster(empty_machine: Machine) -> Iterator[ClusterClient]:
    cluster = empty_machine.create_cluster("operators", members=1, workers=1)
    yield cluster
    cluster.delete()


def environment(cluster: ClusterClient, home: Path) -> dict[str, str]:
    return {"KUBECONFIG": str(cluster.kubeconfig), "HOME": str(home)}


@contextmanager
def kopf(cluster: ClusterClient, script: Path) -> Iterator[None]:
    """Run the operator. Its log goes to the test's captured output."""
    command = [sys.executable, "-m", "kopf", "run", "--standalone", "--namespace", "default", str(script)]
    with subprocess.Popen(command, env=environment(cluster, script.parent), stdin=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


def test_a_kopf_operator_creates_scales_and_finalizes(cluster: ClusterClient, tmp_path: Path, capfd) -> None:
    definition, code, website = re.findall(
        r"```(?:yaml|python)\n(.*?)```", (ROOT / "docs/reference/operators.md").read_text(), re.S
    )
    (script := tmp_path / "websites.py").write_text(code)
    cluster.kubectl("apply", "-f", "-", input=definition)
    cluster.kubectl("apply", "-f", "-", input=website)
    with kopf(cluster, script):
        eventually(lambda: cluster.get(WEBSITE).get("status", {}).get("phase") == "Deployed")
        assert cluster.get(WEBSITE)["metadata"]["finalizers"] == ["kopf.zalando.org/KopfFinalizerMarker"]
        assert cluster.get(DEPLOYMENT)["spec"]["replicas"] == 2

        cluster.kubectl("patch", "website", "blog", "--type=merge", "-p", '{"spec":{"replicas":1}}')
        eventually(lambda: cluster.get(DEPLOYMENT)["spec"]["replicas"] == 1)

        cluster.kubectl("delete", "website", "blog")
        assert "Cleaning up outside the cluster" in capfd.readouterr().err
    eventually(lambda: cluster.get(DEPLOYMENT).get("reason") == "NotFound")


def test_helm_installs_a_chart_with_definitions_and_hooks(cluster: ClusterClient, tmp_path: Path) -> None:
    program = shutil.which("helm")
    assert program, "this test needs Helm: run `make test-tools`"

    def helm(*arguments: str) -> None:
        subprocess.run([program, *arguments], env=environment(cluster, tmp_path), check=True, timeout=120)

    def gadgets() -> dict[str, int | None]:
        items = cluster.get("/apis/example.com/v1/gadgets")["items"]
        return {item["metadata"]["name"]: item.get("spec", {}).get("size") for item in items}

    helm("install", "shop", str(CHART))
    assert cluster.kubectl("logs", "job/migrate") == "migrated\n"
    assert gadgets() == {"shop": 1}
    helm("upgrade", "shop", str(CHART), "--set", "size=2")
    assert gadgets() == {"shop": 2}
    helm("uninstall", "shop")
    assert gadgets() == {"farewell": None}
