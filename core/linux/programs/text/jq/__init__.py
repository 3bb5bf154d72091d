"""jq, with the filters that people use on the output of kubectl.

Modules, streaming, dates, SQL-style functions, labels and destructuring are refused as not simulated.

Start with: `main.py`.
"""
