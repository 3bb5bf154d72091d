"""Test scenarios for a student's reconcile function, with duplicate notifications, a stale cache and crashes.

The lab format calls a scenario a *world*. `world.py` reads one: its initial objects, the changes that other clients make,
and its goals. `server.py` is an in-memory API server with the real admission and validation. `process.py` runs the function
as a controller with a work queue and a cache. `runner.py` advances virtual time, so a minute takes milliseconds. A scenario
has no nodes, so its Pods stay pending.

Start with: `runner.py`.
"""
