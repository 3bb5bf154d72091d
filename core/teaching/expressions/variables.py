"""The variables that the expressions of a lab can read."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from core.lib.apimachinery.cel.types import DOUBLE, DYN, STRING, Type, list_of, map_of


@dataclass(frozen=True, slots=True)
class Variable:
    """`help` goes into docs/reference/labs.md. `read` takes a `CelContext` and the `Expression` that needs the value."""

    type: Type
    help: str
    read: Callable[[Any, Any], Any]


VARIABLES = {
    "now": Variable(DOUBLE, "The cluster time, in seconds", lambda context, _: context.clock(context.view.now)),
    "began": Variable(
        DOUBLE, "The cluster time at which the step started", lambda context, _: context.clock(context.since.time)
    ),
    "objects": Variable(
        map_of(STRING, list_of(DYN)),
        "The current objects by resource, such as `objects.pods` or `objects.deployments`",
        lambda context, expression: context.read_objects(expression),
    ),
    "history": Variable(
        list_of(DYN),
        "The writes since the step started, oldest first. Each has `at`, `resource`, `namespace`, `name`, `did` "
        "(`created`, `changed` or `deleted`), `by` (the user) and `object` (after a deletion, its last version). "
        "`resource` includes the API group, as in `deployments.apps`",
        lambda context, expression: context.read_history(expression),
    ),
    "journal": Variable(
        list_of(DYN),
        "The [journal events](journal.md) since the step started, with `at`, `kind` and their fields",
        lambda context, expression: context.read_journal(expression),
    ),
    "parts": Variable(
        map_of(STRING, STRING),
        "The state of each component and etcd member: `running`, `stopped` or `paused`",
        lambda context, _: context.read_parts(),
    ),
    "manual_roles": Variable(
        list_of(STRING),
        "The control loops that the student [does by hand](#roles-done-by-hand): `replicaset`, `scheduler`, "
        "`endpoint-slice` and `node`",
        lambda context, _: context.read_manual_roles(),
    ),
    "members": Variable(
        list_of(STRING), "The names of the etcd members, in order", lambda context, _: list(context.read_roles())
    ),
    "roles": Variable(
        map_of(STRING, STRING),
        "The Raft role of each etcd member, such as `leader`. A stopped voter has `''`, and a stopped learner `learner`",
        lambda context, _: context.read_roles(),
    ),
    "cuts": Variable(
        list_of(STRING),
        "The partitioned network links, such as `etcd-0 etcd-1`",
        lambda context, _: context.read_cuts(),
    ),
    "fsync": Variable(
        map_of(STRING, DOUBLE),
        "The seconds that an fsync of each etcd member takes",
        lambda context, _: context.read_fsync(),
    ),
    "traffic": Variable(
        map_of(STRING, map_of(STRING, DOUBLE)),
        "Ten recent seconds of requests to each Service, as in `traffic['default/web']`: their `rate` per second, the "
        "share that `failed` from 0 to 1, and their mean latency in `millis`. The figures lag by five seconds. A "
        "Service is missing if it had no requests, and in the first 15 seconds of a step",
        lambda context, _: context.read_traffic(),
    ),
    "undrained": Variable(
        list_of(STRING),
        "The nodes that were not cordoned, or had Pods that a drain evicts, when their kubelet last changed its version",
        lambda context, _: context.read_undrained(),
    ),
    "snapshots": Variable(
        map_of(STRING, list_of(STRING)),
        "The keys in each file in `/opt` that `etcdctl snapshot save` wrote, by `NODE:PATH`, for up to 20 files",
        lambda context, _: context.read_snapshots(),
    ),
    "answers": Variable(
        map_of(STRING, DYN),
        "The student's answers, by the `name` of the question",
        lambda context, _: dict(context.answers),
    ),
}
