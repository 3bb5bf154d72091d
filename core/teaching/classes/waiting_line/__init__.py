"""The line in which students wait for a cluster while the server is over capacity.

    waiting          who is admitted next
    waiting_credit   giving the time in line back

Start with: `waiting.py`.
"""
