"""The thread that serves one client of Redis, or one replica."""

from contextlib import suppress
from fnmatch import fnmatchcase
from functools import partial
from typing import Any

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.kernel.task import LOOPBACK
from core.linux.programs.servers.redis.commands import COMMANDS, SYNTAX, integer, wrong_arity
from core.linux.programs.servers.redis.names import REAL_COMMANDS
from core.linux.programs.servers.redis.protocol import (
    MESSAGE_MAX,
    OK,
    Incomplete,
    RedisError,
    Reply,
    Status,
    decode_command,
    encode,
    read_more,
)
from core.linux.programs.servers.redis.server import LINK_SECONDS
from core.linux.programs.servers.redis.settings import DEFAULTS, OLD_NAMES
from core.linux.programs.servers.redis.store import DATABASES, FLUSHES, Store, note, to_line
from core.linux.programs.servers.redis.values import declarations, normalized
from core.linux.programs.servers.web import client_of

Session = dict[str, Any]
CPU_SECONDS, REPEAT_SECONDS = 0.00005, 2
CHANGE_SERVER = ("config", "replicaof", "slaveof", "shutdown", "save", "bgsave", *FLUSHES)
FIXED = ("bind", "daemonize", "dir", "port", "replicaof")
NO_PASSWORD = (
    "ERR AUTH <password> called without any password configured for the default user. "
    "Are you sure your configuration is correct?"
)
DENIED = "DENIED Redis is running in protected mode because protected mode is enabled and no password is set."
REFUSALS = {
    # how an error reply starts → its reason
    "-NOAUTH": ServerReason(ReasonKind.NO_LOGIN, "requirepass"),
    "-WRONGPASS": ServerReason(ReasonKind.WRONG_LOGIN, "requirepass"),
    "-ERR AUTH <password>": ServerReason(ReasonKind.UNUSED_LOGIN, "requirepass"),
    "-DENIED": ServerReason(ReasonKind.OPTION, "protected-mode"),
    "-READONLY": ServerReason(ReasonKind.OPTION, "replicaof"),
    "-OOM command": ServerReason(ReasonKind.OPTION, "maxmemory"),
    "-OOM cluster-viz": ServerReason(ReasonKind.NOT_SIMULATED),
    "-ERR cluster-viz": ServerReason(ReasonKind.NOT_SIMULATED),
}


def main(system: System) -> None:
    """Run commands until the client closes the connection."""
    with suppress(SystemCallError):
        for session in system.loop(buffer="", database=0, is_authenticated=False):
            try:
                system.work(session["buffer"].count("\n") // 64)
                words, end = decode_command(session["buffer"])
            except Incomplete as incomplete:
                missing = min(incomplete.end, MESSAGE_MAX) - len(session["buffer"])
                if len(session["buffer"]) > MESSAGE_MAX or not (data := read_more(system, CONNECTION_FD, missing)):
                    return
                session["buffer"] += data
                continue
            except RedisError as error:
                return system.write(encode(RedisError(f"ERR {error}")), CONNECTION_FD)
            session["buffer"] = session["buffer"][end:]
            if words and not _serve(system, session, words[0].lower(), words[1:]):
                return


def _serve(system: System, session: Session, name: str, args: list[str]) -> bool:
    """Answer a command, and return whether the connection goes on."""
    if name in ("post", "host:"):  # Redis drops a client that speaks HTTP
        system.give_reason(ServerReason(ReasonKind.OTHER_PROTOCOL, "Redis"))
        return False
    is_write = name in CHANGE_SERVER or (name in COMMANDS and COMMANDS[name].writes)
    expires = name in COMMANDS and system.once(lambda: _has_expiry(system, session, args))
    action = partial(_reply, system, dict(session, buffer=""), name, args)
    reply, changed = system.update(action) if is_write or expires else system.once(action)
    session |= {key: changed[key] for key in ("database", "is_authenticated")}
    system.compute(CPU_SECONDS)
    if name == "shutdown" and reply[0] == "+":
        return False
    _give_reason(system, session, name, reply)
    system.write(reply, CONNECTION_FD)
    if name == "psync" and reply[0] == "+":
        _feed_replica(system, args[0][:5])
    return name != "quit" and not (name == "psync" and reply[0] == "+")


def _give_reason(system: System, session: Session, name: str, reply: str) -> None:
    """A refused login stays the reason until one succeeds. An error in a command is no failure of the call."""
    refusal = (
        next((each for start, each in REFUSALS.items() if reply.startswith(start)), None) if reply[0] == "-" else None
    )
    if refusal and refusal.kind == ReasonKind.NOT_SIMULATED:
        refusal = refusal._replace(about=name.upper())
    if name == "auth":
        session["has_failed_login"] = refusal is not None
        system.give_reason(refusal)
    elif refusal and not session.get("has_failed_login"):
        system.give_reason(refusal)


def _has_expiry(system: System, session: Session, keys: list[str]) -> bool:
    """The reply for such a key changes with time, so a probe or a loop must not take it for granted."""
    data = system.server["data"].get(str(session["database"]), {})
    return any(key in data and data[key][2] is not None for key in keys)


def _reply(system: System, session: Session, name: str, args: list[str]) -> list[Any]:
    try:
        return [encode(_run(Store(system), session, name, args)), session]
    except RedisError as error:
        return [encode(error), session]


def _run(store: Store, session: Session, name: str, args: list[str]) -> Reply:
    settings, system = store.settings, store.system
    if settings["protected-mode"] == "yes" and not (settings["requirepass"] or client_of(system).startswith(LOOPBACK)):
        raise RedisError(DENIED)
    if name not in REAL_COMMANDS:
        given = "".join(f"'{word[:128]}' " for word in args[:8])
        raise RedisError(f"ERR unknown command '{name[:128]}', with args beginning with: {given}")
    if settings["requirepass"] and not session["is_authenticated"] and name not in ("auth", "quit"):
        raise RedisError("NOAUTH Authentication required.")
    if name in COMMANDS or name in FLUSHES:
        record = [session["database"], round(system.time() * 1000), [name, *args]]
        if name in COMMANDS and not COMMANDS[name].writes:
            return store.run(record)
        if settings["replicaof"] and settings["replica-read-only"] == "yes":
            raise RedisError("READONLY You can't write against a read only replica.")
        return store.write(record)
    if name not in SERVER_COMMANDS:
        raise _not_simulated(system, f"the Redis command {name.upper()}")
    least, most, run = SERVER_COMMANDS[name]
    if not least <= len(args) <= most:
        raise wrong_arity(name)
    return run(store, session, *args)


def _not_simulated(system: System, what: str) -> RedisError:
    system.warn(f"{what} is not simulated")
    return RedisError(f"ERR cluster-viz: {what} is not simulated")


def _authenticate(store: Store, session: Session, *words: str) -> Reply:
    password = store.settings["requirepass"]
    if not password and len(words) == 1:
        raise RedisError(NO_PASSWORD)
    if password not in ("", words[-1]) or words[:-1] not in ((), ("default",)):
        raise RedisError("WRONGPASS invalid username-password pair or user is disabled.")
    session["is_authenticated"] = True
    return OK


def _select(store: Store, session: Session, number: str) -> Reply:
    if not 0 <= integer(number) < DATABASES:
        raise RedisError("ERR DB index is out of range")
    session["database"] = int(number)
    return OK


def _change(store: Store, changes: dict[str, list[str]]) -> Reply:
    """Change all the settings, or none."""
    values = {}
    try:
        for name, words in changes.items():
            values[name] = normalized(declarations()[name], words)
            if name not in DEFAULTS:
                raise _not_simulated(store.system, f"CONFIG SET {name}")
        store.settings = store.state["settings"] = store.settings | values
        if values.get("appendonly") == "yes":
            store.rewrite_log()
    except (ValueError, SystemCallError) as error:
        raise RedisError(f"ERR CONFIG SET failed (possibly related to argument '{name}') - {error}") from None
    return OK


def _config(store: Store, session: Session, action: str, *words: str) -> Reply:
    names, action = [OLD_NAMES.get(word.lower(), word.lower()[:256]) for word in words], action.lower()
    if action not in ("get", "set"):
        raise _not_simulated(store.system, f"CONFIG {action.upper()[:20]}")
    if not words or (action == "set" and len(words) % 2):
        raise wrong_arity(f"config|{action}")
    if action == "get":
        if missing := [name for name in names if name in declarations() and name not in DEFAULTS]:
            raise _not_simulated(store.system, f"CONFIG GET {missing[0]}")
        found = (pair for pair in store.settings.items() if any(fnmatchcase(pair[0], name) for name in names))
        return [word for pair in found for word in pair]
    for name in names[::2]:
        if name not in declarations():
            raise RedisError(f"ERR Unknown option or number of arguments for CONFIG SET - '{name}'")
        if name in FIXED:
            raise _not_simulated(store.system, f"CONFIG SET {name}")
    return _change(store, {name: [value] for name, value in zip(names[::2], words[1::2], strict=True)})


def _save(store: Store, reply: Status) -> Reply:
    if problem := store.save():
        raise RedisError(f"ERR {problem}")
    return reply


def _stop(store: Store, session: Session, *options: str) -> Reply:
    how = " ".join(word for word in map(str.lower, options) if word != "now")
    if "force" in how or "abort" in how:
        raise _not_simulated(store.system, "SHUTDOWN with FORCE or ABORT")
    if how not in ("", "save", "nosave"):
        raise RedisError(SYNTAX)
    store.state["stop"] = how or "default"
    return OK


def _role(store: Store, session: Session) -> Reply:
    host, _, port = store.settings["replicaof"].rpartition(" ")
    if port:
        return ["slave", host, int(port), "connected" if store.state.get("link") else "connect", 0]
    return ["master", 0, [[each["ip"], each["port"], "0"] for each in store.state["replicas"].values()]]


def _info(store: Store, session: Session, *titles: str) -> Reply:
    state, settings = store.state, store.settings
    host, _, port = settings["replicaof"].rpartition(" ")
    link = {"master_host": host, "master_port": port, "master_link_status": "up" if state.get("link") else "down"}
    replicas = [f"ip={each['ip']},port={each['port']},state=online" for each in state["replicas"].values()]
    sections: dict[str, dict[str, Any]] = {
        "Server": {"redis_version": store.system.spec.application["version"], "tcp_port": settings["port"]},
        "Memory": {"used_memory": state["used"], "maxmemory": settings["maxmemory"]},
        "Persistence": {"loading": 0, "rdb_changes_since_last_save": state["changes"]},
        "Replication": {
            "role": "slave" if port else "master",
            **(link if port else {}),
            "connected_slaves": len(replicas),
        },
        "Keyspace": {f"db{number}": f"keys={len(keys)}" for number, keys in state["data"].items() if keys},
    }
    sections["Replication"] |= {f"slave{number}": each for number, each in enumerate(replicas)}
    asked = {title.lower() for title in titles} or {"default"}
    wanted = {
        title: rows for title, rows in sections.items() if asked & {"all", "default", "everything", title.lower()}
    }
    return "\r\n".join(
        f"# {title}\r\n" + "".join(f"{k}:{v}\r\n" for k, v in rows.items()) for title, rows in wanted.items()
    )


def _feed_replica(system: System, port: str) -> None:
    """Send a snapshot, and then each batch of changes until the replica acknowledges it. No timer runs in between."""
    key, replica = str(system.pid), {"ip": client_of(system), "port": port, "backlog": None, "size": 0}

    def has_changes() -> bool:
        return bool(system.server["replicas"][key]["backlog"] != [])

    def take() -> str:
        own = system.server["replicas"][key]
        records, own["backlog"], own["size"] = own["backlog"] or Store(system).snapshot(), [], 0
        return to_line(records)

    system.update(lambda: system.server["replicas"].update({key: replica}))
    note(system, f"Replica {replica['ip']}:{port} asks for synchronization")
    with suppress(SystemCallError):
        system.read_line(CONNECTION_FD, timeout=LINK_SECONDS)
        for state in system.loop(batch=0):
            if system.wait_for_update(has_changes, CONNECTION_FD, keepalive=LINK_SECONDS):
                if not system.read(CONNECTION_FD):
                    break
                continue
            state["batch"] += 1
            _deliver(system, state["batch"], system.update(take))
    system.update(lambda: system.server["replicas"].pop(key) and None)
    note(system, f"Connection with replica {replica['ip']}:{port} lost.")


def _deliver(system: System, number: int, line: str) -> None:
    for _ in range(LINK_SECONDS // REPEAT_SECONDS):
        system.write(f"{number} {line}", CONNECTION_FD)
        with suppress(SystemCallError):
            if system.read_line(CONNECTION_FD, timeout=REPEAT_SECONDS) in (f"{number}\n", ""):
                return
    raise SystemCallError(Errno.ETIMEDOUT)


SERVER_COMMANDS: dict[str, tuple[int, int, Any]] = {
    "ping": (0, 1, lambda store, session, *text: text[0] if text else Status("PONG")),
    "echo": (1, 1, lambda store, session, text: text),
    "quit": (0, 0, lambda store, session: OK),
    "psync": (2, 2, lambda store, session, port, offset: Status("FULLRESYNC")),
    "auth": (1, 2, _authenticate),
    "select": (1, 1, _select),
    "config": (1, 33, _config),
    "info": (0, 16, _info),
    "role": (0, 0, _role),
    "save": (0, 0, lambda store, session: _save(store, OK)),
    "bgsave": (0, 1, lambda store, session, *when: _save(store, Status("Background saving started"))),
    "shutdown": (0, 3, _stop),
    **dict.fromkeys(
        ("replicaof", "slaveof"), (2, 2, lambda store, session, *to: _change(store, {"replicaof": list(to)}))
    ),
}
"""The least and the most arguments, and the function."""
