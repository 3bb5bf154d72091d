"""Resilience reports: runs a table of faults on copies of an application, and counts the requests that fail.

`manifests/` reads the input, and `baseline/` deploys it. `analysis.py` runs each fault in `faults/` on a copy of that
baseline, `findings/` names the causes, and `advice/` tries remedies. `results.py` has the types of a report.

Start with: `results.py`.
"""
