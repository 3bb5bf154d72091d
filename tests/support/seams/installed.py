"""What the browser never imports. These modules may therefore use threads directly."""

LIBRARIES = ("redis", "celery", "kombu", "resource", "setproctitle")
PROCESSES = ("heartbeats", "priority", "publisher", "redis_server", "wakeups", "worker")
INSTALLED_ONLY = (
    "core.db.postgresql.",
    "core.hosting.",
    "core.management.commands.",
    "core.simulator.jobs.child.",
    "core.teaching.campus.",
    "core.teaching.classes.",
    *(f"core.simulator.processes.{name}." for name in PROCESSES),
)
