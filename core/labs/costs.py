"""What an expression costs. CEL ends its loops, but one pass of a loop may still compare everything with everything.

So each expression of a strange lab is tried on a large run that never was, in a process that the kernel ends when it takes
too long. Whoever gets past that by waiting for its moment is asked once: see `Expression.of`.
"""

import os
import resource
import signal
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import fields, is_dataclass
from typing import Any

from core.labs.expressions import Expression
from core.labs.model.lab import Lab

SECONDS = 2  # of a processor
ENTRIES, OBJECTS = 1000, 200  # of a long lab in a busy cluster

CONDITION = {"type": "Ready", "status": "True", "reason": "KubeletReady", "message": "it is as it should be"}
THING = {
    "metadata": {"name": "web-75cc8ccc88-s96dz", "namespace": "default", "labels": {"app": "web"}},
    "spec": {"nodeName": "worker-1", "containers": [{"name": "nginx", "image": "nginx:1.27"}]},
    "status": {"phase": "Running", "conditions": [CONDITION] * 4},
}
WRITE = {
    "at": 1.0,
    "resource": "pods",
    "namespace": "default",
    "name": "web",
    "did": "changed",
    "by": "me",
    "object": THING,
}


def too_costly(lab: Lab) -> Iterator[Expression]:
    """Those of its expressions that nobody could wait for."""
    return (expression for expression in _expressions(lab) if not _ends(expression))


def _expressions(value: Any) -> Iterator[Expression]:
    """All that are somewhere in it."""
    if isinstance(value, Expression):
        yield value
    elif isinstance(value, tuple):
        for each in value:
            yield from _expressions(each)
    elif is_dataclass(value):
        for field in fields(value):
            yield from _expressions(getattr(value, field.name))


def _ends(expression: Expression) -> bool:
    """Whether it comes to anything, were it an error, in time."""
    run = {
        "now": 600.0,
        "began": 1.0,
        "objects": {name: [THING] * OBJECTS for name in expression.resources},
        "history": [WRITE] * ENTRIES,
        "journal": [{"at": 1.0, "kind": "raft.role", "member": "etcd-0", "role": "leader", "term": 2}] * ENTRIES,
        "parts": {"scheduler": "running"},
        "members": ["etcd-0"],
        "roles": {"etcd-0": "leader"},
        "cuts": [],
        "answers": {},
    }
    values = {name: run[name] for name in expression.names}
    child = os.fork()
    if not child:
        try:
            resource.setrlimit(resource.RLIMIT_CPU, (SECONDS, SECONDS))
            signal.alarm(15 * SECONDS)  # should it hang without working
            with suppress(Exception):
                expression.of(values, lambda *_: [])
        finally:
            os._exit(0)
    return os.waitpid(child, 0)[1] == 0
