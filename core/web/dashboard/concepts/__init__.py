"""The concepts that *Find* matches, and the place that shows each of them in a cluster.

`concepts.yaml` adds places and search words to the glossary's terms and to the rows of docs/reference/concepts.md.
Controllers need no entry. Start with: `table.py`.
"""
