"""What the simulator lacks does not look like a mistake in the manifests."""

import pytest
from django.test import Client
from django.urls import reverse

from core.analysis.references.model import Kind
from core.analysis.references.table import references_of
from core.analysis.why.chains import ask
from tests.support.teaching.applications import imported, workload

pytestmark = pytest.mark.django_db(transaction=True)

BINDING = """\
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {{name: {name}}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:{name}"}}
"""


def test_a_missing_default_role_and_a_missing_program_are_no_mistakes():
    bindings = [BINDING.format(name=name) for name in ("auth-delegator", "auth-delegater")]
    tool = workload("stats", "mongo:7", 80).replace("env: []", "command: [mongotop]")
    with imported({"all.yaml": "".join([tool, *bindings])}) as cluster:
        view = cluster.look()
        broken = [each.desired for each in references_of(view, Kind.ROLE) if each.is_problem]
        advice = [each.mismatch.advice for each in ask(view, "service/default/stats").clauses if each.mismatch]
        assert (broken, advice) == (
            ["system:auth-delegater"],
            ["The command may work on a real cluster. To run it here, leave out what is not simulated."],
        )


def test_the_browser_pane_does_not_take_the_api_server_for_the_website():
    with imported({"all.yaml": workload("cache", "redis:7", 6379)}) as cluster:
        pane = Client().get(reverse("browser", args=[cluster.cluster.name])).text
        assert "has no Service or Ingress with a website" in pane
