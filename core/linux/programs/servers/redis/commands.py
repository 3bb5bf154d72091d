"""The commands that read and change one database of Redis. Pure, except that they change the database in place.

A database maps each key to `[type, value, expiry]`, with the expiry in milliseconds or None. Sets are stored as hashes.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from math import inf
from typing import Any, NamedTuple

from core.linux.programs.servers.redis.protocol import OK, RedisError, Reply, Status

Entry = list[Any]
INTEGER = re.compile(r"0|-?[1-9][0-9]{0,18}")
OVERHEAD = 16  # bytes that are counted for each key and element
SYNTAX = "ERR syntax error"


@dataclass(slots=True)
class Database:
    """The keys as they are at the time `now`, in milliseconds."""

    keys: dict[str, Entry]
    now: int

    def entry(self, key: str) -> Entry | None:
        """Return a key's entry, unless it has expired."""
        found = self.keys.get(key)
        return found if found and (found[2] is None or found[2] > self.now) else None

    def get(self, key: str, kind: str, empty: Any = None) -> Any:
        """Return a key's value, or `empty`. Raises RedisError if it has another type."""
        if (found := self.entry(key)) and found[0] != kind:
            raise RedisError("WRONGTYPE Operation against a key holding the wrong kind of value")
        return found[1] if found else empty

    def put(self, key: str, kind: str, value: Any) -> None:
        """Store a value and keep the key's expiry. An empty collection removes the key."""
        found = self.entry(key)
        self.keys.pop(key, None)
        if value or kind == "string":
            self.keys[key] = [kind, value, found[2] if found else None]


class Command(NamedTuple):
    """`arity` counts the arguments. If it is negative, there may be more."""

    arity: int
    writes: bool
    run: Callable[..., Reply]


def size_of(key: str, entry: Entry | None) -> int:
    """Return the bytes that a key takes."""
    if entry is None:
        return 0
    value = entry[1]
    parts = [value] if isinstance(value, str) else [*value, *value.values()] if isinstance(value, dict) else value
    return len(key) + sum(map(len, parts)) + OVERHEAD * len(parts)


def commands_for(key: str, entry: Entry) -> Iterator[list[str]]:
    """Yield the commands that create a key again."""
    kind, value, expiry = entry
    items = [value] if kind == "string" else _flat(value) if kind == "hash" else list(value)
    yield [{"string": "set", "list": "rpush", "set": "sadd", "hash": "hset"}[kind], key, *items]
    if expiry is not None:
        yield ["pexpireat", key, str(expiry)]


def integer(text: str | int, most: int = (1 << 63) - 1) -> int:
    """Return a number. Raises RedisError."""
    if not INTEGER.fullmatch(str(text)) or abs(int(text)) > most:
        raise RedisError("ERR value is not an integer or out of range")
    return int(text)


def wrong_arity(name: str) -> RedisError:
    """Return the error for too few or too many arguments."""
    return RedisError(f"ERR wrong number of arguments for '{name}' command")


def _set(db: Database, key: str, value: str, *options: str) -> Reply:
    words, flags, expiry = [each.lower() for each in reversed(options)], set(), None
    while words:
        if (word := words.pop()) in ("ex", "px", "exat", "pxat") and words:
            if (amount := integer(words.pop(), 10**14 if word == "pxat" else 10**12)) <= 0:
                raise RedisError("ERR invalid expire time in 'set' command")
            expiry = (0 if word.endswith("at") else db.now) + amount * (1000 if word.startswith("ex") else 1)
        elif word in ("nx", "xx", "get", "keepttl"):
            flags.add(word)
        else:
            raise RedisError(SYNTAX)
    found, before = db.entry(key), db.get(key, "string") if "get" in flags else None
    if ("nx" if found else "xx") in flags:
        return before
    db.keys[key] = ["string", value, found[2] if found and "keepttl" in flags else expiry]
    return before if "get" in flags else OK


def _pairs(name: str, words: tuple[str, ...]) -> dict[str, str]:
    if len(words) % 2:
        raise wrong_arity(name)
    return dict(zip(words[::2], words[1::2], strict=True))


def _set_many(db: Database, *words: str) -> Reply:
    db.keys.update({key: ["string", value, None] for key, value in _pairs("mset", words).items()})
    return OK


def _add(db: Database, key: str, amount: str | int) -> Reply:
    db.put(key, "string", str(total := integer(integer(db.get(key, "string", "0")) + integer(amount))))
    return total


def _extend(db: Database, key: str, kind: str, before: Any, after: Any) -> Reply:
    db.put(key, kind, value := before + db.get(key, kind, after[:0]) + after)
    return len(value)


def _delete(db: Database, *keys: str) -> Reply:
    count = sum(db.entry(key) is not None for key in set(keys))
    for key in keys:
        db.keys.pop(key, None)
    return count


def _expire_at(db: Database, key: str, expiry: int | None, *options: str) -> Reply:
    if wrong := [each for each in options if each.lower() not in ("nx", "xx", "gt", "lt")]:
        raise RedisError(f"ERR Unsupported option {wrong[0][:128]}")
    if (found := db.entry(key)) is None or found[2] is expiry is None:
        return 0
    old, new = found[2] or inf, expiry or inf
    holds = {"nx": old == inf, "xx": old < inf, "gt": new > old, "lt": new < old}
    if not all(holds[each.lower()] for each in options):
        return 0
    db.keys[key] = [*found[:2], expiry]
    return 1


def _time_left(db: Database, key: str, unit: int) -> Reply:
    found = db.entry(key)
    return -2 if found is None else -1 if found[2] is None else (found[2] - db.now + unit // 2) // unit


def _rename(db: Database, key: str, new: str) -> Reply:
    if db.entry(key) is None:
        raise RedisError("ERR no such key")
    db.keys[new] = db.keys.pop(key)
    return OK


def _keys(db: Database, pattern: str = "*") -> list[str]:
    return [key for key in db.keys if db.entry(key) and fnmatchcase(key[:1024], pattern[:256].replace("[^", "[!"))]


def _scan(db: Database, cursor: str, *options: str) -> Reply:
    """Everything comes in one step, as it may in Redis."""
    named = {name.lower(): value for name, value in _pairs("scan", options).items()}
    if not named.keys() <= {"match", "count", "type"}:
        raise RedisError(SYNTAX)
    keys = [] if integer(cursor) else _keys(db, named.get("match", "*"))
    return ["0", [key for key in keys if named.get("type", "").lower() in ("", db.keys[key][0])]]


def _range(db: Database, key: str, start: str, stop: str) -> list[str]:
    items: list[str] = db.get(key, "list", [])
    return items[integer(start) : integer(stop) + 1 or None]


def _trim(db: Database, key: str, start: str, stop: str) -> Reply:
    db.put(key, "list", _range(db, key, start, stop))
    return OK


def _pop(db: Database, name: str, key: str, *count: str) -> Reply:
    if len(count) > 1:
        raise wrong_arity(name)
    if (number := integer(count[0]) if count else 1) < 0:
        raise RedisError("ERR value is out of range, must be positive")
    direction = 1 if name == "lpop" else -1
    items: list[str] = db.get(key, "list", [])[::direction]
    if not items:
        return None
    db.put(key, "list", items[number:][::direction])
    return items[:number] if count else items[0]


def _merge(db: Database, key: str, kind: str, added: dict[str, str], removed: tuple[str, ...] = ()) -> int:
    before, gone = db.get(key, kind, {}), set(removed)
    db.put(key, kind, after := {name: value for name, value in (before | added).items() if name not in gone})
    return abs(len(after) - len(before))


def _set_fields(db: Database, key: str, *words: str) -> Reply:
    _merge(db, key, "hash", _pairs("hmset", words))
    return OK


def _add_to_field(db: Database, key: str, name: str, amount: str) -> Reply:
    total = integer(integer(db.get(key, "hash", {}).get(name, "0")) + integer(amount))
    _merge(db, key, "hash", {name: str(total)})
    return total


def _flat(fields: dict[str, str]) -> list[str]:
    return [word for pair in fields.items() for word in pair]


COMMANDS = {
    "get": Command(1, False, lambda db, key: db.get(key, "string")),
    "mget": Command(
        -1, False, lambda db, *keys: [e[1] if (e := db.entry(k)) and e[0] == "string" else None for k in keys]
    ),
    "strlen": Command(1, False, lambda db, key: len(db.get(key, "string", ""))),
    "set": Command(-2, True, _set),
    "setex": Command(3, True, lambda db, key, seconds, value: _set(db, key, value, "ex", seconds)),
    "setnx": Command(2, True, lambda db, key, value: _set(db, key, value, "nx") is not None),
    "getset": Command(2, True, lambda db, key, value: _set(db, key, value, "get")),
    "mset": Command(-2, True, _set_many),
    "append": Command(2, True, lambda db, key, text: _extend(db, key, "string", "", text)),
    "incr": Command(1, True, lambda db, key: _add(db, key, 1)),
    "decr": Command(1, True, lambda db, key: _add(db, key, -1)),
    "incrby": Command(2, True, _add),
    "decrby": Command(2, True, lambda db, key, amount: _add(db, key, -integer(amount))),
    "del": Command(-1, True, _delete),
    "unlink": Command(-1, True, _delete),
    "exists": Command(-1, False, lambda db, *keys: sum(db.entry(key) is not None for key in keys)),
    "type": Command(1, False, lambda db, key: Status((db.entry(key) or ["none"])[0])),
    "rename": Command(2, True, _rename),
    "keys": Command(1, False, _keys),
    "scan": Command(-1, False, _scan),
    "dbsize": Command(0, False, lambda db: sum(db.entry(key) is not None for key in db.keys)),
    "expire": Command(
        -2, True, lambda db, key, seconds, *how: _expire_at(db, key, db.now + 1000 * integer(seconds, 10**12), *how)
    ),
    "pexpireat": Command(-2, True, lambda db, key, time, *how: _expire_at(db, key, integer(time), *how)),
    "persist": Command(1, True, lambda db, key: _expire_at(db, key, None)),
    "ttl": Command(1, False, lambda db, key: _time_left(db, key, 1000)),
    "pttl": Command(1, False, lambda db, key: _time_left(db, key, 1)),
    "lpush": Command(-2, True, lambda db, key, *items: _extend(db, key, "list", list(items[::-1]), [])),
    "rpush": Command(-2, True, lambda db, key, *items: _extend(db, key, "list", [], list(items))),
    "lpop": Command(-1, True, lambda db, *words: _pop(db, "lpop", *words)),
    "rpop": Command(-1, True, lambda db, *words: _pop(db, "rpop", *words)),
    "llen": Command(1, False, lambda db, key: len(db.get(key, "list", []))),
    "lrange": Command(3, False, _range),
    "ltrim": Command(3, True, _trim),
    "sadd": Command(-2, True, lambda db, key, *items: _merge(db, key, "set", dict.fromkeys(items, ""))),
    "srem": Command(-2, True, lambda db, key, *items: _merge(db, key, "set", {}, items)),
    "smembers": Command(1, False, lambda db, key: list(db.get(key, "set", {}))),
    "sismember": Command(2, False, lambda db, key, item: item in db.get(key, "set", {})),
    "scard": Command(1, False, lambda db, key: len(db.get(key, "set", {}))),
    "hset": Command(-3, True, lambda db, key, *words: _merge(db, key, "hash", _pairs("hset", words))),
    "hmset": Command(-3, True, _set_fields),
    "hdel": Command(-2, True, lambda db, key, *names: _merge(db, key, "hash", {}, names)),
    "hincrby": Command(3, True, _add_to_field),
    "hget": Command(2, False, lambda db, key, name: db.get(key, "hash", {}).get(name)),
    "hgetall": Command(1, False, lambda db, key: _flat(db.get(key, "hash", {}))),
    "hkeys": Command(1, False, lambda db, key: list(db.get(key, "hash", {}))),
    "hlen": Command(1, False, lambda db, key: len(db.get(key, "hash", {}))),
}
