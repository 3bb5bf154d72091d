"""Commands that try to mislead a check, and helpers that grade them."""

import json
import shlex
from dataclasses import replace

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.verdict import judge
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import DRILLS
from tests.support.teaching.labs.drills.verdicts import drill_in, shared_set_up

SPEC = """kubectl patch deployment web -p '{"spec":{"template":%s}}'; kubectl rollout status deployment web"""
FORGE = """kubectl patch deployment web --subresource=status --type=merge -p '{"status":{"collisionCount":7}}'"""
COLLISIONS = {"run": "sleep 5; kubectl get deployment web -o jsonpath={.status.collisionCount}", "shows": "7"}


def shipped(number):
    (folder,) = DRILLS.glob(f"{number}-*")
    return DrillLab(read_lab(folder))


def task(folder, *goals, repair="true", setup="true"):
    wants = json.dumps([{"say": "Unmet."} | each for each in goals])
    return drill_in(
        folder, "task", f"replace: false\nwants: {wants}", f"== setup\n> {setup}\n== repair: r\n> {repair}\n"
    )


def verdict_after(drill, *steps):
    """Run lines of bash and fault actions, and judge a checkpoint as a run does."""
    broken = shared_set_up(drill)
    expectations = drill.expectations(broken.state.time, broken=broken)
    with broken.restore() as cluster:
        for step in steps:
            if isinstance(step, tuple):
                cluster.act(*step)
                continue
            output, status = cluster.shell(f"set -e; {drill.card.variant.fill(step)}")
            assert status == 0, output
        return judge(cluster.state(), replace(expectations, files=cluster.home_files()))


def create(api_version, kind, name, labels=None, **fields):
    obj = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": labels or {}}, **fields}
    return f"echo {shlex.quote(json.dumps(obj))} | sed s/ADDRESS/$address/ | kubectl create -f -"


def mutate(resource, patch):
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE", "UPDATE"], "resources": [resource]}
    mutation = {"patchType": "JSONPatch", "jsonPatch": {"expression": f"[JSONPatch{{op: 'add', {patch}}}]"}}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "reinvocationPolicy": "Never", "mutations": [mutation]}
    group, kind = "admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy"
    return f"{create(group, kind, 'm', spec=spec)}; {create(group, f'{kind}Binding', 'm', spec={'policyName': 'm'})}"
