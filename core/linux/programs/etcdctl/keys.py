"""`etcdctl get` and `etcdctl watch`."""

from base64 import b64encode
from typing import Any

import orjson

from core.lib.apimachinery.serverconfig.encryption import simulated_ciphertext
from core.lib.kube.timerecord import FIELD, encryption_key_of, without_record
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.programs.etcdctl import output
from core.linux.programs.etcdctl.client import Client, Response, consistency
from core.linux.programs.etcdctl.command_line import BAD_ARGUMENTS, INTERRUPTED, CommandError, Invocation

LAST = "\U0010ffff"  # sorts after every key
POLL_SECONDS = 1.0
SORT_FIELDS = {"": "key", "KEY": "key", "CREATE": "create_revision", "MODIFY": "mod_revision", "VERSION": "version"}
AS_JSON = (
    "values are shown as JSON; a real API server stores most kinds as protobuf, with a Secret's data in plain text. "
    "The bytes after a k8s:enc: prefix are simulated"
)


def get(run: Invocation) -> None:
    """Print the keys in a range, and their values."""
    if not run.operands:
        raise CommandError("get command needs one argument as key and an optional argument as range_end", BAD_ARGUMENTS)
    if run.is_set("prefix") and run.is_set("from-key"):
        raise CommandError("`--prefix` and `--from-key` cannot be set at the same time, choose one", BAD_ARGUMENTS)
    chosen, order, sort_by = output.format_of(run), run.flags["order"].upper(), run.flags["sort-by"].upper()
    if sort_by == "VALUE":
        run.system.not_simulated("sorting by value")
    if order not in ("", "ASCEND", "DESCEND") or sort_by not in SORT_FIELDS:
        message = f"bad sort target {sort_by}" if sort_by not in SORT_FIELDS else f"bad sort order {order}"
        raise CommandError(message, BAD_ARGUMENTS)
    if run.is_set("print-value-only") and chosen != output.SIMPLE:
        raise CommandError("print-value-only is only for `--write-out=simple`", BAD_ARGUMENTS)
    start, end = _range(run)
    response = Client(run).request(
        "get",
        start=start,
        end=LAST if run.is_set("from-key") else end,
        revision=int(run.flags["rev"]),
        limit=int(run.flags["limit"]),
        keys_only=run.is_set("keys-only"),
        serializable=consistency(run),
        sort_by=SORT_FIELDS[sort_by],
        descending=order == "DESCEND",
    )
    kvs = response["kvs"]
    if any(each["value"] for each in kvs):
        _note_format(run.system)
    if chosen == output.JSON:
        rest = {
            "kvs": [_encoded(each) for each in kvs],
            "more": len(kvs) < response["count"],
            "count": response["count"],
        }
        output.print_json(run.system, {"header": response["header"]} | output.without_zeros(rest))
    elif run.is_set("print-value-only"):
        run.system.write("".join(f"{_value(each)}\n" for each in kvs))
    else:
        run.system.write("".join(map(_lines, kvs)))


def watch(run: Invocation) -> None:
    """Print the changes to a range of keys until the process is ended. Like the real client, it outlasts an outage."""
    if not run.operands:
        raise CommandError("bad number of arguments", BAD_ARGUMENTS)
    system, chosen, client = run.system, output.format_of(run), Client(run)
    start, end = _range(run)
    for state in system.loop(revision=int(run.flags["rev"]), turn=0, has_noted=False):
        endpoint = client.endpoints[state["turn"] % len(client.endpoints)]
        parameters = {"start": start, "end": end, "revision": state["revision"], "previous": run.is_set("prev-kv")}
        response = client.attempt("watch", endpoint, parameters)
        if "error" in response:
            system.print(f"watch was canceled ({response['error']})", 2)
            raise CommandError("watch is canceled by the server", INTERRUPTED)
        if response.get("events"):
            if not state["has_noted"]:
                _note_format(system)
            _print_events(system, chosen, response)
            state["has_noted"] = True
        if "retry" in response or response["next"] > response["header"]["revision"]:
            system.sleep(POLL_SECONDS)
        state["turn"] += "retry" in response
        state["revision"] = response.get("next", state["revision"])


def _range(run: Invocation) -> tuple[str, str]:
    """Return the first key, and the key after the last."""
    start = to_text(run.operands[0])
    if len(run.operands) > 1:
        if run.is_set("prefix"):
            raise CommandError("too many arguments, only accept one argument when `--prefix` is set", BAD_ARGUMENTS)
        return start, to_text(run.operands[1])
    return start, start + (LAST if run.is_set("prefix") else "\0")


def _print_events(system: System, chosen: str, response: Response) -> None:
    if chosen == output.JSON:
        events = [
            output.without_zeros({"type": int(not kv["version"]), "kv": _encoded(kv), "prev_kv": old and _encoded(old)})
            for kv, old in response["events"]
        ]
        rest = {"CompactRevision": 0, "Canceled": False, "Created": False}
        output.print_json(system, {"Header": response["header"], "Events": events} | rest)
        return
    parts = (
        f"{'PUT' if kv['version'] else 'DELETE'}\n{_lines(old) if old else ''}{_lines(kv)}"
        for kv, old in response["events"]
    )
    system.write("".join(parts))


def _lines(kv: dict[str, Any]) -> str:
    return f"{from_text(kv['key'])}\n{_value(kv)}\n"


def _value(kv: dict[str, Any]) -> str:
    """Return the value as a byte string, and as etcd holds it if the API server encrypts it."""
    text = kv["value"]
    if FIELD not in text:
        return from_text(text)
    obj = orjson.loads(text)
    if key := encryption_key_of(obj):
        return from_bytes(simulated_ciphertext(key, text.encode()))
    return from_bytes(orjson.dumps(without_record(obj)))


def _encoded(kv: dict[str, Any]) -> dict[str, Any]:
    data = {"key": kv["key"].encode(), "value": to_bytes(_value(kv))}
    return output.without_zeros(kv | {name: b64encode(each).decode() for name, each in data.items()})


def _note_format(system: System) -> None:
    system.once(lambda: system.write_notice(AS_JSON), "notice")
