"""Each step of a built-in lab shows what its text names. `test_catalogue.py` checks that those objects exist."""

import re

import pytest

from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.model.step import Step
from core.teaching.parsing.controls import mentioned_controls
from tests.support.teaching.labs.catalog import shared_lab

NEEDS = {
    # words in a step → what shows them; any one is enough
    r"\bqueue\b": {"workload", "scheduler"},
    r"maxSurge": {"workload", "field rollingUpdate"},
    r"Busy workers|CPU throttling|kubectl autoscale": {"workload"},
    r"FailedScheduling|term:filtering|(so|yet) the Pod stays `Pending`": {"scheduler"},
    r"election timeout|\bfollowers?\b": {"etcd"},
    r"admission controller rejects the|several stages|policy's verdict|`Forbidden` error": {"apiserver"},
    r"backs off|seconds without a heartbeat": {"node"},
    r"ask for five replicas|its Pods now disagree|controller manager's card": {"level components"},
    r"inside the sandbox|stale rules in the|three components of worker": {"node"},
    r"\*\*PodDisruptionBudget|the diagram and the budget": {"card poddisruptionbudgets.policy"},
    r"Both Pods of `?web`? run on": {"card node"},
    r"what the quota counts|fit in the quota": {"card resourcequotas"},
    r"who gets the CPU": {"field cpu"},
    r"Each Pod has a \[\[term:readiness probe|Make the probe fail": {"field readinessProbe"},
    r"run every (minute|day)": {"field schedule"},
    r"\barrows?\b|\bred dots\b|requests in the diagram|users appear in the diagram": {
        "level traffic",
        "a Service's requests",
    },
    r"\[\[controllers/": {"level components", "highlight controllers/"},
    r"\[\[component/": {"level components", "node"},
    r"\[\[scheduler/|\[\[term:scheduler": {"level components", "scheduler"},
    r"diagram shows this chain|right of its owner": {"level application"},
    r"\bthe (speed|clock)\b": {"control clock"},
    r"timeline": {"layout diagram"},
    r"```(sh\n|\nkubectl )": {"layout terminal", "layout editor"},
    r"[Cc]lick (the Pod|one of the Pods|the leader|a follower|the API server)": {"whole cluster"},
    r"[Cc]lick worker-": {"whole cluster", "node"},
}
GOALS = re.compile(r"\*\*What you will learn\*\*\n\n(?:.+\n)+")


def shown_by(step: Step, controls: set[str]) -> set[str]:
    presentation = step.presentation
    shown = {f"layout {presentation.layout}", *(f"control {name}" for name in controls)}
    shown |= {part.partition("/")[0] for part in presentation.parts}
    shown |= {f"highlight {subject}" for subject in presentation.highlight}
    details = [part for part in presentation.parts if "/" in part and not part.startswith("by-hand/")]
    if not details:  # they take the place of the level
        shown |= {f"level {presentation.level}", "whole cluster"}
    if "level application" in shown:
        shown |= {f"field {name}" for subject in step.focus for name in subject.partition("#")[2].split("+")}
        shown |= {f"card {subject.removeprefix('object/').partition('/')[0]}" for subject in step.focus}
        shown |= {"a Service's requests" for subject in step.focus if subject.startswith("service/")}
    return shown


@pytest.mark.parametrize("folder", builtin_folders(), ids=lambda folder: folder.name)
def test_each_step_shows_what_its_text_names(folder):
    lab = shared_lab(folder)
    controls, missing = set(lab.controls), []
    for step in lab.steps[:-1]:  # the last one is the summary
        controls.update(step.controls)
        text = "\n".join([GOALS.sub("", step.text), *step.hints])
        for words, needed in NEEDS.items():
            if (found := re.search(words, text)) and not needed & shown_by(step, controls | mentioned_controls(text)):
                missing.append(f"{step.id}: {found[0]!r} needs {' or '.join(sorted(needed))}")
    assert not missing, "\n".join(missing)
