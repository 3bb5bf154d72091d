"""Computes steady load as rates, so that its cost to the host depends on neither the rate nor the clock's speed.

One real request shows what a server does with it (`profiles.py`), and the real network code shows where a call can lead
(`branches.py`, `destinations.py`). That gives a graph of clients and servers (`graph.py`). `solver.py` finds the rates and
queues of the next second, and `outcomes.py` how the requests end. `runner.py` repeats this when something changes.

Only the flows, the kept connections (`kept.py`) and each server's `Load` are stored.
Everything else is built again after a restart.

Start with: `model.py`.
"""
