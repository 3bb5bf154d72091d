"""Seeded histories of whole clusters: random faults and operations, then healing, then checks.

- `instance.py`: the workers of one cluster, on a simulated wall clock
- `baselines.py`: the clusters that histories start from, which run `workloads.yaml`
- `faults.py`, `operations.py`: the random steps
- `writes.py`: the client, and the model of which writes must survive
- `healing.py`: ends all faults
- `checks.py`: what must hold afterward
- `history.py`: runs one seed;  `__main__.py`: runs many

Start with: `history.py`.
"""
