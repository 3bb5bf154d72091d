"""A request is sent again only if no child has read it."""

import threading
from multiprocessing import Pipe

import pytest

from core.simulator.processes.fork_client import ForkClient, NoResult


def exits_without_reading(connection):
    connection.poll(None)


def crashes(connection):
    connection.recv()


def answers(connection):
    connection.send(connection.recv())
    connection.send(None)


def client_of(*servers):
    """Return a client whose connections are handled by these functions in turn."""
    client, remaining = ForkClient("unused"), list(servers)

    def run(server, connection):
        with connection:
            server(connection)

    def connect():
        ours, theirs = Pipe()
        threading.Thread(target=run, args=(remaining.pop(0), theirs)).start()
        return ours

    client.connect = connect
    return client


def test_a_request_to_an_exiting_server_is_sent_again():
    assert list(client_of(exits_without_reading, answers).results(("job",), 30)) == [("job",)]


@pytest.mark.parametrize("servers", [(crashes, answers), (exits_without_reading, exits_without_reading, answers)])
def test_a_crash_or_a_second_exit_gives_no_result(servers):
    with pytest.raises(NoResult):
        list(client_of(*servers).results(("job",), 30))
