"""Writes a small drill, and grades repairs of it."""

from django.conf import settings

from core.lib.releases import CURRENT_RELEASE
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.scripts.virtual_cluster import START

CARD = """{kind: KIND, release: RELEASE, title: T, about: A,
  domain: workloads, difficulty: easy, variants: {namespace: [default]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
"""
CAUSE = "kind: cause\nobject: deployment/web\ncause: a\nothers: [b, c, d]"

_set_ups = {}


def drill_in(folder, kind, goals="", scripts="", release=CURRENT_RELEASE):
    steps = ["kind: ticket", *[CAUSE] * (kind == "drill"), f"kind: repair\nsettles: 8\nlasts: 9\n{goals}".strip()]
    steps.append("kind: debrief\npath: []\nprevention: P")
    (folder := folder / "sample").mkdir()
    (folder / "lab.yaml").write_text(CARD.replace("KIND", kind).replace("RELEASE", release))
    (folder / "lesson.md").write_text("".join(f"---\n{step}\n---\nText\n\n" for step in steps))
    (folder / "scripts.txt").write_text(scripts)
    return DrillLab(read_lab(folder))


def shared_set_up(drill):
    """Return the broken cluster, which drills with the same manifests and set-up share. It holds a data folder's CA."""
    key = repr((settings.DATA_DIR, drill.lab.beginning, drill.scripts.setup))
    if key not in _set_ups:
        _set_ups[key] = set_up(drill.lab.beginning, drill.scripts.setup, 0, START)
    return _set_ups[key]


def verdicts(drill, *lines):
    broken = shared_set_up(drill)
    for line in lines:
        with broken.restore() as cluster:
            output, status = cluster.shell(f"set -e; {line}")
            assert status == 0, output
            yield Check(cluster, drill.expectations(broken.state.time, broken.baseline, broken)).run()
