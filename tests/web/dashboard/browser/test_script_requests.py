"""A front end that only reaches its API through the Ingress still fails without the database."""

import re

import pytest
from django.test import Client

from core.web.dashboard.browser import transport
from tests.support.teaching.applications import imported, outcomes, stories, workload

pytestmark = pytest.mark.django_db(transaction=True)

ROUTES = """\
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  rules:
    - host: shop.example
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: frontend, port: {number: 80}}}}
          - {path: /api, pathType: Prefix, backend: {service: {name: backend, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-ingress}
spec:
  podSelector: {matchLabels: {app: backend}}
  ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress-nginx}}}]}]
"""


def test_a_page_behind_a_network_policy_needs_its_api(monkeypatch):
    tiers = [
        workload("frontend", "acme/front:1", 80),
        workload("backend", "acme/back:1", 80, env="{name: REDIS_HOST, value: redis}"),
        workload("redis", "redis:7", 6379),
    ]
    with imported({"shop.yaml": "".join([*tiers, ROUTES])}) as cluster:
        monkeypatch.setattr(transport, "through_worker", lambda _, __, target: transport.inline(cluster.host, target))

        def page() -> str:
            return Client().post(f"/clusters/{cluster.cluster.name}/browser/load", {"address": "shop.example"}).text

        assert outcomes(cluster) == {"success"}
        assert not stories(cluster)
        assert "data-failed" not in page()
        cluster.shell("kubectl scale deployment redis --replicas=0")
        outcomes(cluster)
        failed = page()
        assert "data-failed" in failed
        assert "a script of this page requests /api" in failed
        why = re.search(r'href="#([^"]+)">Why\?', failed)[1]
        panel = Client().get(f"/clusters/{cluster.cluster.name}/inspect/{why}").text
        headline = re.search(r'<p class="why bad">([^<]*)', panel)[1]
        assert re.search(r"runs a stand-in.*assumption.*Deployment redis is scaled to 0", headline)
