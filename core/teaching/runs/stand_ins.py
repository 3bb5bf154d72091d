"""Keeps a lab's task open while the learner has changed the settings of stand-ins, which could replace a repair."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, is_settings, stand_ins_in
from core.lib.language import phrase
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Finding, StepResult, StepStatus

OWN_STAND_INS = phrase("A stand-in does not count in a lab. Undo your change to the ConfigMap images.stand-ins.")
REFUSAL = StepResult(StepStatus.OPEN, (Finding(OWN_STAND_INS, StepStatus.OPEN),))


def has_own_stand_ins(lab: Lab, view: ClusterView) -> bool:
    """Return whether the cluster has other settings than the lab provides. A drill's check undoes them instead."""
    if lab.drill is not None:
        return False
    current = view.objects.get("configmaps", NAMESPACE, CONFIGMAP)
    provided = next((obj for obj in lab.beginning.objects if obj["kind"] == "ConfigMap" and is_settings(obj)), None)
    return stand_ins_in(current) != stand_ins_in(provided)
