"""Builds CronJobs."""


def cron_job(seconds=5, **spec):
    container = {"name": "c", "image": "busybox:1.36", "command": ["sleep", str(seconds)]}
    pod = {"restartPolicy": "Never", "containers": [container]}
    return {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "metadata": {"name": "tick", "namespace": "default"},
        "spec": {"schedule": "* * * * *", "jobTemplate": {"spec": {"template": {"spec": pod}}}, **spec},
    }
