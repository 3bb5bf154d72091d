"""A container as the runtime is asked for it: from the pod's spec, its image and what they refer to, to a `Config`. Pure.

Of the environment only what somebody reads is kept, and of the mounts only what a script could meet: a record on the node's
disk stays small, however many Services a namespace has. Reference: kubelet `kuberuntime_container.go`
(generateContainerConfig), `kubelet_pods.go` (makeMounts).
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from posixpath import normpath
from typing import Any

from core.kube.objects import Obj, annotations_of
from core.kubelet.environment import ConfigError, environment, expand, hostname
from core.kubelet.node import internal_ip
from core.kubelet.pod.commands import POST_START, commands_beside, may_read_files, words_of
from core.kubelet.pod.files import files_at_start, followed, mounts_of, rooms_of, scripts_in
from core.kubelet.pod.look import Kind, Look, Slot, policy_of
from core.kubelet.pod.refusals import Refused, check_paths, check_security, security_of
from core.runtime.accounts import user_of
from core.runtime.cgroups import limits_of
from core.runtime.images import Image, resolve
from core.runtime.oci import PATH
from core.runtime.records import Config
from core.runtime.workloads import settings_of
from core.runtime.world import TERMINATION_LOG

# These read variables without naming them.
READS_ALL = re.compile(r"\b(?:env|printenv|export|set)\b")
NEW = frozenset({"persistentVolumeClaim", "ephemeral", "csi", "iscsi"})


def config_of(look: Look, slot: Slot) -> Config:
    """The container as it is asked for now. Raises Refused; the image must be one that exists."""
    spec, image = slot.spec, resolve(slot.spec["image"])
    check_security(look.pod, spec, image)
    command, args = tuple(spec.get("command") or ()), tuple(spec.get("args") or ())
    volumes = followed(look, spec)
    looks_around = may_read_files(spec) or (image.writes and _is_restricted(look.pod, spec))
    files = files_at_start(look, volumes) if looks_around else ()
    scripts = scripts_in(files)
    env: dict[str, str] = {}
    if scripts or _needs_environment(spec, image):
        variables = _environment(look, spec)
        check_paths(spec, variables)
        command, args = (tuple(expand(word, variables) for word in words) for words in (command, args))
        user = user_of(image, security_of(look.pod, spec))
        home = {"HOME": "/root" if user is not None and user.uid == 0 else "/"}  # runc's, for users it does not know
        env = _what_is_read(variables | home, image, spec, (*command, *args, *scripts))
    config = Config(
        image=spec["image"],
        command=command,
        args=args,
        env=env,
        stdin=spec.get("stdin", False),
        post_start=dict(commands_beside(spec)).get(POST_START, ()),
        completes=_completes(look, slot),
        message_path=normpath(spec.get("terminationMessagePath") or TERMINATION_LOG),
        message_from_log=spec.get("terminationMessagePolicy") == "FallbackToLogsOnError",
        mounts=mounts_of(look.pod, spec) if volumes or looks_around or image.file_env else (),
        volumes=volumes,
        files=files,
        rooms=rooms_of(look, spec),
        **_changeable(look, slot),
    )
    return _with_surroundings(config, look, slot, image) if looks_around else config


def updated(config: Config, look: Look, slot: Slot) -> Config:
    """`config` with what may change while the process runs as the pod has it now."""
    wanted = _changeable(look, slot)
    is_same = all(getattr(config, name) == value for name, value in wanted.items())
    return config if is_same else replace(config, **wanted)


def _completes(look: Look, slot: Slot) -> bool:
    """Whether an end is expected of the container."""
    if slot.kind is Kind.EPHEMERAL:
        return not slot.spec.get("stdin", False)
    return slot.kind is Kind.INIT or (slot.kind is Kind.MAIN and policy_of(look, slot) != "Always")


def _changeable(look: Look, slot: Slot) -> dict[str, Any]:
    """What may change while the process runs, under the names of `Config`."""
    limits = limits_of(slot.spec)
    return {
        "cpu_request": limits.cpu_request,
        "cpu_limit": limits.cpu_limit,
        "memory_limit": limits.memory_limit,
        "settings": settings_of(annotations_of(look.pod), slot.name),
    }


def _environment(look: Look, container: Obj) -> dict[str, str]:
    ip = look.sandbox.ip if look.sandbox is not None else ""
    try:
        return environment(
            look.pod, container, look.find, ip=ip, host_ip=internal_ip(look.node), services=look.services()
        )
    except ConfigError as error:
        raise Refused(str(error)) from None


def _needs_environment(container: Obj, image: Image) -> bool:
    """Whether anybody reads the environment, or anything in it may be missing."""
    if any("subPathExpr" in mount for mount in container.get("volumeMounts") or ()):
        return True
    if container.get("envFrom") or any("valueFrom" in variable for variable in container.get("env") or ()):
        return True
    words = words_of(container)
    return bool(image.startup_variables) or "$" in words or READS_ALL.search(words) is not None


def _what_is_read(variables: Mapping[str, str], image: Image, container: Obj, command: Iterable[str]) -> dict[str, str]:
    """Of all variables those that the process, or a command beside it, asks for."""
    words = " ".join((*command, words_of(container)))
    everything = {"PATH": PATH, **dict(image.env), **variables}
    if READS_ALL.search(words):
        return everything
    checked = image.startup_variables
    return {name: value for name, value in everything.items() if name in checked or name in words}


def _with_surroundings(config: Config, look: Look, slot: Slot, image: Image) -> Config:
    """`config` with what a script could find out."""
    spec, container = look.pod["spec"], slot.spec
    context, volumes = security_of(look.pod, container), {each["name"]: each for each in spec.get("volumes") or ()}
    return replace(
        config,
        hostname=look.node if spec.get("hostNetwork") else hostname(look.pod),
        cwd=normpath(container["workingDir"]) if container.get("workingDir") else "",
        closed=tuple(
            normpath(mount["mountPath"])
            for mount in container.get("volumeMounts") or ()
            if _is_roots(volumes.get(mount["name"], {}), context)
        ),
        read_only=bool(context.get("readOnlyRootFilesystem")),
        user=user_of(image, context),
        clock=any("date" in word for _, command in commands_beside(container) for word in command),
    )


def _is_restricted(pod: Obj, container: Obj) -> bool:
    """Whether there may be places in which the image's own program cannot write."""
    context = security_of(pod, container)
    return any(context.get(name) for name in ("readOnlyRootFilesystem", "runAsUser", "capabilities"))


def _is_roots(volume: Obj, context: Mapping[str, Any]) -> bool:
    """Whether root alone may write into the volume: a new file system is root's, unless fsGroup gives it to the group."""
    return "hostPath" in volume or ("fsGroup" not in context and bool(NEW & set(volume)))
