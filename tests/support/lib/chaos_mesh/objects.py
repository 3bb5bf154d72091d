"""Chaos Mesh objects that select the Pods with the label `app: web`."""

from core.lib.chaos_mesh.kinds import API_VERSION, TEMPLATES


def pods_of(app):
    return {"mode": "all", "selector": {"labelSelectors": {"app": app}}}


def experiment(kind, name="test", **spec):
    metadata = {"namespace": "default", "name": name}
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": metadata, "spec": pods_of("web") | spec}


def network(action, **spec):
    return experiment("NetworkChaos", action=action, **spec)


def delay(**spec):
    return network("delay", **{"delay": {"latency": "2s"}} | spec)


def stress(**stressors):
    return experiment("StressChaos", stressors=stressors)


def schedule(expression, obj, **spec):
    template = {"type": obj["kind"], TEMPLATES[obj["kind"]]: obj["spec"]}
    return obj | {"kind": "Schedule", "spec": {"schedule": expression} | template | spec}
