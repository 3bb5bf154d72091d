"""Settings, read from the environment; the embedded default needs none.

`CLUSTER_VIZ_DATA` names the folder of the database, the Redis files, the certificates and the secret key (default:
core.lib.instance.paths). `DATABASE_URL` and `REDIS_URL` replace the embedded SQLite and Redis, for several machines.
"""

import os
import socket
import sys
from pathlib import Path
from typing import Any

from cluster_viz import options
from cluster_viz.fetching import parse_allowlist
from cluster_viz.secrets import secret_key
from core.lib.instance import environment, instances, paths, programs, public
from core.lib.instance.broker import broker_url, channel_prefix
from core.lib.language import speech

BASE_DIR = paths.ROOT
DATA_DIR = environment.data_folder(paths.DEFAULT_DATA)
HOST = os.environ.get("CLUSTER_VIZ_HOST", "127.0.0.1")
WEB_PORT = environment.port_of("CLUSTER_VIZ_PORT", "8000")
API_PORT = environment.port_of("CLUSTER_VIZ_API_PORT", "6443")

try:
    SECRET_KEY = secret_key(DATA_DIR)
except OSError as error:
    raise environment.unusable(DATA_DIR, error) from None
DEBUG = os.environ.get("CLUSTER_VIZ_DEBUG") == "1"
STRICT = os.environ.get("CLUSTER_VIZ_STRICT") == "1"

PUBLIC = public.load(DATA_DIR, os.environ)  # the public URL and CLUSTER_VIZ_HOSTS (docs/deployment.md)
NAMES = [*PUBLIC.hosts, PUBLIC.origin.host] if PUBLIC.origin else PUBLIC.hosts
# Other machines can reach the instance, directly or through a proxy, so visitors must log in.
IS_SHARED = bool(NAMES) or HOST not in ("127.0.0.1", "localhost", "::1")
ALLOWED_HOSTS = ["127.0.0.1", "localhost", "[::1]", *NAMES, "*" if HOST in ("0.0.0.0", "::") else HOST]
CSRF_TRUSTED_ORIGINS = [f"https://{name}" for name in PUBLIC.hosts] + ([str(PUBLIC.origin)] if PUBLIC.origin else [])
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = PUBLIC.origin is not None and PUBLIC.origin.scheme == "https"
CSRF_COOKIE_HTTPONLY = True  # cookies ignore ports, so the scripts of a page on a forwarded port could read it

# daphne's WebSockets have a compiled helper for what browsers send, which is nothing here: 1.4 MiB in each process.
os.environ.setdefault("AUTOBAHN_USE_NVX", "0")
# `websockets` reads these at import. They leave the limit on a handshake to core.kubernetes.apiserver.http.serve.HEAD_MAX.
os.environ.setdefault("WEBSOCKETS_MAX_LINE_LENGTH", "65536")
os.environ.setdefault("WEBSOCKETS_MAX_NUM_HEADERS", "16384")
# Loading the daphne app imports Twisted, which is a third of the time that a short command takes.
SKIPS_DAPHNE = (
    bool(instances.OWN.intersection(sys.argv[1:2]))
    or sys.argv[1:] == ["up", "--role", "beat"]
    # Without arguments, this may be another program that imports the settings.
    or (len(sys.argv) > 1 and options.asks_for_help(sys.argv[1:]) and "runserver" not in sys.argv)
)
INSTALLED_APPS = [
    *([] if SKIPS_DAPHNE else ["daphne"]),  # first: it replaces the `runserver` of staticfiles with an ASGI server
    "django.contrib.admin",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "channels",
    "django_htmx",
    "core",
]
MIDDLEWARE = [
    "django.middleware.security.SecurityMiddleware",
    "django.middleware.gzip.GZipMiddleware",
    "core.web.common.security.content_security_policy",
    "core.web.common.languages.interpreter",
    "core.web.common.trouble.Unwritable",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "core.web.common.security.csrf_token_for_scripts",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "core.web.common.guards.middleware.check_permissions",
    "core.web.dashboard.hidden_names.hide_names",
    "core.web.dashboard.live_drill_clock.use_live_drill_clock",
    "core.web.common.body_refusals.body_refusals",
    "core.teaching.classes.student_work.student_views.resume_in_turn",
]
MESSAGE_STORAGE = "core.web.common.messages.DistinctStorage"
DATA_UPLOAD_MAX_MEMORY_SIZE = (
    8 * 1024 * 1024
)  # of a form without its files: the editor's limit (core.web.common.body_limits)
FILE_UPLOAD_HANDLERS = [
    "core.web.common.uploads.MemoryUploadHandler",
    "django.core.files.uploadhandler.TemporaryFileUploadHandler",
]
SESSION_ENGINE = "core.web.common.access.sessions"
KEYS = "core.lib.kubeadm.native_keys"
CLUSTER_AUTHORITY = "core.kubernetes.apiserver.http.signing.ClusterAuthority"
ROOT_URLCONF = "cluster_viz.urls"
ASGI_APPLICATION = "cluster_viz.asgi.application"
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [paths.TEMPLATES],
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
            ],
            "builtins": [
                "django.templatetags.i18n",
                "core.teaching.campus.templatetags",
                "core.web.dashboard.templatetags.addresses",
                "core.web.dashboard.templatetags.extensions",
                "core.web.dashboard.templatetags.formatting",
                "core.web.dashboard.templatetags.navigation",
                "core.web.dashboard.templatetags.translation",
                "core.web.dashboard.templatetags.glossary",
                "core.teaching.parsing.translations",
            ],
        },
    },
]
DASHBOARD_HOOKS = {  # what labs and classes add to the dashboard (core.web.common.hooks)
    "assumptions_panel": "core.teaching.applications.views.panel.panel_of",
    "before_reset": "core.teaching.labs.views.lock_predictions",
    "on_restore": "core.teaching.runs.record_store.store_restore",
    "checkpoint_title": "core.teaching.checkpoint_titles.with_titles_of",
    "demo_scripts": "core.teaching.demos.script_registry.offered",
    "exercise_fragment": "core.teaching.links.access.exercise_fragment",
    "expected_failures": "core.teaching.labs.withheld_incidents.expected_failures",
    "has_hidden_cause": "core.teaching.labs.withheld_incidents.has_hidden_cause",
    "has_open_prediction": "core.teaching.labs.withheld_incidents.has_open_prediction",
    "holds_download": "core.teaching.runs.downloads.holds_download",
    "lab_page_watcher": "core.teaching.classes.student_work.notices.watcher.watching",
    "lab_progress": "core.teaching.learning_path.overview.Overview",
    "packed_input": "core.teaching.applications.views.stored_input.pack",
    "request_team_comparison": "core.teaching.classes.live_drills.debrief.chain.request_for_team",
    "student_home": "core.teaching.classes.student_work.student_views.home_url",
    "withheld_incidents": "core.teaching.labs.withheld_incidents.withheld_incidents",
}
RUN_OFFERS_MANUAL_ROLES = "core.teaching.runs.result.run_offers_manual_roles"  # faults import no labs
LOGIN_URL = "login"
# What needs a server. Pages offer only the features in this set. `clients` are programs such as your own kubectl.
FEATURES = frozenset(["classes", "clients", "sharing", "uploads", "workers"])
# A site lists its exercises and demos here, each with the reason why it cannot run there, or an empty string.
NEEDS_INSTALLATION: dict[str, dict[str, str]] = {"exercises": {}, "demos": {}}
# The `play/` of the static site for which links are written. If it is empty, they lead to this installation.
PLAY_URL = f"{site}play/" if (site := environment.site_url_of("CLUSTER_VIZ_SITE_URL")) else ""
PARSED_EXERCISES: Path | None = None  # the folder in which the build of a site stores its parsed exercises
FIRST_SCRIPT = ""  # a static file that every page loads before its other scripts
SOCKET_CLOSED_ERROR = "autobahn.exception.Disconnected"  # what the server raises for a message to a closing WebSocket

# Where `install_clients` puts kubectl and Helm. A private instance also looks on the PATH.
CLIENTS_DIR = DATA_DIR / paths.CLIENTS
PROGRAM_CANDIDATES = {
    name: programs.candidates(name, CLIENTS_DIR, is_shared=IS_SHARED) for name in ("kubectl", "helm", "diff")
}
_programs = programs.in_use(PROGRAM_CANDIDATES, DATA_DIR)
# The kubectl that works in the page's terminal (core.terminal.kubectl.cli.binary); without one the verbs built in there do.
KUBECTL = _programs["kubectl"]
DIFF = _programs["diff"]  # for the real `kubectl diff`
# Whether the built-in kubectl answers a class's common reads and `apply` (core.terminal.kubectl.cli.verified_forms).
BUILT_IN_READS = environment.is_on("CLUSTER_VIZ_BUILT_IN_READS")
# The Helm of the page's terminal (core.terminal.kubectl.helm). Without one, the `helm` command says how to get it.
HELM = _programs["helm"]
# The URL prefixes that a learner's browser fetches for the terminal, each with its target (core.terminal.kits.allowlist).
FETCH = parse_allowlist(os.environ.get("CLUSTER_VIZ_FETCH", "default"))

# Idle wall-clock seconds after which any cluster is suspended. If unset, only the clusters of a class are suspended.
SLEEP_AFTER = environment.seconds_of("CLUSTER_VIZ_SLEEP", "minutes")

# Idle wall-clock seconds after which a class is deleted with its grades (core.teaching.classes.expiry.retention).
KEEP_CLASSES = environment.seconds_of("CLUSTER_VIZ_KEEP", "days")
# The same for what holds no graded work: a class's submitted clusters and live drills, and resilience runs.
KEEP_IDLE = environment.seconds_of("CLUSTER_VIZ_KEEP", "days", "180")

# Labs of one's own, besides those that ship (core.teaching.exercise_format.loading.registry).
LABS = [Path(folder)] if (folder := os.environ.get("CLUSTER_VIZ_LABS")) else []
# Image descriptions for every new cluster (core.simulator.engine.creation.server_images).
IMAGES = Path(folder) if (folder := os.environ.get("CLUSTER_VIZ_IMAGES")) else None

# SQLite: IMMEDIATE, because a deferred transaction that reads first fails with "database is locked" the moment another
# process writes; FULL, because the simulated etcd promises that what it acknowledged survives a power cut.
SQLITE = {
    "ENGINE": "core.db.sqlite",
    "NAME": DATA_DIR / environment.DATABASE,
    "CONN_MAX_AGE": None,  # opening one anew for each task would cost as much as a small task
    "OPTIONS": {
        "transaction_mode": "IMMEDIATE",
        "timeout": 20,
        "init_command": (
            "PRAGMA page_size=1024;"  # of a new database; a commit writes a whole page for each index that it changes
            " PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA busy_timeout=20000;"
            " PRAGMA fullfsync=ON;"  # on macOS, a plain fsync leaves the data in the drive's cache
            " PRAGMA temp_store=MEMORY;"  # for the pages that a savepoint can restore
            " PRAGMA journal_size_limit=41943040;"  # the log shrinks back to 40 MiB after a burst of writes
            " PRAGMA secure_delete=FAST;"  # free pages are not overwritten; core.models.space removes them from the file
        ),
    },
    # A file as in production: threads share a database in memory under other rules, and are refused where this waits.
    "TEST": {"NAME": DATA_DIR / "test.sqlite3"},
}
if url := os.environ.get("DATABASE_URL"):
    DATABASES: dict[str, Any] = {"default": environment.database_url(url)}
else:
    DATABASES = {"default": SQLITE}
# The most PostgreSQL connections that the threads of one process share (core.db.postgresql).
DATABASE_POOL = environment.count_of("CLUSTER_VIZ_DATABASE_POOL", least=2) or 10
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

# If these are None, `up` chooses (core.simulator.processes.sizing).
WEB_PROCESSES = environment.count_of("CLUSTER_VIZ_WEB_PROCESSES")
WORKER_PROCESSES = environment.count_of("CLUSTER_VIZ_WORKER_PROCESSES")

# Several workers on one machine need names of their own.
WORKER_NAME = os.environ.get("CLUSTER_VIZ_WORKER") or socket.gethostname()

# The parts that need threads, Redis or other processes (docs/internals/seams.md).
BACKGROUND = {
    "pool": "concurrent.futures.ThreadPoolExecutor",
    "thread": "threading.Thread",
    "condition": "threading.Condition",
    "sleep": "time.sleep",
    "thread_time": "time.thread_time",
    "exclusive": "contextlib.nullcontext",
    "event_loop": "asyncio.SelectorEventLoop",
}
WAKEUPS = {
    "line": "core.simulator.processes.wakeups.line",
    "timers": "core.simulator.processes.timers.Timers",
    "periodic": "core.simulator.periodic.JobThread",
    "streams": "core.simulator.processes.redis_clients.RedisBridge",
    "state": "core.simulator.processes.redis_clients.Transactions",
    "status": "core.simulator.processes.redis_clients.broker_status",
}
JOB_SERVICE = "core.simulator.jobs.launcher.connect"

REDIS_URL = environment.redis_url(DATA_DIR)
CELERY_BROKER_URL = broker_url(REDIS_URL)
# Connections live as long as CONN_MAX_AGE says; left alone, Celery would close them before and after each task.
CELERY_DB_REUSE_MAX = 2**31

# What a commit announces to the other processes (core.simulator.processes.announcements). It is not the default layer,
# where each
# socket would have a channel of its own and so need Redis to open: sockets are fed by one tail per process
# (core.journal.tail), not by group_send, so that pictures stay live while Redis is away.
CHANNEL_PREFIX = channel_prefix(REDIS_URL)
CHANNEL_LAYERS = {
    "announcements": {
        "BACKEND": "channels_redis.pubsub.RedisPubSubChannelLayer",
        "CONFIG": {"hosts": [REDIS_URL], "prefix": CHANNEL_PREFIX},
    }
}

STATIC_URL = "/static/"  # the same below every address that a link gives
STATICFILES_DIRS = [paths.STATIC]
STATIC_ROOT = DATA_DIR / "static"
STATICFILES_FINDERS = [
    "core.web.common.static_versions.VersionedFinder",
    "django.contrib.staticfiles.finders.AppDirectoriesFinder",
]
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "core.web.common.static_versions.VersionedStorage"},
}
USE_TZ = True
TIME_ZONE = "UTC"
LANGUAGE_CODE = speech.ENGLISH
LANGUAGES = list(speech.LANGUAGES.items())
LOCALE_PATHS = [speech.LOCALE]
FORMAT_MODULE_PATH = "cluster_viz.locale"

# Whatever goes wrong is told on the terminal, in production as in development.
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {
        "line": {
            "class": "core.lib.instance.escaping.EscapingFormatter",
            "format": "%(levelname)s %(name)s: %(message)s",
        }
    },
    "handlers": {"terminal": {"class": "logging.StreamHandler", "formatter": "line"}},
    "root": {"handlers": ["terminal"], "level": "WARNING"},  # where the root has no handler, Celery adds its own
    "loggers": {
        "django": {"handlers": ["terminal"], "level": "ERROR", "propagate": False},
        # Its receiver reports a missing Redis as a traceback a second; core.simulator.processes.wakeups says it in one
        # sentence.
        "channels_redis": {"handlers": [], "level": "CRITICAL", "propagate": False},
    },
}
