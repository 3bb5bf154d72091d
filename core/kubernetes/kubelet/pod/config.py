"""A container as the runtime is asked for it: from the pod's spec, its image and what they refer to, to a `Config`. Pure.

Reference: kubelet `kuberuntime_container.go` (generateContainerConfig), `kubelet_pods.go` (makeMounts).
"""

from dataclasses import replace
from posixpath import normpath
from typing import Any

from core.kubernetes.kubelet.environment import ConfigError, expand, given_variables, linked_services, own_variables
from core.kubernetes.kubelet.eviction.outofmemory import adjustment
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.kubelet.pod.assumed_ports import any_port_except, assumed_ports
from core.kubernetes.kubelet.pod.files import mounts_of
from core.kubernetes.kubelet.pod.look import Kind, Look, Slot, policy_of
from core.kubernetes.kubelet.pod.refusals import Refused, check_built_image, check_paths, check_security, security_of
from core.kubernetes.kubelet.pod.resizing import limits_for, resize_error
from core.kubernetes.kubelet.pod.security import security_for
from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.annotations import settings_of, settings_of_image
from core.kubernetes.runtime.built.images import container_image, effective_manifest, find_image
from core.kubernetes.runtime.images import Image, PullError, find_description, full_name
from core.kubernetes.runtime.machine import counts_of
from core.kubernetes.runtime.records import ROOT, TERMINATION_LOG, Config
from core.kubernetes.runtime.service_links import links_of
from core.lib.kube.leniencies import CONTAINER_SETUP
from core.lib.kube.objects import Obj, annotations_of, controller_of
from core.linux.network.pod_files import hostname_of, hosts_file, resolv_conf

NO_TARGET = "unable to find target container {name}"


def config_of(look: Look, slot: Slot) -> Config:
    """The container as it is asked for now. Raises Refused; the image must be one that exists."""
    pod, spec = look.pod, slot.spec
    try:
        description = find_description(spec["image"], look.find, look.find_shared)
        stored = look.images.get(full_name(spec["image"]))
        manifest = effective_manifest(stored.manifest if stored else "", description)
        image = find_image(spec["image"], description, manifest)
    except PullError as error:
        raise Refused(error.message) from None
    check_security(pod, spec, image)
    if manifest:
        check_built_image(pod, spec, image)
    context, host_network = security_of(pod, spec), bool(pod["spec"].get("hostNetwork"))
    host = look.node if host_network else hostname_of(pod, look.settings.cluster_domain)
    links = links_of(linked_services(pod, look.services()))
    given, ip = given_variables(host, links), look.sandbox.ip if look.sandbox is not None else ""
    try:
        env = own_variables(pod, spec, look.find, given, ip, internal_ip(look.node), look.settings)
    except ConfigError as error:
        raise Refused(str(error)) from None
    variables = {**given, **env}
    check_paths(spec, variables)
    return Config(
        image=spec["image"],
        image_description=description,
        image_manifest=manifest,
        command=tuple(expand(word, variables) for word in spec.get("command") or ()),
        args=tuple(expand(word, variables) for word in spec.get("args") or ()),
        env=env,
        services=links,
        hostname=host,
        cwd=_working_directory(look, spec["workingDir"]) if spec.get("workingDir") else "",
        read_only=bool(context.get("readOnlyRootFilesystem")),
        user=user_of(image, context) or ROOT,
        security=security_for(look, spec),
        stdin=spec.get("stdin", False),
        stdin_once=spec.get("stdinOnce", False),
        tty=spec.get("tty", False),
        completes=_completes(look, slot),
        is_batch=slot.kind is Kind.INIT or (slot.kind is Kind.MAIN and _belongs_to_job(pod)),
        message_path=normpath(spec.get("terminationMessagePath") or TERMINATION_LOG),
        message_from_log=spec.get("terminationMessagePolicy") == "FallbackToLogsOnError",
        ports=assumed_ports(look, slot, env, image),
        any_port_except=any_port_except(look, slot, image),
        host_network=host_network,
        shares_pids=bool(pod["spec"].get("shareProcessNamespace")),
        pid_target=_pid_target(look, spec),
        volume_mounts=mounts_of(look, spec, variables),
        hosts=hosts_file(pod, ip, look.settings.cluster_domain),
        resolv_conf=_resolv_conf(look),
        oom_score_adj=adjustment(pod, slot.name, counts_of(look.node)["memory"]),
        **_changeable(look, slot, image),
    )


def _working_directory(look: Look, path: str) -> str:
    if not path.startswith("/") and look.allows(CONTAINER_SETUP):
        path = f"/{path}"
    return normpath(path).replace("//", "/")


def _resolv_conf(look: Look) -> str:
    """The file belongs to the sandbox, so a container that restarts gets the same one."""
    for slot in look.slots:
        if slot.record is not None and look.is_current(slot.record) and slot.record.config.resolv_conf:
            return slot.record.config.resolv_conf
    return resolv_conf(look.pod, look.settings.cluster_dns, look.settings.cluster_domain, look.resolv_conf)


def updated(config: Config, look: Look, slot: Slot) -> Config:
    """`config` with what may change while the process runs as the pod has it now."""
    wanted = _changeable(look, slot, container_image(config))
    if resize_error(look):
        wanted = {"settings": wanted["settings"]}
    is_same = all(getattr(config, name) == value for name, value in wanted.items())
    return config if is_same else replace(config, **wanted)


def _completes(look: Look, slot: Slot) -> bool:
    """Whether an end is expected of the container."""
    if slot.kind is Kind.EPHEMERAL:
        return not slot.spec.get("stdin", False)
    return slot.kind is Kind.INIT or (slot.kind is Kind.MAIN and policy_of(look, slot) != "Always")


def _belongs_to_job(pod: Obj) -> bool:
    return (controller_of(pod) or {}).get("kind") == "Job"


def _changeable(look: Look, slot: Slot, image: Image) -> dict[str, Any]:
    """What may change while the process runs, under the names of `Config`."""
    limits = limits_for(look.pod["spec"], slot.spec)
    return {
        "cpu_request": limits.cpu_request,
        "cpu_limit": limits.cpu_limit,
        "memory_limit": limits.memory_limit,
        "settings": settings_of_image(image.application) | settings_of(annotations_of(look.pod), slot.name),
    }


def _pid_target(look: Look, container: Obj) -> str:
    """The id of the container whose processes an ephemeral container sees. Raises Refused."""
    if not (name := container.get("targetContainerName")) or look.pod["spec"].get("shareProcessNamespace"):
        return ""
    target = next((slot.record for slot in look.slots if slot.name == name and slot.runs(look.now)), None)
    if target is None:
        raise Refused(NO_TARGET.format(name=name))
    return target.id
