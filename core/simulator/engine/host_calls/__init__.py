"""Host calls: what a program asks of the engine with `system.host_call(name, …)`.

A handler is a function `(call: Call, **arguments)` with a line in `registry.py`. It returns JSON, returns `Wait(seconds)`
to be called again, or raises `HostCallError`. It runs in the worker, between two steps of the kernel and outside any
transaction. If that process dies before it has saved the caller, the call is made again.

Start with: `call.py`.
"""
