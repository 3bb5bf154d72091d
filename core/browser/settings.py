"""The settings of the product in a browser: one process, one visitor, and a database in memory."""

import os
from copy import deepcopy
from pathlib import Path
from typing import Any

os.environ["REDIS_URL"] = "unix:///unused"  # otherwise the shared settings prepare a socket for the embedded Redis

from cluster_viz import settings as installed
from cluster_viz.settings import *  # noqa: F403

LEFT_OUT = (
    "core.hosting",
    "core.teaching.campus",
    "core.teaching.classes",
    "daphne",
    "django.contrib.admin",
    "django.middleware.clickjacking",  # the outer page shows every page in a frame
    "django.middleware.gzip",
    "core.web.dashboard.hidden_names",  # the only visitor owns the clusters
    "core.web.dashboard.live_drill_clock",
)
INSTALLED_APPS = [name for name in installed.INSTALLED_APPS if not name.startswith(LEFT_OUT)]
MIDDLEWARE = [name for name in installed.MIDDLEWARE if not name.startswith(LEFT_OUT)]
_engine: dict[str, Any] = deepcopy(installed.TEMPLATES[0])
_engine["OPTIONS"]["builtins"].remove("core.teaching.campus.templatetags")
TEMPLATES = [_engine]
DASHBOARD_HOOKS = {hook: name for hook, name in installed.DASHBOARD_HOOKS.items() if not name.startswith(LEFT_OUT)}

DATABASES = {"default": {"ENGINE": "core.db.sqlite", "NAME": ":memory:", "CONN_MAX_AGE": None}}
KUBECTL = HELM = DIFF = ""
FETCH = {}  # the site makes no outside requests
FEATURES = frozenset()
SLEEP_AFTER = 120.0  # all clusters share one thread, so those of earlier exercises must not keep running

ROOT_URLCONF = "core.browser.urls"
STORAGES = installed.STORAGES | {"staticfiles": {"BACKEND": "core.browser.asgi.SiteStorage"}}
PLAY_URL = "../"  # relative to the prefix of the pages
FIRST_SCRIPT = "../socket.js"
SOCKET_CLOSED_ERROR = "builtins.ConnectionError"

_built = Path(os.environ.get("PLAY_BUILD") or installed.BASE_DIR)  # tests keep these files outside the checkout
EMPTY_DATABASE, OFFERED = _built / "empty.sqlite3", _built / "offered.json"
PARSED_EXERCISES = _built / "parsed"

# The seams
KEYS = "core.browser.keys.backend"
CLUSTER_AUTHORITY = "core.browser.keys.authority.ClusterAuthority"
BACKGROUND = {
    "pool": "core.browser.loop.Pool",
    "thread": "core.browser.background.Thread",
    "condition": "core.browser.background.Condition",
    "sleep": "core.browser.background.sleep",
    "thread_time": "core.browser.loop.thread_time",
    "exclusive": "core.browser.loop.exclusive",
    "event_loop": "core.browser.loop.Loop",
}
WAKEUPS = {
    "line": "core.browser.wakeups.line",
    "timers": "core.browser.background.Timers",
    "periodic": "core.browser.wakeups.PeriodicJob",
    "streams": "core.browser.wakeups.MemoryBridge",
    "state": "",  # there is no other process to share it with
    "status": "",
}
JOB_SERVICE = "core.browser.jobs.connect"
