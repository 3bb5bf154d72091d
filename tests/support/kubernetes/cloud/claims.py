"""Runs a script in a Pod that mounts a PersistentVolumeClaim."""

from tests.support.terminal.kubectl.virtual import run_kubectl


def start_pod(world, script, user=1000):
    """Run a script as `user`, with the claim `data` at /data. Return its output."""
    container = {"name": "c", "image": "busybox", "command": ["sh", "-c", script]}
    spec = {
        "containers": [container | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        "securityContext": {"runAsUser": user},
        "restartPolicy": "Never",
    }
    world.create("pods", {"metadata": {"name": "user", "namespace": "default"}, "spec": spec})
    world.run(20)
    output = run_kubectl(world, ["logs", "user"]).output
    world.api("delete", "pods", "default", "user")
    world.run(5)
    return output
