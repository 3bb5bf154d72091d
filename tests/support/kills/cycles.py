"""Kills the processes of a busy instance. The seed fixes the victims and the delays, but not what a kill interrupts."""

import os
import sqlite3
import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from random import Random

import psycopg

from core.db.sqlite.turns import turn_at
from core.lib.instance.environment import DATABASE
from tests.support.kills.clients import PATIENCE, Client, Exec, Writer
from tests.support.kills.victims import BEAT, REDIS, WEB, WORKER, kill, kill_all, kill_supervisor
from tests.support.kills.workload import Workload
from tests.support.machine import Machine

# The victims of a round restart in parallel, which saves time.
ROUNDS = ((WORKER,), (WORKER, WEB), (REDIS, BEAT), (WEB,), (WORKER, REDIS, WEB))
# A random kill would rarely fall between an early acknowledgment and its commit, so these rounds wait for one.
AFTER_ACKNOWLEDGMENT: dict[tuple[str, ...], type[Client]] = {(WORKER,): Exec, (WEB,): Writer}
ROUND_DELAY_MAX, KILL_DELAY_MAX = 0.3, 0.05  # seconds


Cycle = list[tuple[str, ...]]


def plan(kills: int) -> Iterator[Cycle]:
    """Yield the rounds of each cycle. The kill that ends a cycle counts as one, and that of beat does not count."""
    while kills > 0:
        kills -= 1
        cycle = []
        for victims in ROUNDS:
            if kills > 0:
                cycle.append(victims)
                kills -= len(set(victims) - {BEAT})
        yield cycle


def run_kills(machine: Machine, kills: int) -> None:
    """Run enough cycles for `kills`. The variables KILLS and SEED replace that number and the seed."""
    random = Random(int(os.environ.get("SEED") or 0))
    for name in ("student", "instructor"):
        machine.create_cluster(name, workers=2, profile="instant")
    workloads = [Workload(machine, "student", reviews_pods=False), Workload(machine, "instructor", reviews_pods=True)]
    try:
        for cycle in plan(int(os.environ.get("KILLS") or kills)):
            _set_guest(machine, is_guest=True)
            _run_cycle(machine, [client for workload in workloads for client in workload.clients], cycle, random)
            machine.start()  # at once: the ports and the lock must have ended with the supervisor
            _set_guest(machine, is_guest=False)
            for workload in workloads:
                workload.check()
    finally:
        print(machine.log())


def _set_guest(machine: Machine, *, is_guest: bool) -> None:
    """Workers treat a student's cluster differently, but its rate limit would make the checks take minutes."""
    statement = f"UPDATE core_cluster SET guest = {is_guest} WHERE name = 'student'"
    if url := machine.environment.get("DATABASE_URL"):
        with psycopg.connect(url) as server:
            server.execute(statement)
        return
    path = str(machine.data / DATABASE)
    with turn_at(path), closing(sqlite3.connect(path, timeout=PATIENCE, isolation_level=None)) as database:
        database.execute(statement)


def _run_cycle(machine: Machine, clients: list[Client], cycle: Cycle, random: Random) -> None:
    """End by killing everything, so that the checks see only stored data, and restart delays do not keep growing."""
    stopping = threading.Event()
    index = random.randrange(1000)
    with ThreadPoolExecutor(len(clients)) as pool:
        running = {client: pool.submit(client.run, stopping) for client in clients}
        try:
            _wait_for_progress(running)
            for victims in random.sample(cycle, len(cycle)):
                index += WORKER in victims
                _kill_round(machine, clients, victims, index, random)
                _wait_for_progress(running)
        finally:
            stopping.set()
            kill_supervisor(machine)
    for future in running.values():
        future.result()


def _kill_round(machine: Machine, clients: list[Client], victims: tuple[str, ...], index: int, random: Random) -> None:
    print("killing", *victims)
    if client_type := AFTER_ACKNOWLEDGMENT.get(victims):
        client = random.choice([client for client in clients if isinstance(client, client_type)])
        if victims == (WEB,):  # either of them can have sent the acknowledgment
            kill_all(machine, WEB, client.wait_for_acknowledgment)
        else:
            kill(machine, victims[0], index, client.wait_for_acknowledgment)
        return
    time.sleep(random.uniform(0, ROUND_DELAY_MAX))
    for kind in random.sample(victims, len(victims)):
        kill(machine, kind, random.randrange(2) if kind == WEB else index)
        time.sleep(random.uniform(0, KILL_DELAY_MAX))


def _wait_for_progress(running: dict[Client, Future[None]]) -> None:
    """Wait until each client has completed a new step, so that the next kill hits an instance at work."""
    begun = {client: client.number for client in running}
    deadline = time.monotonic() + PATIENCE
    while stuck := [client for client in running if client.completed <= begun[client]]:
        for future in filter(Future.done, running.values()):
            future.result()
        assert time.monotonic() < deadline, f"these clients did not recover: {stuck}"
        time.sleep(0.02)
