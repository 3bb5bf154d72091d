"""The tutorial's application, and its candidates if every fault fails."""

import yaml

from core.analysis.resilience.advice.candidates import candidates
from core.analysis.resilience.faults.registry import FAULTS
from core.analysis.resilience.manifests import Document
from core.analysis.resilience.results import Row, Verdict
from tests.support.machine import ROOT

WEB = (ROOT / "docs/examples/web/web.yaml").read_text()


def web(*others, kind="Deployment", pod=(), container=(), **spec):
    deployment, service = yaml.safe_load_all(WEB)
    deployment["kind"] = kind
    deployment["spec"].update(spec)
    deployment["spec"]["template"]["spec"].update(pod)
    deployment["spec"]["template"]["spec"]["containers"][0].update(container)
    return [deployment, service, *others]


def named_web(api_version, kind, **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "web"}, "spec": spec}


def budget(**spec):
    return named_web("policy/v1", "PodDisruptionBudget", selector={"matchLabels": {"app": "web"}}, **spec)


def all_candidates(objects):
    workloads = tuple(Document(obj).key for obj in objects)
    return list(candidates(objects, [Row(fault.key, "", Verdict.FAILED, workloads=workloads) for fault in FAULTS]))
