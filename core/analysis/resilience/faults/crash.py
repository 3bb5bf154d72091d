"""The containers of one Pod are killed, and the kubelet restarts them.

A real kubelet lists its containers once a second, and the Pod keeps getting requests until then. The simulated kubelet
would report the exit at the same instant, so the experiment pauses it for that second.
"""

from collections.abc import Iterator
from functools import partial

from core.analysis.resilience.faults.fault import Fault, distinct, experiment, pod_signature
from core.analysis.resilience.measuring.application import Application, Target, name_of
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of
from core.lib.language import noted


def targets(application: Application) -> Iterator[Target]:
    """Yield one of each set of interchangeable Pods."""
    for pod in distinct(application.own_pods, partial(pod_signature, application)):
        name = f"pod/{name_of(pod)}"
        title = noted("Pod {pod} crashes", pod=key_of(pod).name)
        fault = experiment(f"kill {name}", f"pause kubelet/{node_of(pod)} for 1s")
        yield Target(name, title, fault, stops_pods=True)


FAULT = Fault("crash", noted("A Pod crashes"), targets)
