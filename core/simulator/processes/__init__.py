"""The operating system processes of an instance: the supervisor, the web server, the Celery workers and Redis.

A commit is announced to the other processes, which wakes the cluster's worker. The worker then calls
`core.simulator.engine`. All code that uses Celery or Redis is in this package.

Start with: `tasks.py`.
"""
