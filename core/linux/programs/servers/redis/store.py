"""The data of a Redis server, in the state of its main process, and its files. Call the methods inside `update` or `once`.

A *record* is `[database, time, command]`. Files and replicas get lists of records as lines of JSON, not Redis's formats.
"""

from contextlib import suppress
from typing import Any

import orjson

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.programs.servers.lifecycle import format_time, log
from core.linux.programs.servers.redis.commands import COMMANDS, Database, commands_for, size_of, wrong_arity
from core.linux.programs.servers.redis.protocol import OK, RedisError, Reply

Record = list[Any]
DATA_MAX, DATABASES, BACKLOG_MAX = 1 << 20, 16, 5000
FLUSHES = ("flushall", "flushdb")
LOG_DIRECTORY, LOG_FILE = "appendonlydir", "appendonlydir/appendonly.aof.1.incr.aof"


def note(system: System, message: str, level: str = "*") -> None:
    """Write a line of the server's log."""
    role = system.once(lambda: "S" if system.server.get("settings", {}).get("replicaof") else "M")
    pid = system.process.parent if system.process.is_thread else system.pid
    log(system, f"{pid}:{role} {format_time(system.time(), '%d %b %Y %H:%M:%S.%L')} {level} {message}", 1)


def to_line(value: object) -> str:
    """Return a line of JSON."""
    return from_bytes(orjson.dumps(value)) + "\n"


def records_in(line: str) -> list[Record]:
    """Return the records of a line. Raises ValueError if it holds anything else."""
    records = orjson.loads(to_bytes(line))
    for record in records if isinstance(records, list) else [None]:
        match record:
            case [int(number), int(time), [str(), *words]] if 0 <= number < DATABASES and 0 <= time < 1 << 50:
                if all(isinstance(word, str) for word in words):
                    continue
        raise ValueError("not a record")
    return list(records)


class Store:
    """The state has `settings`, `data` by database, the bytes `used`, `changes` since it was `saved`, and `replicas`."""

    def __init__(self, system: System) -> None:
        self.system, self.state = system, system.server
        self.settings: dict[str, str] = self.state["settings"]

    def run(self, record: Record) -> Reply:
        """Run a command on the data. Raises RedisError."""
        number, now, (name, *args) = record
        data, before = self.state["data"], self.state["used"]
        if name in FLUSHES:
            self.state["data"] = {
                each: keys for each, keys in data.items() if name == "flushdb" and each != str(number)
            }
            self.state["used"] = sum(size_of(*each) for keys in self.state["data"].values() for each in keys.items())
            return OK
        command = COMMANDS.get(name)
        if command is None or (len(args) != command.arity and not 0 > command.arity >= -len(args)):
            raise wrong_arity(name)
        keys = data.setdefault(str(number), {}) if command.writes else data.get(str(number), {})
        old = {key: keys.get(key) for key in args}
        size = sum(size_of(key, keys.get(key)) for key in (args if name == "mget" else old))
        self.system.work(len(args) // 16 + size // 512 + (len(keys) // 8 if name in ("keys", "scan", "dbsize") else 0))
        if size > 2 * DATA_MAX:
            raise RedisError(f"ERR cluster-viz: a reply can have {2 * DATA_MAX >> 20} MiB in the simulator")
        reply = command.run(Database(keys, now), *args)
        if command.writes:
            self.state["used"] += sum(size_of(key, keys.get(key)) for key in old) - size
            if self.state["used"] > before and (refusal := self._make_room(keys, old, now)):
                for key, entry in old.items():
                    self.state["used"] += size_of(key, entry) - size_of(key, keys.pop(key, None))
                    keys.update({key: entry} if entry else {})
                raise RedisError(refusal)
        return reply

    def write(self, record: Record) -> Reply:
        """Run a command that changes the data, and pass it on to the replicas and the append-only file."""
        reply = self.run(record)
        self._pass_on(record)
        return reply

    def apply(self, records: list[Record]) -> None:
        """Run what a primary has sent."""
        for record in records:
            self.system.work(1)
            with suppress(RedisError):
                self.write(record)

    def snapshot(self) -> list[Record]:
        """Return the records that replace any data with this server's."""
        self.system.work(self.state["used"] // 256)
        entries = (
            (int(number), key, entry) for number, keys in self.state["data"].items() for key, entry in keys.items()
        )
        return [
            [0, 0, ["flushall"]],
            *([n, 0, words] for n, key, entry in entries for words in commands_for(key, entry)),
        ]

    def save(self) -> str:
        """Write the snapshot file. Return why that failed, or nothing."""
        self.state["saved"] = self.system.time()
        try:
            self.system.write_file(self.settings["dbfilename"], to_line(self.snapshot()), permissions=0o600)
        except SystemCallError as error:
            where = f"temp-1.rdb (in server root dir {self.system.getcwd()})"
            return f"Failed opening the temp RDB file {where} for saving: {error}"
        self.state["changes"] = 0
        return ""

    def load(self) -> None:
        """Read the append-only file or the snapshot, if there is one. Raises ValueError or SystemCallError."""
        path = LOG_FILE if self.settings["appendonly"] == "yes" else self.settings["dbfilename"]
        lines = self.system.read_file(path).split("\n")[:-1] if self.system.kind_of(path) == "file" else []
        for record in (record for line in lines for record in records_in(line)):
            self.system.work(1)
            with suppress(RedisError):
                self.run(record)
        if self.settings["appendonly"] == "yes":
            self.rewrite_log()

    def rewrite_log(self) -> None:
        """Replace the append-only file with a snapshot. Raises SystemCallError."""
        if not self.system.kind_of(LOG_DIRECTORY):
            self.system.mkdir(LOG_DIRECTORY)
        self.system.write_file(LOG_FILE, to_line(self.snapshot()))

    def _pass_on(self, record: Record) -> None:
        self.state["changes"] += 1
        for replica in self.state["replicas"].values():
            size = replica["size"] = replica["size"] + sum(map(len, record[2]))
            if replica["backlog"] is not None:
                replica["backlog"].append(record)
                if len(replica["backlog"]) > BACKLOG_MAX or size > DATA_MAX:
                    replica["backlog"] = None  # it gets a snapshot instead
        if self.settings["appendonly"] == "yes":
            with suppress(SystemCallError):
                self.system.write_file(LOG_FILE, line := to_line([record]), "a")
                self.system.work(len(line) // BYTES_PER_UNIT)
                if self.system.stat(LOG_FILE).size > max(4 * self.state["used"], 64 << 10):
                    self.rewrite_log()

    def _make_room(self, keys: dict[str, Any], kept: dict[str, Any], now: int) -> str:
        """Remove expired keys, and the oldest that the policy allows. Return the error if the data is still too large."""
        own, policy = int(self.settings["maxmemory"]), self.settings["maxmemory-policy"]
        limit = min(own or DATA_MAX, DATA_MAX)
        for key, entry in list(keys.items()) if self.state["used"] > limit else ():
            has_expiry = entry[2] is not None
            is_evictable = own and (policy.startswith("allkeys") or (policy.startswith("volatile") and has_expiry))
            if key not in kept and self.state["used"] > limit and (is_evictable or (has_expiry and entry[2] <= now)):
                self.state["used"] -= size_of(key, keys.pop(key))
                self._pass_on(
                    [int(next(n for n, each in self.state["data"].items() if each is keys)), now, ["del", key]]
                )
        if self.state["used"] <= limit:
            return ""
        self.system.work(len(keys) // 8)
        if limit == own:
            return "OOM command not allowed when used memory > 'maxmemory'."
        return f"OOM cluster-viz: Redis can hold {DATA_MAX >> 20} MiB of data in the simulator"
