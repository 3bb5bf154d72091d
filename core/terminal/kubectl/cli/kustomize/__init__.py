"""`kubectl kustomize` and `-k`, on kustomizations in the workstation.

`loading.py` reads a kustomization with everything that it refers to, and refuses what `fields.py` does not list.
`real.py` then gives a rewritten copy to the server's kubectl. Without one, `building.py` builds the result.
Start with: `loading.py`.
"""
