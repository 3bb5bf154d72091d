"""The CPU time from the upload of an application to its first diagram: in the views, the job server and its job.

It calls the views in this process. Linux only.
"""

import time

from bench.inline import temporary_database
from bench.links import REAP_SECONDS, all_cpu_seconds

TIMES = 2  # the best counts: the first also starts the job server
GROUP_SIZE = 4


def manifests_of(workloads: int) -> str:
    """Return groups of a front end, an API, PostgreSQL and Redis. Each has a Service, and the first two have two Pods."""
    from tests.support.teaching.applications import workload

    text = ""
    for number in range(workloads // GROUP_SIZE):
        api, db, cache = (f"{name}-{number}" for name in ("api", "db", "cache"))
        env = f"{{name: API_URL, value: 'http://{api}:8080'}}"
        text += workload(f"front-{number}", "ghcr.io/acme/front:1", 80, service="type: NodePort", env=env)
        env = f"{{name: DB_HOST, value: {db}}}, {{name: REDIS_HOST, value: {cache}}}"
        text += workload(api, "ghcr.io/acme/api:1", 8080, env=env)
        stores = workload(db, "postgres:16", 5432, env="{name: POSTGRES_PASSWORD, value: example}")
        stores += workload(cache, "redis:7", 6379)
        text += stores.replace("replicas: 2", "replicas: 1")
    return text


def main() -> None:
    with temporary_database():
        for workloads in (12, 120):
            seconds = min(_open_seconds(manifests_of(workloads)) for _ in range(TIMES))
            print(f"application_{workloads}_cpu_s", seconds, flush=True)


def _open_seconds(text: str) -> float:
    from django.test import Client
    from django.urls import reverse

    from core.lib.kube.pods import is_ready
    from core.models import Cluster
    from core.simulator.engine.lifecycle.servers import server_of

    client = Client(headers={"host": "localhost"})
    before = all_cpu_seconds()
    page = client.post(reverse("open-file"), {"text": text}, follow=True)
    assert page.redirect_chain, "the upload was refused"
    cluster = Cluster.objects.latest("pk")
    assert client.get(reverse("application", args=[cluster.name])).json()["cards"]
    time.sleep(REAP_SECONDS)
    seconds = all_cpu_seconds() - before
    assert all(map(is_ready, server_of(cluster.pk).cache.all("pods")))
    return seconds


if __name__ == "__main__":
    main()
