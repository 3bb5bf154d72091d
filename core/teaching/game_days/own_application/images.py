"""Finds the images whose behavior the learner has defined. A description could claim that a server costs nothing."""

from collections.abc import Iterator

from core.analysis.readmodel.cluster_view import ClusterView, Objects
from core.analysis.resilience.measuring.application import label_of
from core.kubernetes.runtime.annotations import ANNOTATION, settings_of
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.images import description_for
from core.lib.kube.objects import annotations_of, key_of
from core.lib.kube.pods import containers_of, node_of, workload_of
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, stand_ins_in
from core.lib.language import noted
from core.teaching.game_days.own_application.resources import application_pods

OWN_DESCRIPTION = noted(
    "Only your teacher can describe the image {image}. Undo your change to its description, and replace its Pods."
)
OWN_STAND_INS = noted("Only your teacher can set up stand-ins. Undo your change to the ConfigMap images.stand-ins.")
OWN_SETTING = noted("Remove the annotation {annotation} from the Pods of {workload}.")


def problems(view: ClusterView, original: Objects) -> Iterator[str]:
    """Yield what differs from the descriptions with which the game day started."""
    for namespace, image, description in _descriptions(view):
        if description != description_for(image, namespace, original.get):
            yield OWN_DESCRIPTION.format(image=image)
    settings = (objects.get("configmaps", NAMESPACE, CONFIGMAP) for objects in (view.objects, original))
    current, provided = map(stand_ins_in, settings)
    if current != provided:
        yield OWN_STAND_INS
    for pod in application_pods(view.objects):
        for container in containers_of(pod["spec"]):
            for setting in settings_of(annotations_of(pod), container["name"]):
                yield OWN_SETTING.format(annotation=ANNOTATION + setting, workload=label_of(workload_of(pod)))


def _descriptions(view: ClusterView) -> Iterator[tuple[str, str, str]]:
    """Yield those that new containers would get, and those that existing containers and built images have kept."""
    pods = {str(key_of(pod)): pod for pod in application_pods(view.objects)}
    for pod in pods.values():
        namespace = key_of(pod).namespace
        for spec in containers_of(pod["spec"]):
            yield namespace, spec["image"], description_for(spec["image"], namespace, view.objects.get)
    for node in sorted(set(filter(None, map(node_of, pods.values())))):
        for container in view.disk(node).containers:
            if container.pod not in pods:
                continue
            namespace, config = key_of(pods[container.pod]).namespace, container.config
            yield namespace, config.image, config.image_description
            if config.image_manifest and (built := Manifest.from_text(config.image_manifest)).description:
                yield namespace, built.base, built.description
