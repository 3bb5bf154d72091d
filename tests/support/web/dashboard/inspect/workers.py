"""A sample status of an instance's processes."""

from core.simulator.processes.worker_status import Assignment, Broker
from core.web.dashboard.inspect.workers.facts import Crew, Driver

POST = Assignment("lab", "h1", 7, 2, 10.0, 11.0, 3.0)
BROKER = Broker(5, "6.2.9", 60, {"nodes": 0, "nodes.h1": 2}, "nodes.h1", True, 100.0)
AT_WORK = Driver(POST, is_own=True, is_running=True, since=90, driven=1)
CREW = Crew(
    (AT_WORK,), BROKER, 4, {"worker": 7, "beat": 12, "redis": 5, "web": 13}, frozenset({"beat", "redis", "web"})
)
