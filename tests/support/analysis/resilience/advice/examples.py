"""The tutorial's application, and the remedies that fit it."""

import yaml

from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.resilience.advice.candidates import candidate_for
from core.analysis.resilience.manifests import Document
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
    """Return each remedy that fits a workload alone, and all of them together."""
    choices = [*([key] for key in REMEDIES), REMEDIES]
    found = (candidate_for(Document(obj).key, keys, objects) for obj in objects for keys in choices)
    return [each for each in found if each.changes]
