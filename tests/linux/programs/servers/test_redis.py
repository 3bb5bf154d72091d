"""Redis: commands, configuration, persistence and replication."""

import pytest

from core.linux.kernel.errors import Signal
from core.linux.kernel.processes import send_signal
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import exchange, ports, signal, status
from tests.support.linux.programs.servers.redis_cli import cli

pytestmark = pytest.mark.quick


def pair(**options):
    node = Node()
    primary = node.start("redis:7", **options)
    cli(primary, "rpush", "l", "a", "b")
    return node, primary, node.start("redis:7", args=("--replicaof", primary.address, "6379"))


def test_commands_answer_as_redis_does():
    script = {
        'set k "a b"': "OK",
        "get k": '"a b"',
        "get no": "(nil)",
        "incr k": "(error) ERR value is not an integer or out of range",
        "incrby n 5": "(integer) 5",
        "lpush k x": "(error) WRONGTYPE Operation against a key holding the wrong kind of value",
        "lpush l a b": "(integer) 2",
        "lrange l 0 -1": '1) "b"\n2) "a"',
        "hset h f 1 g 2": "(integer) 2",
        "hdel h f x": "(integer) 1",
        "keys x*": "(empty array)",
        "get": "(error) ERR wrong number of arguments for 'get' command",
        "foo a": "(error) ERR unknown command 'foo', with args beginning with: 'a' ",
        "zadd z 1 a": "(error) ERR cluster-viz: the Redis command ZADD is not simulated",
        "select 1": "OK",
        "dbsize": "(integer) 0",
    }
    out = cli(Node().start("redis"), "--no-raw", stdin="\n".join(script) + "\n")
    assert out == "\n".join(script.values()) + "\n"


def test_a_key_expires():
    server = Node().start("redis")
    cli(server, "set", "k", "v", "ex", "10")
    server.node.run(4)
    assert cli(server, "ttl", "k") == "6\n"
    server.node.run(7)
    assert cli(server, "exists", "k") == "0\n"


def test_it_follows_its_file_and_its_arguments():
    files = {"/r.conf": "maxmemory 2mb\nrequirepass s\ntcp-keepalive 5\n"}
    server = Node().start("redis:7", args=("/r.conf", "--port", "7001"), files=files)
    assert ports(server) == [7001]
    assert "have no effect in the simulator: tcp-keepalive" in server.log()
    assert cli(server, "-p", "7001", "ping") == "NOAUTH Authentication required.\n\n"
    assert cli(server, "-p", "7001", "-a", "s", "config", "get", "maxmemory") == "maxmemory\n2097152\n"
    assert server.exec("redis-cli", "ping")[1:] == (
        "Could not connect to Redis at 127.0.0.1:6379: Connection refused\n",
        1,
    )


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("--foo", "1"), ">>> 'foo \"1\"'\nBad directive or wrong number of arguments"),
        (("/absent.conf",), "can't open config file '/absent.conf': No such file or directory"),
        (("/loop.conf",), "cluster-viz: a configuration can have 16 files"),
    ],
)
def test_a_bad_configuration_ends_it(args, message):
    server = Node().start("redis:7", args=args, files={"/loop.conf": "include /loop.conf\n"})
    assert status(server) == 1
    assert message in server.log()


@pytest.mark.parametrize(("args", "stop"), [((), Signal.TERM), (("--appendonly", "yes"), Signal.KILL)])
def test_its_data_outlives_it_in_files(args, stop):
    box = Node().idle("redis")
    for expected in ("1\n", "2\n"):
        process = box.command("redis-server", *args).process
        box.node.run()
        assert cli(box, "incr", "starts") == expected
        send_signal(box.node.kernel, box.task, process, stop)
        box.node.run()


def test_a_replica_follows_and_needs_no_timer():
    node, primary, replica = pair(args=("--save", ""))
    assert cli(replica, "lrange", "l", "0", "-1") == "a\nb\n"
    node.restart()
    cli(primary, "set", "k", "v")
    assert cli(replica, "get", "k") == "v\n"
    assert cli(replica, "set", "k", "w").startswith("READONLY")
    assert f"slave0:ip={replica.address},port=6379" in cli(primary, "info", "replication")
    cli(replica, "config", "set", "save", "")
    node.run(10)
    assert node.kernel.next_due() is None


def test_a_replica_notices_that_its_primary_is_gone_and_can_be_promoted():
    node, primary, replica = pair()
    signal(primary, Signal.TERM)
    node.run(1)
    assert status(primary) == 0
    assert "master_link_status:down" in cli(replica, "info")
    cli(replica, "replicaof", "no", "one")
    assert cli(replica, "rpush", "l", "c") == "3\n"


def test_a_replica_times_out_when_the_node_of_its_primary_loses_power():
    node, primary, replica = pair()
    primary.task.pod.node = "worker-2"
    node.tasks.unload("worker-2", node.now)
    node.run(59)
    assert "Connection with master lost." not in replica.log()
    node.run(2)
    assert "Connection with master lost." in replica.log()


def test_its_memory_is_bounded():
    server = Node(strict=False).start("redis")
    assert cli(server, "-x", "set", "a", stdin="x" * 600_000) == "OK\n"
    assert "Redis can hold 1 MiB" in cli(server, "-x", "set", "b", stdin="x" * 600_000)
    assert "a reply can have" in cli(server, "mget", *"a" * 100)
    assert cli(server, "keys", "*") == "a\n"


@pytest.mark.parametrize("data", ["*1\r\n" * 500, "*-1\r\n", "*1\r\n:1\r\n", 'get "a\n', "*1\r\n$x\r\n"])
def test_malformed_input_gets_a_protocol_error(data):
    assert exchange(Node().start("redis"), data, 6379).startswith("-ERR Protocol error")
