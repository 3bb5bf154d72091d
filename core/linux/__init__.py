"""The simulated machines: a kernel, the programs in containers, and the network.

Start with: `kernel/calls/replay.py`.
"""
