"""The generators of Deployments, Jobs, CronJobs and Pods."""

from collections.abc import Iterable

from core.lib.apimachinery.decode import decode_body
from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.objects import Obj, clone, owner_reference
from core.lib.kube.resources import resource
from core.terminal.kubectl.cli.invocation import Failed, Invocation, UsageError
from core.terminal.kubectl.cli.verbs.generators.common import new_metadata, new_object, non_empty, parse_pairs, required
from core.terminal.kubectl.cli.verbs.patching import TYPES

ONE_COMMAND = "error: cannot specify multiple --image options and command"
IMAGE_OR_FROM = "error: either --image or --from must be specified"
FROM_AND_COMMAND = "error: cannot specify --from and command"
NOT_A_CRONJOB = "error: from must be an existing cronjob"
BAD_RESTART = "error: invalid restart policy: {policy}"
BAD_OVERRIDE = "error: invalid override type: {kind}"


def deployment(name: str, call: Invocation) -> Obj:
    """Its containers are named after their images."""
    required(call, "image")
    images, command = call.values("image"), list(call.command.rest)
    if command and images[1:]:
        raise Failed(ONE_COMMAND)
    containers = [container(container_name(image), image, command=command) for image in images]
    for first in containers[:1]:
        first |= ports_of(call)
    labels = {"app": name}
    template = {"metadata": new_metadata(labels=labels), "spec": {"containers": containers}}
    spec = {"replicas": call.integer("replicas", 1), "selector": {"matchLabels": labels}, "strategy": {}}
    return new_object("deployments.apps", name, labels, spec=spec | {"template": template}, status={})


def container(name: str, image: str, **fields: object) -> Obj:
    """Return a container with the fields that have a value."""
    return {"name": name, "image": image, "resources": {}, **non_empty(**fields)}


def container_name(image: str) -> str:
    """Return `nginx` for `docker.io/library/nginx:1.28`. For a name with a dot, kubectl also adds a random suffix."""
    return image.rpartition("/")[2].partition("@")[0].partition(":")[0].replace("_", "-").replace(".", "-")


def ports_of(call: Invocation) -> Obj:
    """Return the `ports` field for `--port`."""
    port = call.integer("port", 0)
    return {"ports": [{"containerPort": port}]} if port > 0 else {}


def job(name: str, call: Invocation) -> Obj:
    """A Job that runs an image once, or the Job that a CronJob would create."""
    source = call.command.value("from")
    if bool(source) == bool(call.command.value("image")):
        raise Failed(IMAGE_OR_FROM)
    if not source:
        return new_object("jobs.batch", name, spec=job_spec(name, call, "Never"), status={})
    if call.command.rest:
        raise Failed(FROM_AND_COMMAND)
    (target,) = call.with_names([source]).targets()[:1]
    if target.row.name != "cronjobs.batch":
        raise Failed(NOT_A_CRONJOB)
    owner = call.get(target)
    template = owner["spec"]["jobTemplate"]
    meta = template.get("metadata") or {}
    spec = clone(template["spec"])
    spec["template"]["metadata"] = new_metadata(**spec["template"].get("metadata", {}))
    made = new_object("jobs.batch", name, meta.get("labels"), spec=spec, status={})
    reference = {key: value for key, value in owner_reference(owner).items() if key != "blockOwnerDeletion"}
    annotations = {"cronjob.kubernetes.io/instantiate": "manual", **meta.get("annotations", {})}
    made["metadata"] |= {"annotations": annotations, "ownerReferences": [reference]}
    return made


def cronjob(name: str, call: Invocation) -> Obj:
    """A Job for each time of its schedule."""
    spec = job_spec(name, call, call.command.value("restart", "OnFailure"))
    template = {"metadata": new_metadata(name=name), "spec": spec}
    schedule = required(call, "schedule")[-1]
    return new_object("cronjobs.batch", name, spec={"schedule": schedule, "jobTemplate": template}, status={})


def job_spec(name: str, call: Invocation, restart: str) -> Obj:
    """One container, named after the Job."""
    containers = [container(name, required(call, "image")[-1], command=list(call.command.rest))]
    return {"template": {"metadata": new_metadata(), "spec": {"containers": containers, "restartPolicy": restart}}}


def pod(name: str, call: Invocation) -> Obj:
    """The Pod of `run`. Further words are the arguments of the image's program, or with `--command` the program."""
    command = call.command
    if (restart := command.value("restart", "Always")) not in ("Always", "OnFailure", "Never"):
        raise UsageError("run", BAD_RESTART.format(policy=restart))
    only = container(
        name,
        required(call, "image")[-1],
        **{"command" if command.has("command") else "args": [*command.names[1:], *command.rest]},
        **ports_of(call),
        env=environment(command.flags.get("env", ())),
        imagePullPolicy=command.value("image-pull-policy"),
        stdin=command.has("stdin"),
        stdinOnce=command.has("stdin") and not command.has("leave-stdin-open"),
        tty=command.has("tty"),
        securityContext={"privileged": True} if command.has("privileged") else None,
    )
    spec = {"containers": [only], "dnsPolicy": "ClusterFirst", "restartPolicy": restart}
    labels = dict(parse_pairs(call.values("labels"), "label")) or {"run": name}
    made = new_object("pods", name, labels, spec=spec, status={})
    made["metadata"] |= non_empty(annotations=dict(parse_pairs(command.flags.get("annotations", ()), "annotation")))
    return with_overrides(call, made) if command.value("overrides") else made


def environment(pairs: Iterable[str]) -> list[Obj]:
    """Return the `env` of a container for `NAME=value` pairs. Raises Failed."""
    return [{"name": name, **non_empty(value=value)} for name, value in parse_pairs(pairs, "env")]


def with_overrides(call: Invocation, made: Obj) -> Obj:
    """Apply `--overrides` to a Pod. Raises Failed, ApiError."""
    kind, row = call.command.value("override-type", "merge"), resource("pods")
    if kind not in TYPES:
        raise Failed(BAD_OVERRIDE.format(kind=kind))
    patch = decode_body(call.command.value("overrides").encode(errors="replace"), "application/json").value
    patched = apply_patch(row, TYPES[kind], made, patch)
    kept = {"apiVersion": row.api_version, "kind": row.kind}
    return patched | kept | ({} if isinstance(patched.get("metadata"), dict) else {"metadata": made["metadata"]})
