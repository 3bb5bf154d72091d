"""Tells the values that an author has chosen from those in which honest solutions differ. Pure.

The patterns match the end of a path whose keys are joined by dots, without the indexes of lists.
"""

import re
from typing import Any

from core.teaching.material.proposals.goal_fields import GoalField
from core.teaching.material.proposals.recorded_step import RecordedStep, Weight
from core.teaching.material.proposals.stated_values import is_label_stated, is_stated


def _endings(*patterns: str) -> re.Pattern[str]:
    return re.compile(rf"(^|\.)({'|'.join(patterns)})$")


COVERED_BY_EFFECTS = _endings(
    r"spec\.selector\..*",
    r"ports\.(targetPort|appProtocol)",
    r"envFrom\.(configMapRef|secretRef)\..*",
    r"valueFrom\.(configMapKeyRef|secretKeyRef)\..*",
    r"volumes\.(configMap|secret|persistentVolumeClaim|projected)\..*",
)
"""The goals `endpoints` and `uses` test these in a way that accepts more solutions."""
OFTEN_DIFFERENT = _endings(
    r"(initC|c)ontainers\.(command|args|workingDir|stdin|stdinOnce|tty|ports\.containerPort)",
    r"volumeClaimTemplates\.(apiVersion|kind|metadata\..*|status\..*)",
    r"spec\.versions\..*",
    r"metrics\.(type|\w+\.target\.type)",
    r"jobTemplate\.metadata\.name",
    r"labels\.kubernetes\.io/metadata\.name",
    r"(scaleTargetRef|fieldRef)\.apiVersion",
    r"annotations\.kubernetes\.io/change-cause",
    *("pathType", "weight", "subPath", "serviceName", r"hostPath\.type", "description"),
)
"""A text rarely determines these if they are new."""
SECONDS = r"second|sekunde|\d ?s\b"
FAILURES = r"retr|attempt|tries|fail|versuch|fehl|wiederhol"
ONLY_IF_STATED = {
    _endings("periodSeconds"): r"every|period|interval|alle\b",
    _endings("initialDelaySeconds"): r"delay|after|wait|first|verzög|nach|warte",
    _endings("timeoutSeconds"): r"time.?out|within|innerhalb",
    _endings(r"\w+Seconds\w*"): SECONDS,
    _endings(r"\w+Threshold", "backoffLimit"): FAILURES,
    _endings(r"\w+HistoryLimit"): r"histor|keep|behalt",
    _endings("restartPolicy", "imagePullPolicy"): "",
}
"""New fields that count if the text has their value, and also their name or the given words. The first match applies."""
ASSIGNED = _endings("nodePort", "storageClassName")
"""The cluster picks these, unless the author has typed them."""
LABELS = re.compile(r"(^|\.)metadata\.(labels|annotations)\.")
READ_ONLY = re.compile(r"read.?only|schreibgeschützt|nur lesend", re.IGNORECASE)
IMPLIED_LABELS = ("app", "run")


def weight_of(field: GoalField, step: RecordedStep, *, is_new_object: bool, is_new_field: bool) -> Weight:
    """Return the weight of a field under `has`."""
    path = ".".join(field.path[1:])
    if COVERED_BY_EFFECTS.search(path):
        return Weight.INCIDENTAL
    text = step.text
    if ASSIGNED.search(path):
        return Weight.CHOSEN if is_stated(field.value, f"{text} {step.script}") else Weight.INCIDENTAL
    is_chosen = not is_new_field or _is_chosen(path, field.path[-1], field.value, text, is_new_object=is_new_object)
    return Weight.CHOSEN if is_chosen else Weight.INCIDENTAL


def _is_chosen(path: str, name: str, value: Any, text: str, *, is_new_object: bool) -> bool:
    if OFTEN_DIFFERENT.search(path):
        return False
    if LABELS.search(path):
        is_in_sentence = name not in IMPLIED_LABELS and is_label_stated(name, value, text)
        is_spelled_out = re.search(rf"{re.escape(name)}\s?[=:]\s?{re.escape(str(value))}", text) is not None
        return not is_new_object or is_in_sentence or is_spelled_out
    if name == "readOnly":
        return READ_ONLY.search(text) is not None
    for pattern, words in ONLY_IF_STATED.items():
        if pattern.search(path):
            return is_stated(value, text) and re.search(f"{name}|{words}", text, re.IGNORECASE) is not None
    return True
