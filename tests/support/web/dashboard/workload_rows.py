"""Scales a workload in a browser, with the buttons of its row in the diagram."""

from tests.support.machine import ClusterClient, eventually
from tests.support.teaching.labs.hands import Mouse


def scale_in_row(hand: Mouse, cluster: ClusterClient, name: str, replicas: int) -> None:
    """Press + or − until the Deployment asks for so many replicas."""

    def desired() -> int:
        return cluster.get(f"/apis/apps/v1/namespaces/default/deployments/{name}")["spec"]["replicas"]

    hand.show("diagram")
    missing = replicas - desired()
    step = "+1" if missing > 0 else "-1"
    button = hand.page.locator(f'[data-scale-target="deployments.apps/default/{name}"][data-scale-step="{step}"]')
    for _ in range(abs(missing)):
        hand.press(button)
    eventually(lambda: desired() == replicas, 30, 0.2)
