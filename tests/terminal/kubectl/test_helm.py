"""Helm gets copies of charts and values, and its results are copied back. A stand-in takes Helm's place."""

from pathlib import Path
from typing import Any

import pytest

from core.models import Cluster
from tests.support.terminal.kubectl.process import HOME
from tests.support.terminal.kubectl.programs import CHART, Recorder, archive, run

pytestmark = pytest.mark.quick


async def test_a_chart_is_copied_with_its_subcharts_unpacked(cluster: Cluster, recorder: Recorder) -> None:
    files = {
        f"{HOME}/demo/Chart.yaml": CHART,
        f"{HOME}/demo/templates/pod.yaml": b"kind: Pod\n",
        f"{HOME}/demo/charts/db-1.0.0.tgz": archive({"db/Chart.yaml": CHART}),
        f"{HOME}/prod.yaml": "replicas: 3\r\n".encode("utf-16"),
        f"{HOME}/motd": b"hello",
    }
    line = "helm upgrade -i web ./demo -f prod.yaml --set-file config.motd=motd --wait --dry-run=server"
    process, status = await run(cluster, line, files)
    (call,) = recorder.calls()
    assert status == 0
    assert call.read(f"{call.args[2]}/templates/pod.yaml") == "kind: Pod\n"
    assert call.read(f"{call.args[2]}/charts/db-1.0.0/Chart.yaml") == CHART.decode()
    assert call.read(*call.values("values")) == "replicas: 3\n"
    assert call.read(call.values("set-file")[0].removeprefix("config.motd=")) == "hello"
    assert process.stderr == (
        b"upgrade web ./demo --install=true --values=prod.yaml --set-file=config.motd=motd --wait --dry-run=server\n"
    )


async def test_results_are_copied_back(cluster: Cluster, recorder: Recorder) -> None:
    files = {f"{HOME}/demo/Chart.yaml": CHART}
    process, _ = await run(cluster, "helm create charts/web", files)
    assert await process.list_directory("charts/web/charts") == []
    await run(cluster, "helm package demo -d dist", files)
    assert {name.removeprefix(f"{HOME}/"): content for name, content in files.items()} == {
        "demo/Chart.yaml": CHART,
        "charts/web/Chart.yaml": b"chart\n",
        "charts/web/templates/NOTES.txt": b"notes\n",
        "dist/demo-0.1.0.tgz": b"archive\n",
    }


async def test_a_missing_or_old_helm_is_explained(cluster: Cluster, settings: Any, tmp_path: Path) -> None:
    settings.HELM = ""
    process, status = await run(cluster, "helm list")
    assert (status, b"CLUSTER_VIZ_HELM" in process.stderr) == (127, True)
    old = Recorder(tmp_path, "v3.10.3+g835b733")
    settings.HELM = str(old.program)
    process, status = await run(cluster, "helm list")
    assert (status, process.stderr) == (1, b"Error: the terminal requires Helm 3.18.5 or later on the server\n")
    assert old.calls() == []
