"""Measures what one fault does to a copy of the application.

`survey.py` runs a copy without a fault, and describes it as an `Application`. `run.py` injects a fault and observes
each second: `requests.py` counts the users' requests, and `availability.py` watches whatever they do not reach.
`outages.py` attributes the failures to workloads.

Start with: `run.py`.
"""
