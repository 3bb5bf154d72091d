"""Connects to a node port at a fixed rate. A request is only a TCP handshake, because HTTP overloads emulated nodes."""

import socket
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event
from typing import NamedTuple

RATE = 2
TIMEOUT_S = 5


class Request(NamedTuple):
    sent: float
    error: str


def send(host: str, port: int) -> Request:
    sent = time.time()
    try:
        socket.create_connection((host, port), TIMEOUT_S).close()
    except OSError as error:
        return Request(sent, repr(error))
    return Request(sent, "")


@contextmanager
def sending(host: str, port: int) -> Iterator[list[Request]]:
    """Yield a list that receives each finished request. A slow request does not delay the next one."""
    requests: list[Request] = []
    stopped = Event()

    def keep_sending() -> None:
        while not stopped.wait(1 / RATE):
            threads.submit(lambda: requests.append(send(host, port)))

    with ThreadPoolExecutor(3 * RATE * TIMEOUT_S) as threads:
        threads.submit(keep_sending)
        try:
            yield requests
        finally:
            stopped.set()
