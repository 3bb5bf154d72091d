"""`make compare NAME=nodes`: runs the same Pods on real nodes and on simulated ones, and reports what differs.

`case_files.py` reads the cases, `runner.py` runs them on one of `clusters.py`, and `outcomes.py` turns the observations into
text and compares it. `timelines.py` does the same for what a watch shows.
`timings.py` measures disruptions under requests. `recorded/` holds the results of a real cluster.
"""
