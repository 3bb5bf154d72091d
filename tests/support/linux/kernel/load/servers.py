"""Described servers and their clients on one node, without a cluster."""

import re
from collections import Counter

from core.linux.kernel.traces import is_failure
from tests.support.linux.kernel.node import Node


def new_node():
    return Node(strict=False)


def serve(node, response="", settings="", **config):
    description = f"ports = [80]\n{settings}\n[[responses]]\n{response}"
    return node.start("acme/server:1", image_description=description, **config)


def call(server, options=""):
    return f'calls = [{{ url = "http://{server.address}/"{", " * bool(options)}{options} }}]'


def send(node, server, options):
    return node.start("acme/users:1", image_description=f'load = [{{ url = "http://{server.address}/", {options} }}]')


def tools(node):
    return node.idle("acme/tools:1", image_description="ports = []")


def figure(output, name):
    return float(re.search(rf"{name}:\s+([\d.]+)", output)[1])


def measure(node, server, seconds=20):
    """Run, and return the requests to a server in that time."""
    node.kernel.count_load()
    node.network.exchanges.clear()
    node.run(seconds)
    node.kernel.count_load()
    return Requests([each for each in node.network.exchanges if each.pod == server.record.pod], seconds)


class Requests:
    def __init__(self, exchanges, seconds):
        total = sum(each.weight for each in exchanges)
        self.rate = total / seconds
        self.successes = sum(each.weight for each in exchanges if not is_failure(each.outcome, each.status)) / seconds
        self.latency = sum(each.weight * each.seconds for each in exchanges) / max(total, 1)
        self.outcomes = Counter()
        for each in exchanges:
            self.outcomes += {each.status or each.outcome: each.weight}
