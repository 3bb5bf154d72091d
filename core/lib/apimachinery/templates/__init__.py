"""JSONPath, which kubectl's output formats and the printer columns of custom resources share.

`govalues.py` prints and compares values as Go does, and `budget.py` limits a template's work. Start with: `jsonpath.py`.
"""
