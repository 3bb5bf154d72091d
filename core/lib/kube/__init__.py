"""Pure helpers for Kubernetes objects, which are plain dicts in the wire format.

`resources.py` is the table of kinds, and `requests.py` defines an API request. The other modules each cover one
concept, such as names, quantities, selectors, conditions, taints or Pods. The only I/O is reading the schema once.

Start with: `resources.py`.
"""
