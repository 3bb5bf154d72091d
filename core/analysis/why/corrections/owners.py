"""Finds out whether a selector or an account already belongs to someone, so that no correction takes it away."""

from core.analysis.references.inputs import Inputs
from core.analysis.why.view import View
from core.lib.kube.objects import Obj, controller_of, key_of


def pods_and_templates(view: View, namespace: str) -> list[Obj]:
    """Return the Pods of a namespace, and the templates of workloads that have none now, such as a CronJob."""
    sources = Inputs(view, None, reads_nodes=False).pods_and_templates
    return [each.pod for each in sources if key_of(each.pod).namespace == namespace]


def may_be_test(client: Obj | None) -> bool:
    """Return whether a client can be a Pod from `kubectl run`, with which you check that a policy refuses it."""
    return client is not None and controller_of(client) is None
