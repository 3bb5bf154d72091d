"""Detects a cluster's problems, groups them into incidents, and names the change that began each.

`detection.py` has the only list of what is wrong. `core.analysis.why` explains each problem, and `inputs.py` lists what that
explanation depends on. `causes.py` finds the change to one of those inputs that came before the symptom, and
`grouping.py` joins the problems that share it.

Start with:
`grouping.py`.
"""
