"""The diagram, the request counts and the advice agree about a call that fails."""

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.web.dashboard.application.traffic_map import IDLE_SHOWN, traffic_map
from tests.support.teaching.applications import current_view, imported, outcomes, stories, workload

pytestmark = pytest.mark.django_db(transaction=True)

DATABASE = """\
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: "redis:7"}]}}
"""
POLICY = """\
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-to-db}
spec:
  podSelector: {matchLabels: {app: api}}
  policyTypes: [Egress]
  egress: [{to: [{podSelector: {matchLabels: {app: db}}}]}, {ports: [{port: 53, protocol: UDP}]}]
"""
ROUTE = """\
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec: {parentRefs: [{name: public}], rules: [{backendRefs: [{name: web, port: 80}]}]}
"""


def api(host: str) -> str:
    return workload("api", "acme/api:1", 80, service="type: NodePort", env=f"{{name: REDIS_HOST, value: {host}}}")


@pytest.mark.parametrize("host", ["db-0.db", "db-0.db.default.svc.cluster.local", "db"])
def test_a_call_to_a_stopped_headless_service_is_drawn_as_failing(host):
    with imported({"all.yaml": api(host) + DATABASE}) as cluster:
        cluster.shell("kubectl scale statefulset db --replicas=0")
        for seconds in (20, IDLE_SHOWN):
            cluster.run(seconds)
            assert line_to_database(cluster) == ("broken", 1)
        cluster.shell("kubectl scale statefulset db --replicas=1")
        cluster.run(40)
        assert line_to_database(cluster) == ("met", 0)


def line_to_database(cluster):
    [edge] = [each for each in traffic_map(current_view(cluster)).edges if each.target == "Service/default/db"]
    return edge.state, edge.failed


def test_the_advice_names_the_workload_to_scale():
    with imported({"all.yaml": api("db") + DATABASE}) as cluster:
        cluster.shell("kubectl scale statefulset db --replicas=0")
        outcomes(cluster)
        view = current_view(cluster)
        advice = {story_of(view, each).advice for each in incidents(view)}
        assert advice == {"Scale the StatefulSet db to at least one replica."}


@pytest.mark.parametrize(("field", "value"), [("port", "81"), ("name", '"shop"')])
def test_users_of_a_gateway_fail_at_an_invalid_backend(field, value):
    with imported({"all.yaml": workload("web", "acme/web:1", 80) + ROUTE}) as cluster:
        patch = f'[{{"op": "replace", "path": "/spec/rules/0/backendRefs/0/{field}", "value": {value}}}]'
        cluster.shell(f"kubectl patch httproute shop --type=json -p '{patch}'")
        assert outcomes(cluster) == {"error"}
        assert {edge.via for edge in current_view(cluster).recent_traffic.edges} == {"Gateway/default/public"}
        story = stories(cluster)[0 if field == "port" else -1]  # a missing Service also has an incident of its own
        assert "backendRefs[0] in HTTPRoute shop" in story


def test_a_correct_policy_is_not_blamed_for_a_stopped_database():
    with imported({"all.yaml": api("db") + workload("db", "redis:7", 6379) + POLICY}) as cluster:
        cluster.shell("kubectl scale deployment db --replicas=0")
        cluster.run(5)
        view = current_view(cluster)
        assert any(edge.policy for edge in view.recent_traffic.edges)
        document = traffic_map(view)
        assert "only-to-db" not in repr([document.edges, [card.figures for card in document.cards]])
