"""Builds Pods for the kubelet's admission checks."""


def pod(*containers: dict, inits: tuple = (), **spec) -> dict:
    return {
        "metadata": {"name": "p", "namespace": "default", "uid": "u", "labels": {"app": "x"}},
        "spec": {"containers": list(containers) or [{"name": "c"}], "initContainers": list(inits), **spec},
    }
