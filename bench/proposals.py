"""The CPU time of proposing the goals of a recorded step: in the caller, the job server and its job.

It calls `propose` in this process. Linux only.
"""

import sys
import time
from typing import TYPE_CHECKING

from bench.inline import temporary_database
from bench.links import REAP_SECONDS, all_cpu_seconds

if TYPE_CHECKING:
    from core.simulator.engine.lifecycle.checkpoint import Checkpoint

TIMES = 3  # the best counts: the first also starts the job server, and other work on the machine only adds
APPLICATION = """\
> for number in $(seq 12); do kubectl create deployment app$number --image=nginx:1.27 --replicas=2 --port=80; done
> for number in $(seq 12); do kubectl expose deployment app$number --port=80; done
> run 90s
"""
STEPS = {
    "configure": """\
> kubectl create configmap settings --from-literal=MODE=live
> kubectl set env deployment/app1 --from=configmap/settings
> kubectl scale deployment app1 --replicas=4
""",
    "policy": """\
> kubectl apply -f -
| apiVersion: networking.k8s.io/v1
| kind: NetworkPolicy
| metadata: {name: app1}
| spec: {podSelector: {matchLabels: {app: app1}}, ingress: [{from: [{podSelector: {matchLabels: {app: app2}}}]}]}
""",
    "drain": "> kubectl drain worker-1 --ignore-daemonsets\n",
}


def main() -> None:
    with temporary_database():
        from core.simulator.engine.lifecycle.checkpoint import take
        from tests.support.teaching.links import cluster_after

        with cluster_after(APPLICATION) as cluster:
            cluster.save()
            start = take(cluster.cluster, now=cluster.now())
        seconds = {name: _step_seconds(start, script) for name, script in STEPS.items()}
        print(*(f"{name}: {value:.2f} s" for name, value in seconds.items()), sep=", ", file=sys.stderr)
        print("proposals_cpu_s", max(seconds.values()), flush=True)


def _step_seconds(start: Checkpoint, script: str) -> float:
    from django.contrib.auth.models import AnonymousUser
    from django.test import RequestFactory

    from core.models import Cluster
    from core.teaching.history_scripts.recording import mark_of
    from core.teaching.material.proposals.proposing import propose
    from core.teaching.scripts.script import read_script
    from core.teaching.scripts.virtual_cluster import VirtualCluster

    request = RequestFactory().post("/")
    request.__dict__.update(user=AnonymousUser(), session={})
    with VirtualCluster.restore(start, is_watched=True) as live:
        Cluster.objects.update(clock_base=live.now(), paused=True)
        mark = mark_of(live.cluster)
        live.play(read_script("step", script))
        live.save()
        Cluster.objects.update(clock_base=live.now(), paused=True)
        times = []
        for _ in range(TIMES):
            before = all_cpu_seconds()
            assert propose(request, live.cluster, mark, script).goals
            time.sleep(REAP_SECONDS)
            times.append(all_cpu_seconds() - before)
        return min(times)


if __name__ == "__main__":
    main()
