"""The built-in kubectl as a program in a container.

`core.linux.programs.clients.kubectl` is the process. Each of its host calls advances a coroutine until that needs the
process to read a file, connect or wait. The coroutine lives in memory. If it is lost, for example in a fork, a command
that only reads starts again, and any other fails as after a broken connection.

Start with: `host_call.py`.
"""
