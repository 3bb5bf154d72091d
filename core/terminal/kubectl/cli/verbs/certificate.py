"""`kubectl certificate approve` and `deny`."""

from core.lib.kube.conditions import new_condition
from core.lib.kube.times import timestamp
from core.terminal.kubectl.cli.invocation import Invocation, Output
from core.terminal.kubectl.cli.output import report
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target


def decide(verb: str, kind: str, call: Invocation) -> Output:
    """Give each CertificateSigningRequest a condition of the type `kind`, unless it has one."""

    def decide_one(call: Invocation, target: Target) -> Output:
        request = call.get(target)
        status = request.get("status") or {}
        conditions = status.get("conditions") or []
        if all(condition["type"] != kind for condition in conditions):
            now, message = timestamp(call.client.now), f"This CSR was {kind.lower()} by kubectl certificate {verb}."
            condition = new_condition(kind, "True", now, f"Kubectl{verb.title()}", message, lastUpdateTime=now)
            body = request | {"status": status | {"conditions": [*conditions, condition]}}
            request |= call.client.ask("update", *place(target), body=body, subresource="approval")
        yield report(call, request, kind.lower())

    return call.with_names(name if "/" in name else f"csr/{name}" for name in call.command.names).for_each(decide_one)
