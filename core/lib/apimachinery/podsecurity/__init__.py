"""The Pod Security Standards, as pure functions: which controls of a level a Pod violates.

`labels.py` reads a namespace's levels. `baseline.py` and `restricted.py` have one function for each control, and
`standards.py` lists the controls of each level and version. The admission plugin PodSecurity applies them.

Reference: `k8s.io/pod-security-admission`. Start with: `standards.py`.
"""
