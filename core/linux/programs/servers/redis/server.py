"""The main process of redis-server: it starts, saves, follows its primary and stops."""

from collections.abc import Sequence
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.programs.dns_messages import is_address
from core.linux.programs.resolver import resolve
from core.linux.programs.servers import OWN_BINARY
from core.linux.programs.servers.lifecycle import is_running, log, publish, published, report_ignored, start_running
from core.linux.programs.servers.redis.protocol import RedisError, call
from core.linux.programs.servers.redis.settings import Reader
from core.linux.programs.servers.redis.store import Store, note, records_in

CONNECT_SECONDS, LINK_SECONDS = 5, 60
QUICK_ATTEMPTS, LATER_PAUSE = 10, 10
"""Redis tries to reach its primary every second. The simulator does so ten times, and then every ten seconds."""


def main(system: System) -> int:
    """Run until a signal or SHUTDOWN."""
    if not is_running(system) and (status := _start(system)) is not None:
        return status
    while True:
        plan = system.once(lambda: _plan(system.state))
        signals, now = system.take_signals(), system.time()
        if signals or plan["stop"]:
            if _shut_down(system, signals, plan["stop"]):
                return 0
        elif plan["save at"] is not None and plan["save at"] <= now:
            note(system, system.update(lambda: Store(system).save()) or "DB saved on disk")
        elif plan["link"] and plan["link"]["to"] != plan["primary"]:
            _disconnect(system, plan["link"], "")
        elif plan["primary"] and not plan["link"] and plan["retry at"] <= now:
            _connect(system, plan["primary"])
        else:
            _wait(system, plan, now)
        system.commit()


def _start(system: System) -> int | None:
    arguments, application = list(system.argv[1:]), system.spec.application
    if arguments[:1] in (["-v"], ["--version"]):
        system.print(f"Redis server v={application['version']}")
        return 0
    if "--sentinel" in arguments:
        system.not_simulated("Redis Sentinel")
    if not application["known"] and arguments and arguments[0][:1] != "-" and not system.kind_of(arguments[0]):
        system.exec(system.argv, program=OWN_BINARY)  # the file is one of the unknown image's own
    reader = Reader(system)
    try:
        reader.read_arguments(arguments)
        system.chdir(reader.settings["dir"])
    except (RedisError, SystemCallError) as error:
        log(
            system,
            str(error) if isinstance(error, RedisError) else f"Can't chdir to '{reader.settings['dir']}': {error}",
        )
        return 1
    settings = reader.settings | {"dir": system.getcwd()}
    if settings["daemonize"] == "yes" and "is daemon" not in system.state:
        system.fork({"is daemon": True}, dict.fromkeys(range(3)))
        return 0
    publish(system, settings=settings, data={}, used=0, changes=0, saved=system.time(), replicas={}, failures=0)
    note(system, "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo")
    report_ignored(system, "settings", reader.ignored)
    if problem := system.update(lambda: _open(system, settings)):
        note(system, problem, "#")
        return 1
    note(system, "Server initialized")
    note(system, "Ready to accept connections tcp")
    start_running(system)
    return None


def _open(system: System, settings: dict[str, str]) -> str:
    port, wanted = int(settings["port"]), [each.lstrip("-") for each in settings["bind"].split(" ")]
    for address in ["0.0.0.0"] if {"*", "0.0.0.0"} & set(wanted) else filter(is_address, wanted):
        try:
            if port:
                system.listen(port, "redis/connection", address=address)
        except SystemCallError as error:
            return f"Warning: Could not create server TCP listening socket {address}:{port}: bind: {error}"
    try:
        Store(system).load()
    except ValueError:
        return "Wrong signature trying to load DB from file (cluster-viz reads only the files that it wrote)"
    except SystemCallError as error:
        return f"Can't open or create the data files in {settings['dir']}: {error}"
    return ""


def _plan(state: dict[str, Any]) -> dict[str, Any]:
    """Return what the main process has to attend to. It wakes when this changes."""
    rules = [int(each) for each in state["settings"]["save"].split(" ") if each]
    due = [
        max(after, 1) for after, least in zip(rules[::2], rules[1::2], strict=True) if state["changes"] >= max(least, 1)
    ]
    return {
        "save at": state["saved"] + min(due) if due else None,
        "primary": state["settings"]["replicaof"],
        "link": state.get("link"),
        "retry at": state.get("retry_at", 0),
        "stop": state.get("stop"),
    }


def _wait(system: System, plan: dict[str, Any], now: float) -> None:
    link = plan["link"]
    times = [plan["save at"], plan["retry at"] if plan["primary"] and not link else None]
    timeout = min((each - now + 0.001 for each in times if each is not None), default=None)
    try:
        fd = link["fd"] if link else None
        if system.wait_for_update(lambda: _plan(system.state) != plan, fd, timeout, keepalive=LINK_SECONDS):
            _receive(system, link)
    except SystemCallError, ValueError:
        _disconnect(system, link, "Connection with master lost.")


def _receive(system: System, link: dict[str, Any]) -> None:
    """The primary repeats a batch until it is acknowledged, so each has a number."""
    number, _, line = system.read_line(link["fd"], timeout=LINK_SECONDS).partition(" ")
    records = records_in(line)
    if number != link["batch"]:
        system.update(lambda: Store(system).apply(records))
        publish(system, link=link | {"batch": number}, failures=0)
        if not link["batch"]:
            note(system, "MASTER <-> REPLICA sync: Finished with success")
    system.write(f"{number}\n", link["fd"])


def _connect(system: System, primary: str) -> None:
    host, _, port = primary.rpartition(" ")
    settings, fd = published(system, "settings"), -1
    note(system, f"Connecting to MASTER {host}:{port}")
    try:
        if not (addresses := resolve(system, host)):
            raise RedisError(f"Unable to connect to MASTER: {host}: Name or service not known")
        note(system, "MASTER <-> REPLICA sync started")
        fd = system.connect(addresses[0], int(port), timeout=CONNECT_SECONDS)
        steps = [["auth", settings["masterauth"]]] * bool(settings["masterauth"]) + [["psync", settings["port"], "-1"]]
        for words in steps:
            if isinstance(reply := call(system, fd, words, CONNECT_SECONDS), RedisError):
                raise RedisError(f"Unexpected reply to {words[0].upper()} from master: -{reply}")
        system.write("\n", fd)
    except RedisError as error:
        _disconnect(system, {"fd": fd}, str(error))
    except SystemCallError as error:
        is_timeout = error.errno == Errno.ETIMEDOUT
        message = (
            "Timeout connecting to the MASTER..." if is_timeout else f"Error condition on socket for SYNC: {error}"
        )
        _disconnect(system, {"fd": fd}, message)
    else:
        publish(system, link={"to": primary, "fd": fd, "batch": ""})


def _disconnect(system: System, link: dict[str, Any], message: str) -> None:
    system.close(link["fd"])
    failures = published(system, "failures") + 1 if message else 0
    pause = 0 if not message else 1 if failures < QUICK_ATTEMPTS else LATER_PAUSE
    publish(system, link=None, failures=failures, retry_at=system.time() + pause)
    if message:
        note(system, message, "#")


def _shut_down(system: System, signals: Sequence[int], how: str | None) -> bool:
    """Redis refuses to stop if it cannot save."""
    if signals:
        note(system, f"Received SIG{Signal(signals[0]).name} scheduling shutdown...")
    note(system, "User requested shutdown...")
    if how == "save" or (how != "nosave" and published(system, "settings")["save"]):
        if problem := system.update(lambda: Store(system).save()):
            note(system, problem, "#")
            note(system, "Error trying to save the DB, can't exit.", "#")
            publish(system, stop=None)
            return False
        note(system, "DB saved on disk")
    note(system, "Redis is now ready to exit, bye bye...", "#")
    return True
