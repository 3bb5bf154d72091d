"""The simulated Linux kernel that runs the processes of containers in virtual time.

The state of every process is JSON (`state.py`), so it survives a restart, a fork and an export. A program is a plain
function that makes system calls (`calls/`). `scheduler.py` runs the processes of a whole cluster in order of time.

Text in this package is a *byte string*: a `str` with one character for each byte. Convert with `encoding.py` at the edge.

Start with: `calls/replay.py`.
"""
