"""Panels show which NetworkPolicy selects which Pod."""

import re

import pytest

from tests.support.analysis.why.lookups import NETWORKING, cluster, create, policy, staged
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db

POLICIES = "object/networkpolicies.networking.k8s.io"


def test_the_panels_of_policies_and_pods_list_each_other(client) -> None:
    on_node = """k run agent --image=nginx -l app=web --overrides '{"spec": {"hostNetwork": true}}'"""
    policies = (
        policy("out", policyTypes=["Egress"]),
        create(NETWORKING, "NetworkPolicy", "all", spec={"podSelector": {}}),
        policy("none", "db"),
    )
    world = staged(cluster(), on_node, *policies, seconds=1)
    web = world.all("pods", "default")[-1]["metadata"]["name"]

    def section(address: str) -> str:
        with in_virtual_time(world):
            page = client.get(f"/clusters/demo/inspect/{address}", headers={"HX-Request": "true"}).text
        html = page.partition('data-section="policies"')[2].partition(">")[2].partition("</table>")[0]
        return " ".join(re.sub("<[^>]*>", " ", html).split())

    assert section(f"pod/default/{web}") == "NetworkPolicies that select it all Ingress out Egress"
    assert section("pod/default/client") == "NetworkPolicies that select it all Ingress"
    assert section(f"{POLICIES}/default/out") == f"Selected Pods agent no effect on the host network {web} Egress"
    assert section(f"{POLICIES}/default/none") == "Selected Pods none"
