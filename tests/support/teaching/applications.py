"""Imports manifests inline, and reads what their users get."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.manifests import read_files
from core.journal.traffic import counted_between
from core.teaching.applications.assumptions import assumptions_of
from core.teaching.applications.secret_values import without_secret_values
from core.teaching.applications.setup import run_import
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.machine import ROOT

QUIZ = {path.name: path.read_text() for path in sorted((ROOT / "docs/examples/quiz").glob("*.yaml"))}
WINDOW = 10  # seconds


def quiz_with(file: str, old: str, new: str) -> dict[str, str]:
    assert old in QUIZ[file]
    return QUIZ | {file: QUIZ[file].replace(old, new, 1)}


@contextmanager
def imported(files: Mapping[str, str | bytes]) -> Iterator[VirtualCluster]:
    """Run the job of an import in this process, and continue with its cluster."""
    contents = {name: text.encode() if isinstance(text, str) else text for name, text in files.items()}
    *_, state = run_import(without_secret_values(read_files(contents), START), START)
    if isinstance(state, Exception):
        raise state
    with VirtualCluster.restore(state) as cluster:
        yield cluster


def outcomes(cluster: VirtualCluster) -> set[str]:
    """Let time pass, and return how the requests from outside the cluster have ended."""
    cluster.run(2 * WINDOW)
    cluster.save()
    entries = counted_between(cluster.cluster.pk, cluster.now() - WINDOW, cluster.now())
    return {str(path.outcome) for entry in entries for path in entry.paths if not path.client}


def current_view(cluster: VirtualCluster) -> ClusterView:
    """Store the request counts that are still in memory, and return a view."""
    cluster.save()
    return cluster.look()


def stories(cluster: VirtualCluster) -> list[str]:
    """Return the text of each incident."""
    view = current_view(cluster)
    found = (story_of(view, each) for each in incidents(view))
    return [" ".join([each.title, each.cause, *(step.text for step in each.steps)]) for each in found]


def sentences(cluster: VirtualCluster, kind: str = "") -> list[str]:
    return [each.text for each in assumptions_of(cluster.look()).assumptions if kind in ("", each.kind)]


def workload(name: str, image: str, port: int, namespace: str = "default", service: str = "", env: str = "") -> str:
    """Return a Deployment with its Service. `service` has more fields of its spec, and `env` the variables."""
    return f"""\
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: {namespace}}}
spec:
  replicas: 2
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: main, image: "{image}", ports: [{{containerPort: {port}}}], env: [{env}]}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}, namespace: {namespace}}}
spec: {{selector: {{app: {name}}}, ports: [{{port: {port}}}], {service}}}
"""
