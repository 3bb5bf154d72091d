"""The CPU time of copying a link to a cluster with 120 Deployments: in its view, the job server and its job.

It calls the view in this process. Linux only.
"""

import time
from pathlib import Path

from bench.inline import temporary_database
from bench.usage import cpu_seconds

TIMES = 4  # the best counts: the first also starts the job server, and other work on the machine only adds
REAP_SECONDS = 0.5  # a job's CPU time counts once its server has waited for it
HEALTHY = """\
> for number in $(seq 120); do kubectl create deployment app$number --image=nginx:1.27; done
> run 90s
"""
FAULT_AND_WRITES = """\
> kill node/worker-1
> run 10s
> kubectl scale deployment app1 --replicas=3
> run 10s
> kubectl delete deployment app2 --wait=false
> kubectl create deployment late --image=nginx:1.27
> run 40s
"""


def main() -> None:
    with temporary_database():
        from core.models import Cluster
        from core.teaching.scripts.script import read_script
        from tests.support.teaching.links import cluster_after

        with cluster_after("") as cluster:
            for figure, script in (("link_cpu_s", HEALTHY), ("link_fault_cpu_s", FAULT_AND_WRITES)):
                cluster.play(read_script(figure, script))
                cluster.save()
                Cluster.objects.update(clock_base=cluster.now(), paused=True)
                print(figure, min(_copy_seconds(cluster.cluster.name) for _ in range(TIMES)), flush=True)


def _copy_seconds(name: str) -> float:
    from django.test import Client

    before = all_cpu_seconds()
    response = Client(headers={"host": "localhost"}).get(f"/clusters/{name}/link")
    assert b"link-address" in response.content, response.content
    time.sleep(REAP_SECONDS)
    return all_cpu_seconds() - before


def all_cpu_seconds() -> float:
    """Return the CPU time of this process and its children."""
    children = Path("/proc/thread-self/children").read_text().split()
    return time.process_time() + sum(cpu_seconds(int(pid)) for pid in children)


if __name__ == "__main__":
    main()
