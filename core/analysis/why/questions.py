"""Everything that can be asked: a row a question, in the order in which they are put.

Of a subject the first question that has an answer is answered. `docs/internals/extending.md` shows how to add one.
"""

from collections.abc import Callable, Iterator
from typing import NamedTuple

from core.analysis.why import (
    autoscaler,
    balancer,
    claim,
    cronjob,
    dead_runtime,
    deletion,
    drain,
    endpoints,
    failing_backends,
    failing_containers,
    floods,
    image,
    ingress,
    job,
    leader,
    leftovers,
    missing_node,
    namespace,
    node,
    node_scaling,
    packet,
    pending,
    refused,
    restarting,
    rollout,
    routing,
    slow_service,
    stale_status,
    starvation,
    target_port,
    throttled,
    unknown_image,
    unready,
    unresponsive,
    webhooks,
    write,
)
from core.analysis.why.answer import Answer
from core.analysis.why.calls import question as calls
from core.analysis.why.subjects import APISERVER, ETCD, MEMBER, PACKET, Subject
from core.analysis.why.view import View
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.storage import CLAIMS
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS

PROCESSES = (APISERVER, "scheduler", "controllers", "component")


class Question(NamedTuple):
    """
    name    as people call the trouble
    about   the kinds of subjects that it is about, as `Subject.kind` has them; none: all objects
    why     None when it is not so with this one
    """

    name: str
    about: tuple[str, ...]
    why: Callable[[View, Subject], Answer | None]


QUESTIONS = (
    Question("pod pending", ("pods",), pending.why),
    Question("node missing", ("pods",), missing_node.why),
    Question("pod status stale", ("pods",), stale_status.why),
    Question("runtime down", ("pods",), dead_runtime.why),
    Question("node starved", ("nodes", "pods"), starvation.why),
    Question("namespace stuck", ("namespaces",), namespace.why),
    Question("object not deleted", (), deletion.why),
    Question("several containers failing", ("pods",), calls.with_calls(failing_containers.why)),
    Question("image not pulled", ("pods",), image.why),
    Question("system server overloaded", ("services", APISERVER), floods.why),
    Question("container restarting", ("pods",), calls.with_calls(restarting.why)),
    Question("pod not ready", ("pods",), calls.with_calls(unready.why)),
    Question("rollout stuck", tuple(rollout.LOOPS), rollout.why),
    Question("calls failing", ("pods", "jobs.batch", *rollout.LOOPS), calls.why),
    Question("job not finished", ("jobs.batch",), job.why),
    Question("job not created", (cronjob.CRONJOBS,), cronjob.why),
    Question("claim unbound", (CLAIMS,), claim.why),
    Question("drain blocked", ("nodes",), drain.why),
    Question("node not removed", ("nodes",), node_scaling.why),
    Question("node not ready", ("nodes",), node.why),
    Question("no ready endpoints", ("services",), endpoints.why),
    Question("target port closed", ("services",), target_port.why),
    Question("requests slow or failing", ("services",), slow_service.why),
    Question("calls failing", ("services",), calls.why),
    Question("load balancer pending", ("services",), balancer.why),
    Question("pods left over", ("pods", *rollout.LOOPS), leftovers.why),
    Question("routing out of date", ("services", "pods", *rollout.LOOPS), routing.why),
    Question("route broken", ingress.ROUTES, ingress.why),
    Question("backend failing", (INGRESSES, GATEWAYS), failing_backends.why),
    Question("backend failing", ("pods", *rollout.LOOPS), failing_backends.of_caller),
    Question("webhook unavailable", tuple(WEBHOOK_CONFIGURATIONS), webhooks.why),
    Question("autoscaler not scaling", ("horizontalpodautoscalers.autoscaling",), autoscaler.why),
    Question("unknown image", ("pods", "jobs.batch"), unknown_image.why),
    Question("throttled below the limit", ("pods", "services"), throttled.why),
    Question("writes blocked", (ETCD,), write.why),
    Question("component not responding", (*PROCESSES, MEMBER), unresponsive.why),
    Question("request rejected", (APISERVER,), refused.why),
    Question("leader changed", (MEMBER,), leader.why),
    Question("packet unanswered", (PACKET,), packet.why),
)


def about(subject: Subject) -> Iterator[Question]:
    """The questions about a subject."""
    return (
        question for question in QUESTIONS if subject.kind in question.about or (subject.obj and not question.about)
    )
