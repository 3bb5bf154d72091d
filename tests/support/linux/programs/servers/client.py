"""A client outside the cluster, so that the tests of servers need no shell and no wget."""

from core.linux.kernel import outside
from core.linux.kernel.interfaces import TCP, Route
from core.linux.kernel.processes import send_signal
from core.linux.programs.http import Request, parse_response

CLIENT = "10.244.0.1"


def connect(server, port=80, *, protocol=TCP, tls=None):
    route = Route(pod=server.task.pod.id, address=server.address, port=port, source=CLIENT)
    return outside.connect(server.node.kernel, route, protocol, tls=tls)


def receive(node, stream, seconds=200):
    """Read until the server closes the connection, or until nothing more can happen in time."""
    data, until = "", node.now + seconds
    while True:
        node.run()
        data += (piece := stream.read())
        if piece:
            continue
        if stream.at_end or (due := node.kernel.next_due()) is None or due > until:
            return data
        node.now = max(node.now, due)


def exchange(server, data, port=80, **options):
    stream = connect(server, port, **options)
    stream.write(data)
    stream.shut_down()
    answer = receive(server.node, stream)
    stream.close()
    return answer


def get(server, target="/", port=80, *, method="GET", body="", tls=None, **headers):
    named = [(name.replace("_", "-"), value) for name, value in ({"Host": "web"} | headers).items()]
    answer = exchange(server, Request(method, target, named, body).encode(), port, tls=tls)
    return parse_response(answer, method, at_end=True)


def signal(server, number):
    task = server.task
    send_signal(server.node.kernel, task, task.processes[task.state.init], number, from_outside=True)
    server.node.run()


def ports(server):
    return sorted(each.port for each in server.record.task.listeners)


def status(server):
    """The exit code, or None while the container runs."""
    return None if server.record.exits_at is None else server.record.code
