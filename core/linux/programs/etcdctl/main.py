"""The commands and flags of etcdctl and etcdutl."""

from dataclasses import replace

from core.lib.kube.go.flags import Flag, FlagError, FlagSet, Syntax
from core.lib.kubeadm.config import ETCD_VERSION
from core.linux.kernel.calls import System
from core.linux.programs.etcdctl import client, keys, maintenance, members, output, snapshots
from core.linux.programs.etcdctl.command_line import (
    ERROR,
    Command,
    CommandError,
    Invocation,
    Tool,
    help_text,
    parse,
)

PREFIX = "ETCDCTL_"
SHADOWED = (
    "conflicting environment variable is shadowed by corresponding command-line flag"
    " (either unset environment variable or disable flag))"
)
MOVED = "etcdctl 3.6 no longer has this command; the simulator runs etcdutl {name} instead"


def _version(run: Invocation) -> None:
    version = ETCD_VERSION.partition("-")[0]
    run.system.print(f"{run.system.name} version: {version}\nAPI version: {version.rpartition('.')[0]}")


def _moved(name: str) -> Command:
    """Many courses still use etcdctl for these commands."""
    command = ETCDUTL.commands[name]

    def run(invocation: Invocation) -> None:
        invocation.system.once(lambda: invocation.system.write_notice(MOVED.format(name=name)), "notice")
        command.run(invocation)

    return replace(command, run=run, summary=f"Use etcdutl {name}")


def _switch(help: str) -> Flag:
    return Flag("bool", "false", help)


VERSION = Command(_version, "Prints the version")
WRITE_OUT = {"write-out": Flag("string", "simple", "the output format: simple, table or json", short="w")}
CLUSTER = {"cluster": _switch("use the client URLs of all members as endpoints")}
RANGE = {"prefix": _switch("select the keys that start with the key"), "rev": Flag("int", "0", "the revision")}
GET_FLAGS = RANGE | {
    "consistency": client.CONSISTENCY,
    "from-key": _switch("select the key and all keys after it"),
    "keys-only": _switch("print no values"),
    "limit": Flag("int", "0", "the largest number of results"),
    "order": Flag("string", "", "ASCEND or DESCEND"),
    "print-value-only": _switch("print no keys"),
    "sort-by": Flag("string", "", "CREATE, KEY, MODIFY or VERSION"),
}
RESTORE_FLAGS = {
    "bump-revision": Flag("int", "0", "how much to add to the revision"),
    "data-dir": Flag("string", "", "the directory to create"),
    "initial-advertise-peer-urls": Flag("string", "http://localhost:2380", "the peer URL of this member"),
    "initial-cluster": Flag("string", "default=http://localhost:2380", "all members of the new cluster"),
    "initial-cluster-token": Flag("string", "etcd-cluster", "makes the IDs of the new cluster unique"),
    "mark-compacted": _switch("mark the earlier revisions as compacted; required with --bump-revision"),
    "name": Flag("string", "default", "the name of this member"),
    "skip-hash-check": _switch("do not verify the hash at the end of the file"),
}
ADD_FLAGS = {"learner": _switch("add a non-voting member"), "peer-urls": Flag("string", "", "the member's peer URL")}
REVISION_FILTERS = ("min-create-rev", "max-create-rev", "min-mod-rev", "max-mod-rev")

ETCDUTL = Tool(
    "etcdutl",
    {
        "snapshot restore": Command(
            snapshots.restore, "Creates a data directory from a snapshot", "<filename>", RESTORE_FLAGS, ["wal-dir"]
        ),
        "snapshot status": Command(snapshots.status, "Prints the revision and size of a snapshot", "<filename>"),
        "version": VERSION,
    },
    WRITE_OUT,
    ("completion", "defrag", "hashkv", "migrate"),
)
ETCDCTL = Tool(
    "etcdctl",
    {
        "alarm disarm": Command(maintenance.disarm, "Clears all alarms"),
        "alarm list": Command(maintenance.list_alarms, "Lists the active alarms"),
        "compaction": Command(
            maintenance.compact,
            "Discards the history before a revision",
            "<revision>",
            {"physical": _switch("wait until the old revisions are removed; the simulator always does")},
        ),
        "defrag": Command(maintenance.defragment, "Shrinks the database file of each endpoint", flags=CLUSTER),
        "endpoint health": Command(maintenance.health, "Checks the health of each endpoint", flags=CLUSTER),
        "endpoint status": Command(maintenance.status, "Prints the status of each endpoint", flags=CLUSTER),
        "get": Command(
            keys.get,
            "Prints a key or a range of keys",
            "<key> [range_end]",
            GET_FLAGS,
            ["count-only", *REVISION_FILTERS],
        ),
        "member add": Command(members.add, "Adds a member", "<memberName>", ADD_FLAGS),
        "member list": Command(members.list_members, "Lists the members", flags={"consistency": client.CONSISTENCY}),
        "member promote": Command(members.promote, "Makes a learner a voting member", "<memberID>"),
        "member remove": Command(members.remove, "Removes a member", "<memberID>"),
        "move-leader": Command(members.move_leader, "Transfers the leadership to a member", "<memberID>"),
        "snapshot restore": _moved("snapshot restore"),
        "snapshot save": Command(snapshots.save, "Saves the keys of one member to a file", "<filename>"),
        "snapshot status": _moved("snapshot status"),
        "version": VERSION,
        "watch": Command(
            keys.watch,
            "Prints the changes to a key or a range of keys",
            "<key> [range_end]",
            RANGE | {"prev-kv": _switch("also print the previous value")},
            ["interactive", "progress-notify"],
        ),
    },
    WRITE_OUT | client.FLAGS,
    (
        *("auth", "check", "completion", "del", "downgrade", "elect", "endpoint hashkv", "lease", "lock"),
        *("make-mirror", "member update", "put", "role", "txn", "user"),
        *("--debug", "--discovery-srv", "--hex", "--insecure-transport", "--keepalive-time", "--keepalive-timeout"),
        *("--password", "--user"),
    ),
)


def etcdctl(system: System) -> int:
    """Run a command against the members."""
    return _run(system, ETCDCTL)


def etcdutl(system: System) -> int:
    """Run a command on files."""
    return _run(system, ETCDUTL)


def _run(system: System, tool: Tool) -> int:
    try:
        name, given, operands = parse(system, tool)
        command = tool.commands.get(name)
        if command is None or given.get("help") == "true":
            system.print(help_text(tool, name))
            return 0
        if tool is ETCDCTL and command is not VERSION:
            given |= _from_environment(system, given)
        defaults = {flag: each.default for flag, each in {**tool.flags, **command.flags}.items()}
        command.run(Invocation(system, defaults | given, operands, list(given)))
    except (CommandError, FlagError) as error:
        system.print(f"Error: {error}", 2)
        return error.status if isinstance(error, CommandError) else ERROR
    return 0


def _from_environment(system: System, given: dict[str, str]) -> dict[str, str]:
    """Return the global flags that variables set. Like the real program, refuse a flag that is also given."""
    found = {}
    for variable, value in system.env.items():
        if not variable.startswith(PREFIX) or not value:
            continue
        name = variable.removeprefix(PREFIX).lower().replace("_", "-")
        if f"--{name}" in ETCDCTL.lacks:
            system.not_simulated(f"the variable {variable}")
        if name not in ETCDCTL.flags:
            values = {"environment-variable": f"{variable}={value}"}
            output.log(system, "warn", "flags/flag.go:94", "unrecognized environment variable", values)
        elif name in given:
            output.log(system, "fatal", "flags/flag.go:86", SHADOWED, {"environment-variable": variable})
            system.exit(ERROR)
        else:
            found[name] = FlagSet(Syntax.PFLAG, ETCDCTL.flags).normalized(name, value)
    return found
