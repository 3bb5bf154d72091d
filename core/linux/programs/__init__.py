"""The programs that run in containers: the shell, BusyBox's tools, network clients and servers.

A program is a function that makes system calls (`core.linux.kernel.calls`). Each subpackage lists its programs in a table
`PROGRAMS`, and a module is imported when a container first runs it.

Start with: `registry.py`.
"""
