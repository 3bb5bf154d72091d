"""`kubectl debug`: adds an ephemeral container to a Pod, creates a changed copy with `--copy-to`, or a Pod on a node."""

from collections.abc import Generator
from random import Random

from core.lib.kube.names import generated
from core.lib.kube.objects import Obj, annotations_of, clone, labels_of
from core.lib.kube.requests import PatchType
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output
from core.terminal.kubectl.cli.verbs.creating import create_object
from core.terminal.kubectl.cli.verbs.generators.common import new_object, non_empty, parse_pairs
from core.terminal.kubectl.cli.verbs.generators.workloads import environment
from core.terminal.kubectl.cli.verbs.pods import PODS, all_containers, target_named
from core.terminal.kubectl.cli.verbs.running import TTY_NEEDS_STDIN, attach_or_log, attaches, await_pod
from core.terminal.kubectl.cli.verbs.wait import WEEK
from core.terminal.kubectl.describers.containers import PROBES
from core.terminal.kubectl.manifest.threeway import create_patch
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.target import Target

COPY_FLAGS = ("set-image", "same-node", "share-processes")
PROFILES: dict[str, Obj] = {
    # the security context of the debugging container
    "legacy": {},
    "baseline": {},
    "general": {"capabilities": {"add": ["SYS_PTRACE"]}},
    "netadmin": {"capabilities": {"add": ["NET_ADMIN", "NET_RAW"]}},
    "sysadmin": {"privileged": True},
    "restricted": {
        "allowPrivilegeEscalation": False,
        "capabilities": {"drop": ["ALL"]},
        "runAsNonRoot": True,
        "seccompProfile": {"type": "RuntimeDefault"},
    },
}
NO_NAME = "error: NAME or filename is required for debug"
NO_IMAGE = "error: you must specify --image when not using --copy-to."
NO_CHANGE = "error: you must specify --image, --set-image or command arguments."
NO_CONTAINER = "error: you must specify an existing container or a new image when specifying args."
COPY_ONLY = "error: --{flag} may only be used with --copy-to."
TARGET_AND_COPY = "error: --target is incompatible with --copy-to. Use --share-processes instead."
NAME_IN_USE = 'error: the Pod already has a container named "{name}"'
BAD_PROFILE = "error: unknown profile: {profile}"
LEGACY = (
    "--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a "
    'profile, for example "--profile=general".\n'
)
TARGETING = (
    'Targeting container "{name}". If you don\'t see processes from this container it may be because the container '
    "runtime doesn't support this feature.\n"
)
UNSUPPORTED = 'error: "{group}/{version}, Kind={kind}" not supported by debug'
CREATING = "Creating debugging pod {pod} with container {container} on node {node}.\n"


def debug(call: Invocation) -> Output:
    """Start a container for debugging, and attach to it with `-i`."""
    command = call.command
    check_flags(call)
    target = target_named(call, command.names[0])
    if target.row is not PODS and target.row.name != "nodes":
        raise Failed(UNSUPPORTED.format(group=target.row.group, version=target.row.version, kind=target.row.kind))
    if command.value("target") and not command.has("quiet"):
        yield TARGETING.format(name=command.value("target"))
    if command.value("profile", "legacy") == "legacy":
        yield Notice(LEGACY)
    pod = call.get(target)
    if target.row is not PODS:
        name = command.value("container") or "debugger"
        debugger = node_pod(call, pod, name)
        if not command.has("quiet"):
            yield CREATING.format(pod=debugger["metadata"]["name"], container=name, node=target.name)
        target = Target.of(PODS, create_object(call, debugger))
    elif command.value("copy-to"):
        copy, name = yield from changed_copy(call, pod)
        target = Target.of(PODS, create_object(call, copy))
    else:
        name = yield from container_name(call, pod)
        container = {"name": name, **container_fields(call), **non_empty(targetContainerName=command.value("target"))}
        containers = [*pod["spec"].get("ephemeralContainers", ()), container]
        if name in (each["name"] for each in all_containers(pod)):
            raise Failed(NAME_IN_USE.format(name=name))
        patch = create_patch(PODS, pod, pod | {"spec": pod["spec"] | {"ephemeralContainers": containers}}, pod)
        call.client.ask(
            "patch", *place(target), patch, patch_type=PatchType.STRATEGIC, subresource="ephemeralcontainers"
        )
    if attaches(command) and name:
        pod = yield from await_pod(call, target, lambda pod: bool(state_of(pod, name).keys() - {"waiting"}), WEEK)
        yield from attach_or_log(call, pod, name, has_ended="terminated" in state_of(pod, name))


def check_flags(call: Invocation) -> None:
    """Raise Failed for a combination of flags that kubectl rejects."""
    command = call.command
    is_copy, image = bool(command.value("copy-to")), command.value("image")
    for is_wrong, message in (
        (len(command.names) != 1, NO_NAME),
        (is_copy and not (image or command.value("set-image") or command.rest), NO_CHANGE),
        (is_copy and command.rest and not (image or command.value("container")), NO_CONTAINER),
        (is_copy and command.value("target"), TARGET_AND_COPY),
        *((not is_copy and flag in command.flags, COPY_ONLY.format(flag=flag)) for flag in COPY_FLAGS),
        (not is_copy and not image, NO_IMAGE),
        (command.has("tty") and not command.has("stdin"), TTY_NEEDS_STDIN),
        (command.value("profile", "legacy") not in PROFILES, BAD_PROFILE.format(profile=command.value("profile"))),
    ):
        if is_wrong:
            raise Failed(message)


def container_name(call: Invocation, pod: Obj) -> Generator[str, None, str]:
    """Return `--container`, or a new name that depends only on the Pod, so that a run can be repeated."""
    if name := call.command.value("container"):
        return name
    name = generated("debugger-", Random(f"{pod['metadata']['uid']}{len(all_containers(pod))}"))
    if not call.command.has("quiet"):
        yield f"Defaulting debug container name to {name}.\n"
    return name


def container_fields(call: Invocation) -> Obj:
    """Return the fields that the flags set in the debugging container."""
    command = call.command
    return non_empty(
        image=command.value("image"),
        imagePullPolicy=command.value("image-pull-policy"),
        env=environment(call.values("env")),
        stdin=command.has("stdin"),
        tty=command.has("tty"),
        securityContext=PROFILES[command.value("profile", "legacy")],
        **{"args" if command.has("arguments-only") else "command": list(command.rest)},
    )


def node_pod(call: Invocation, node: Obj, name: str) -> Obj:
    """Return the Pod that debugs a node. Most profiles give it the node's namespaces, and its files at /host."""
    profile, container = call.command.value("profile", "legacy"), {"name": name, **container_fields(call)}
    spec = {"containers": [container], "nodeName": node["metadata"]["name"], "restartPolicy": "Never"}
    spec["tolerations"] = [{"operator": "Exists"}]
    if profile == "general":
        del container["securityContext"]
    if profile not in ("baseline", "restricted"):
        spec |= dict.fromkeys(("hostIPC", "hostNetwork", "hostPID"), True)
    if profile in ("legacy", "general", "sysadmin"):
        spec["volumes"] = [{"name": "host-root", "hostPath": {"path": "/"}}]
        container["volumeMounts"] = [{"name": "host-root", "mountPath": "/host"}]
    revision = call.client.ask("list", PODS.name, call.namespace)["metadata"]["resourceVersion"]
    return new_object(PODS.name, generated(f"node-debugger-{spec['nodeName']}-", Random(revision)), spec=spec)


def changed_copy(call: Invocation, pod: Obj) -> Generator[str, None, tuple[Obj, str]]:
    """Return the copy of `--copy-to`, and the name of the container to attach to.

    A copy with a debugging container has no labels, annotations or probes. One with only other images keeps them.
    """
    command, spec = call.command, clone(pod["spec"])
    copy = new_object(PODS.name, command.value("copy-to"), spec=spec)
    for field in ("ephemeralContainers", *(() if command.has("same-node") else ("nodeName",))):
        spec.pop(field, None)
    if "share-processes" in command.flags:
        spec["shareProcessNamespace"] = command.has("share-processes")
    images = dict(parse_pairs(call.values("set-image"), "image"))
    for container in spec["containers"]:
        container["image"] = images.get(container["name"]) or images.get("*") or container["image"]
    if not command.value("image") and not command.value("container"):
        copy["metadata"] |= non_empty(labels=labels_of(pod), annotations=annotations_of(pod))
        return copy, ""
    name = yield from container_name(call, pod)
    if all(container["name"] != name for container in spec["containers"]):
        spec["containers"].append({"name": name})
    for container in spec["containers"]:
        is_debugged = container["name"] == name
        for field in (*PROBES, *["args"] * (is_debugged and bool(command.rest))):
            container.pop(field, None)
        container |= container_fields(call) if is_debugged else {}
    if command.value("profile", "legacy") != "legacy":
        spec.setdefault("shareProcessNamespace", True)
    return copy, name


def state_of(pod: Obj, name: str) -> Obj:
    """Return the state of a regular or an ephemeral container, or nothing before the kubelet reports it."""
    statuses = (*pod["status"].get("containerStatuses", ()), *pod["status"].get("ephemeralContainerStatuses", ()))
    return next((each["state"] for each in statuses if each["name"] == name), {})
