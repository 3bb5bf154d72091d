"""Builds HorizontalPodAutoscalers and the Deployments that they scale."""

HPAS = "horizontalpodautoscalers.autoscaling"
BUSY = ["sh", "-c", "while true; do :; done"]

MODEST = {"requests": {"cpu": "100m"}, "limits": {"cpu": "100m"}}


def make_hpa(name="web", kind="Deployment", group="apps/v1", least=1, most=10, metrics=None, target="web", **spec):
    metrics = metrics or [use("cpu", averageUtilization=50)]
    reference = {"apiVersion": group, "kind": kind, "name": target}
    return {
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"scaleTargetRef": reference, "minReplicas": least, "maxReplicas": most, "metrics": metrics, **spec},
    }


def use(resource, **target):
    kind = "Utilization" if "averageUtilization" in target else "AverageValue"
    return {"type": "Resource", "resource": {"name": resource, "target": {"type": kind, **target}}}


def make_deployment(replicas=1, command=BUSY, resources=None, name="web", **annotations):
    container = {"name": "app", "image": "busybox", "command": command}
    if resources is not None:
        container["resources"] = resources
    template = {"metadata": {"labels": {"app": name}, "annotations": annotations}, "spec": {"containers": [container]}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"metadata": {"name": name, "namespace": "default"}, "spec": spec}
