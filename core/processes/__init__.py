"""The processes of the machine: supervisor, Celery workers, Redis, the web process, and the wake-ups between them.

All that knows Celery and Redis is here. What a process does once it is woken is `core.engine`. May import: `apiserver`,
`client`, `cost`, `engine`, `etcd`, `faults`, `journal`, `kube`, `language`, `models`. Start with: `tasks.py`.
"""
