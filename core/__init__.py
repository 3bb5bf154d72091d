"""A Kubernetes cluster in one Django application.

Eight folders hold the code, and each imports only those after it: `teaching`, `web`, `analysis`, `terminal`,
`simulator`, `kubernetes`, `linux` and `lib`. To start reading, see docs/internals/architecture.md.
"""
