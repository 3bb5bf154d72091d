"""Version 4 of the Go program yq, on the evaluator of jq.

Start with: `main.py`.
"""
