"""Builds Pods, their usage and the traffic between them."""

from core.journal.events import EdgeCount, PodUsage
from tests.support.builders import make_pod

IDLE = PodUsage("default/web-0", "Deployment/default/web", 10, 0, 20, 100, 0, 0, 0)
OVERLOADED = IDLE._replace(arrivals=60, capacity=40, wait=900, cpu_demand=300, cpu_available=200)


def pod(app, number=0, ready="True"):
    made = make_pod(f"{app}-{number}").label("app", app).on("worker-1").phase("Running")
    made.status["conditions"] = [{"type": "Ready", "status": ready}]
    return made.obj()


def edge(source="", target="web", failed=0, millis=900, **more):
    return EdgeCount(
        source and f"Service/default/{source}", "", f"Service/default/{target}", 100, failed, millis, **more
    )
