"""`manage.py up`: start a whole instance, or one of its roles."""

import os
import platform
import signal
import socket
import sys
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, NoReturn

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError, connection
from django.utils.module_loading import import_string

from core.hosting.local_work import adopt_local_work
from core.hosting.logins import login_notice
from core.hosting.upgrades import upgrade_data
from core.lib.instance import instances, paths, programs, public
from core.lib.instance.environment import count, port, unusable, without_passwords
from core.lib.instance.progress import Progress
from core.lib.releases import VERSION_LINE
from core.management import checks
from core.management.commands.demo import create_if_missing
from core.models import Cluster
from core.models.schema import newer_migrations
from core.models.space import compact_at_start
from core.simulator.engine.creation.server_images import read_descriptions
from core.simulator.engine.lifecycle.addresses import web_url
from core.simulator.engine.lifecycle.kubeconfigs import keep_all
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.processes import redis_server, sizing
from core.simulator.processes.lifetime import HAS_DEATH_SIGNAL
from core.simulator.processes.limits import allow_open_files
from core.simulator.processes.supervisor import REDIS_ENVIRONMENT, STOP_SIGNALS, SUPERVISED_ROLES
from core.teaching.classes.expiry.retention import forget_the_old
from core.teaching.exercise_format.loading.private_uploads import restrict_unowned_runs
from core.web.dashboard.preloading import preload

MAKE_VARIABLES = {"--data": "DATA", "--port": "PORT", "--api-port": "API_PORT"}
DATA_IN_HELP = ".data" if paths.IS_CHECKOUT else str(paths.DEFAULT_DATA).replace("%", "%%")
NO_LOGIN = f"other machines can reach {{host}}, so create a login first: {paths.COMMAND} instructor NAME"
OR_ANOTHER = "stop it first, or choose another --data, --port and --api-port"


def checked_images(folder: Path) -> Path:
    """Return the folder if its image descriptions are valid. Raises CommandError."""
    if not folder.is_dir():
        raise CommandError(f"--images: {folder} is not a folder")
    try:
        read_descriptions(folder)
    except BadCluster as error:
        raise CommandError(f"--images: {error}") from None
    return folder


def add_address_arguments(parser: ArgumentParser) -> None:
    """Add the options that `doctor` also takes."""
    parser.add_argument("--host", help="address to listen on (default: 127.0.0.1)")
    parser.add_argument("--port", type=port, help="port of the dashboard (default: 8000)")
    parser.add_argument(
        "--api-port", type=port, metavar="PORT", help="HTTPS port of the Kubernetes API (default: 6443)"
    )


class Command(BaseCommand):
    help = "Start an instance: the database, Redis, the workers, the dashboard and the Kubernetes API. Ctrl-C stops it."
    requires_system_checks: list[str] = []

    def add_arguments(self, parser: ArgumentParser) -> None:
        add_address_arguments(parser)
        parser.add_argument(
            "--public-url",
            metavar="URL",
            help="URL at which other people open the dashboard; it is saved for later starts, and `none` clears it",
        )
        parser.add_argument(
            "--data", metavar="FOLDER", help=f"folder for the database and all other state (default: {DATA_IN_HELP})"
        )
        parser.add_argument("--labs", metavar="FOLDER", help="folder that contains your own labs and demo scripts")
        parser.add_argument("--images", metavar="FOLDER", help="folder with image descriptions for every new cluster")
        parser.add_argument(
            "--role",
            choices=SUPERVISED_ROLES,
            metavar="ROLE",
            help=f"run only one role, to spread an instance over several machines: {', '.join(SUPERVISED_ROLES)}",
        )
        parser.add_argument(
            "--web-processes", type=count, metavar="N", help="number of web processes (default: depends on the cores)"
        )
        parser.add_argument(
            "--worker-processes",
            type=count,
            metavar="N",
            help="number of workers (default: depends on the cores)",
        )
        parser.add_argument(
            "--no-demo", action="store_true", help="do not create the cluster `demo` when there is no cluster"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if options["role"] and (options["web_processes"] or options["worker_processes"]):
            raise CommandError("--role starts one process; leave out --web-processes and --worker-processes")
        self.adopt(options)
        if warning := allow_open_files():
            self.say(warning)
        paths.prepare_for_children()
        if options["role"]:
            self.prepare_role(options["role"])
            if options["role"] == "web":
                record_public_settings()
            run_role(options["role"])
            return
        self.warn(checks.check_file_system())
        checks.refuse_invalid_demos()
        if settings.IS_SHARED:
            require_accounts(shared_address())
            self.say(sharing_notice())
        elif notice := login_notice():
            self.say(notice)
        self.choose_size()
        data = settings.DATA_DIR
        try:
            instances.hold(data)
            check_ports(settings.HOST)
            server = checks.check_redis()
            self.warn(server, *checks.select_programs())
            redis = redis_server.prepare(data, server.path) if server.path else []
            instances.leave_note(settle())
            record_public_settings()
            prepare_certificate()
        except instances.AlreadyRunning:
            hint = make_hint(*MAKE_VARIABLES)
            raise CommandError(f"cluster-viz is already running on {running_there(data)}; {OR_ANOTHER}{hint}") from None
        except OSError as error:
            raise unusable(data, error) from None
        self.become_supervisor(redis, demo=not options["no_demo"])

    def prepare_role(self, role: str) -> None:
        """Run the checks and the upgrade for a role that was started by hand. For a supervised one, `up` has done so."""
        if programs.CHOSEN in os.environ:
            return
        checks.refuse_old_redis()
        if role == "beat":  # it uses only Redis
            return
        self.warn(checks.check_file_system(), *checks.select_programs())
        with database_errors():
            refuse_newer_database()
            upgrade_data(Progress(_log))
        connection.close()  # what is forked from here opens its own

    def warn(self, *results: checks.Result) -> None:
        for result in results:
            if result.status == "warning":
                self.say(f"warning: {result.message}")

    def choose_size(self) -> None:
        """Put the number of processes of each role into the environment, for the supervisor and its children."""
        cores = sizing.usable_cores()
        is_sqlite = connection.vendor == "sqlite"
        default = sizing.size_for(cores, sizing.usable_memory(), is_sqlite=is_sqlite, is_shared=settings.IS_SHARED)
        web, workers = settings.WEB_PROCESSES or default.web, settings.WORKER_PROCESSES or default.workers
        if web > 1 and not sizing.CAN_SHARE_PORTS:
            raise CommandError("only Linux spreads connections over several web processes; use --web-processes 1")
        settings.WEB_PROCESSES = web
        os.environ |= {sizing.WEB_VARIABLE: str(web), sizing.WORKER_VARIABLE: str(workers)}
        self.say(f"cores: {cores}; processes: {web} web, {workers} worker")

    def become_supervisor(self, redis: list[str], *, demo: bool) -> NoReturn:
        """Prepare the database, then exec the supervisor, which starts each process that was not forked here."""
        self.say(f"{VERSION_LINE} on Python {platform.python_version()}; preparing the database")
        command = [sys.executable, "-m", "core.simulator.processes.supervisor"]
        if redis:
            command += ["--redis", *redis]
        if demo:
            command.append("--demo")
        if HAS_DEATH_SIGNAL:
            command += self.fork_roles(redis, demo=demo)
        else:
            prepare_database()
            connection.close()
            self.prepare_handover(demo=demo)
        os.execv(command[0], command)

    def fork_roles(self, redis: list[str], *, demo: bool) -> list[str]:
        """Fork Redis and the roles, which starts them faster. Return the options that hand them to the supervisor."""
        from core.simulator.processes import prefork

        options = []
        if redis:
            options.append(
                prefork.fork_child("redis", lambda: os.execve(redis[0], redis, os.environ | REDIS_ENVIRONMENT))
            )
        is_prepared = prefork.run_in_background(prepare_database)
        prefork.import_for_web()
        preload()
        is_prepared()
        self.prepare_handover(demo=demo)
        if is_empty := demo and not Cluster.objects.exists():
            options.append(fork_demo_creation())
        options += prefork.fork_role("web", partial(run_role, "web"))
        prefork.import_for_workers()
        options += prefork.fork_role("worker", partial(run_role, "worker"))
        options.append(prefork.fork_child("beat", run_forked_beat))
        if demo and not is_empty:
            options.append(prefork.fork_child("demo", demonstrate))
        return options

    def prepare_handover(self, *, demo: bool) -> None:
        """From here on, Ctrl-C waits for the supervisor's handler: Python can swallow it while it forks or starts."""
        signal.pthread_sigmask(signal.SIG_BLOCK, STOP_SIGNALS)
        home = "" if demo else f"; open {web_url()}/"
        self.say(f"starting{home} (press Ctrl-C to stop)")

    def adopt(self, options: dict[str, Any]) -> None:
        """Check the folders. Start again if the settings lack an option, such as an abbreviated `--data`."""
        wanted = {
            "CLUSTER_VIZ_HOST": (options["host"], settings.HOST),
            "CLUSTER_VIZ_PORT": (options["port"], settings.WEB_PORT),
            "CLUSTER_VIZ_API_PORT": (options["api_port"], settings.API_PORT),
            sizing.WEB_VARIABLE: (options["web_processes"], settings.WEB_PROCESSES),
            sizing.WORKER_VARIABLE: (options["worker_processes"], settings.WORKER_PROCESSES),
            public.URL: (options["public_url"], os.environ.get(public.URL)),
            "CLUSTER_VIZ_DATA": (options["data"] and Path(options["data"]).expanduser().resolve(), settings.DATA_DIR),
        }
        if options["labs"]:
            folder = Path(options["labs"]).expanduser().resolve()
            if not folder.is_dir():
                raise CommandError(f"--labs: {folder} is not a folder")
            wanted["CLUSTER_VIZ_LABS"] = (folder, settings.LABS[0] if settings.LABS else "")
        if images := options["images"] or settings.IMAGES:
            wanted["CLUSTER_VIZ_IMAGES"] = (checked_images(Path(images).expanduser().resolve()), settings.IMAGES)
        changed = {name: str(value) for name, (value, current) in wanted.items() if value and value != current}
        if changed:
            os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], os.environ | changed)

    def say(self, text: str) -> None:
        self.stdout.write(f"{'up':>13} | {text}")
        self.stdout.flush()


def run_role(role: str) -> None:
    """Run one role in this process. Only the web role imports the servers, and only the others import the tasks."""
    if role == "web":
        from django.db import connections

        from core.simulator.jobs import launcher
        from core.simulator.processes import web
        from core.teaching.exams.timing import credit_restart

        launcher.fork_standby()
        credit_restart()
        connections.close_all()
        web.run_web()
        return
    from core.simulator.processes import worker

    if role == "beat":
        worker.run_beat()
    else:
        worker.run_worker()


def run_forked_beat() -> None:
    """Run Celery's beat in a fork, which shares its memory with the workers."""
    import_string("cluster_viz.beat.main")()


def prepare_certificate() -> None:
    """Create the API server's certificate first: web processes that start together would mix up their keys."""
    from core.simulator.processes import web

    web.prepare_certificate()


def fork_demo_creation() -> str:
    """Fork `demo`, and wait until it has created its cluster, so that the first page lists it."""
    from core.simulator.processes import prefork

    waiting, created = os.pipe()

    def run() -> None:
        create_if_missing(print)
        os.close(created)
        demonstrate()

    option = prefork.fork_child("demo", run)
    os.close(created)
    os.read(waiting, 1)  # also returns if the child fails
    os.close(waiting)
    return option


def demonstrate() -> None:
    """Run `demo`. It needs its own process, because it waits for the web process to start."""
    call_command("demo")


def settle() -> instances.Note:
    """Put the settings into the environment, for the children and for the note that leads other shells here."""
    os.environ |= {
        "CLUSTER_VIZ_DATA": str(settings.DATA_DIR),
        "CLUSTER_VIZ_HOST": settings.HOST,
        "CLUSTER_VIZ_PORT": str(settings.WEB_PORT),
        "CLUSTER_VIZ_API_PORT": str(settings.API_PORT),
    }
    return {name: os.environ[name] for name in (*instances.NOTED, programs.CHOSEN) if os.environ.get(name)}


def record_public_settings() -> None:
    """Keep them in the data folder, so that a restart without them still serves the public URL."""
    try:
        public.record(settings.DATA_DIR, settings.PUBLIC)
    except OSError as error:
        raise unusable(settings.DATA_DIR, error) from None


def shared_address() -> str:
    """Return the address at which other machines reach the instance."""
    return str(settings.PUBLIC.origin or ", ".join(settings.NAMES) or settings.HOST)


def sharing_notice() -> str:
    """What the operator of a shared instance needs to know."""
    notice = f"shared at {settings.PUBLIC.origin}" if settings.PUBLIC.origin else "shared"
    notice += "; visitors must log in"
    if settings.NAMES:
        notice += f" (`--public-url {public.NONE}` ends the sharing)"
    if not settings.SESSION_COOKIE_SECURE:
        notice += "; to protect passwords and cookies, use a TLS proxy and an https --public-url (docs/deployment.md)"
    return notice


def make_hint(*options: str) -> str:
    """Return how `make run` takes these options, to end a sentence with. An installation has no Makefile."""
    variables = " ".join(f"{MAKE_VARIABLES[option]}=…" for option in options)
    return f" (make run {variables})" if paths.IS_CHECKOUT else ""


def running_there(data: Path) -> str:
    """The instance that holds `data`, in words."""
    return instances.described(instances.note_of(data))


def check_ports(host: str) -> None:
    """CommandError before anything was started, rather than in the middle."""
    if settings.WEB_PORT == settings.API_PORT:
        raise CommandError(f"--port and --api-port are both {settings.WEB_PORT}; they must differ")
    check_port(host, settings.WEB_PORT, "--port")
    check_port(host, settings.API_PORT, "--api-port")


def check_port(host: str, port: int, option: str) -> None:
    """`option`: by which another can be chosen."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except OSError as error:
            raise CommandError(
                f"cannot listen on {host}:{port} ({error.strerror}); choose another with {option}{make_hint(option)}"
            ) from None


def prepare_database() -> None:
    """Make or migrate it. CommandError if it is newer than this program."""
    with database_errors():
        refuse_newer_database()
        compact_at_start(_log)
        upgrade_data(Progress(_log))
        forget_the_old()
        call_command("clearsessions")
        restrict_unowned_runs()
        adopt_local_work()
        keep_all()


def _log(text: str) -> None:
    print(f"{'up':>13} | {text}", flush=True)


def refuse_newer_database() -> None:
    """Raise CommandError if a newer version has migrated the database."""
    if unknown := newer_migrations():
        raise CommandError(
            f"the database {connection.settings_dict['NAME']} was written by a newer cluster-viz"
            f" ({', '.join(unknown)}); use that version, or choose another --data"
        )


@contextmanager
def database_errors() -> Iterator[None]:
    """Report a failure of the database in one line, without its password."""
    try:
        yield
    except (DatabaseError, ImproperlyConfigured) as error:
        reason = str(error).strip().partition("\n")[0]
        details = without_passwords(f"{connection.settings_dict['NAME']}: {reason}")
        remedy = "check DATABASE_URL and its server" if os.environ.get("DATABASE_URL") else "check the data folder"
        raise CommandError(f"cannot open the database {details}; {remedy}") from None
    except OSError as error:
        raise unusable(settings.DATA_DIR, error) from None


def require_accounts(host: str) -> None:
    """Check that a shared instance has an instructor who can log in. Raises CommandError."""
    try:
        if get_user_model()._default_manager.filter(is_staff=True, is_active=True).exists():
            return
    except DatabaseError:  # there is none yet
        pass
    finally:
        connection.close()  # what is forked from here opens its own
    raise CommandError(NO_LOGIN.format(host=host))
