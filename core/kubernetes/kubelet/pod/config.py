"""Builds the `Config` that the runtime needs to create a container, from the Pod's spec and the image.

Upstream: kubelet `kuberuntime_container.go` (generateContainerConfig), `kubelet_pods.go` (makeMounts).
"""

from dataclasses import replace
from posixpath import normpath
from typing import Any

from core.kubernetes.kubelet.environment import ConfigError, default_variables, expand, linked_services, own_variables
from core.kubernetes.kubelet.eviction.oom import oom_score_adjust
from core.kubernetes.kubelet.node import internal_ip
from core.kubernetes.kubelet.pod.assumed_ports import any_port_except, assumed_ports
from core.kubernetes.kubelet.pod.context import ContainerInfo, Kind, SyncContext, restart_policy
from core.kubernetes.kubelet.pod.mounts import mounts_of
from core.kubernetes.kubelet.pod.resizing import limits_for, resize_error
from core.kubernetes.kubelet.pod.security import security_for
from core.kubernetes.kubelet.pod.stand_ins import stand_in_for
from core.kubernetes.kubelet.pod.validation import Refused, check_built_image, check_paths, check_security, security_of
from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.annotations import settings_of, settings_of_image
from core.kubernetes.runtime.built.images import container_image, effective_manifest, find_image
from core.kubernetes.runtime.images import Image, PullError, find_description, full_name
from core.kubernetes.runtime.machine import counts_of
from core.kubernetes.runtime.records import ROOT, TERMINATION_LOG, Config
from core.kubernetes.runtime.service_links import links_of
from core.lib.kube.objects import Obj, annotations_of, controller_of
from core.lib.kube.stand_ins import to_text
from core.linux.network.pod_files import hostname_of, hosts_file, resolv_conf

NO_TARGET = "unable to find target container {name}"


def container_config(sync: SyncContext, info: ContainerInfo) -> Config:
    """Return the runtime configuration for a new container whose image was pulled. Raises Refused."""
    pod, spec = sync.pod, info.spec
    try:
        description = find_description(spec["image"], sync.find, sync.find_shared)
        stored = sync.images.get(full_name(spec["image"]))
        manifest = effective_manifest(stored.manifest if stored else "", description)
        image = find_image(spec["image"], description, manifest)
    except PullError as error:
        raise Refused(error.message) from None
    check_security(pod, spec, image)
    if manifest:
        check_built_image(pod, spec, image)
    context, host_network = security_of(pod, spec), bool(pod["spec"].get("hostNetwork"))
    host = sync.node if host_network else hostname_of(pod, sync.settings.cluster_domain)
    links = links_of(linked_services(pod, sync.services()))
    given, ip = default_variables(host, links), sync.sandbox.ip if sync.sandbox is not None else ""
    try:
        env = own_variables(pod, spec, sync.find, given, ip, internal_ip(sync.node), sync.settings)
    except ConfigError as error:
        raise Refused(str(error)) from None
    variables = {**given, **env}
    check_paths(spec, variables)
    chosen_ports = stand_in_for(sync, info, image).ports
    return Config(
        image=spec["image"],
        image_description=description,
        image_manifest=manifest,
        assumed=stored is not None and stored.is_assumed,
        command=tuple(expand(word, variables) for word in spec.get("command") or ()),
        args=tuple(expand(word, variables) for word in spec.get("args") or ()),
        env=env,
        services=links,
        hostname=host,
        cwd=_working_directory(spec["workingDir"]) if spec.get("workingDir") else "",
        read_only=bool(context.get("readOnlyRootFilesystem")),
        user=user_of(image, context) or ROOT,
        security=security_for(sync, spec),
        stdin=spec.get("stdin", False),
        stdin_once=spec.get("stdinOnce", False),
        tty=spec.get("tty", False),
        completes=_completes(sync, info),
        is_batch=info.kind is Kind.INIT or (info.kind is Kind.MAIN and _belongs_to_job(pod)),
        message_path=normpath(spec.get("terminationMessagePath") or TERMINATION_LOG),
        message_from_log=spec.get("terminationMessagePolicy") == "FallbackToLogsOnError",
        ports=chosen_ports or assumed_ports(sync, info, env, image),
        any_port_except=None if chosen_ports else any_port_except(sync, info, image),
        host_network=host_network,
        shares_pids=bool(pod["spec"].get("shareProcessNamespace")),
        pid_target=_pid_target(sync, spec),
        volume_mounts=mounts_of(sync, spec, variables),
        hosts=hosts_file(pod, ip, sync.settings.cluster_domain),
        resolv_conf=_resolv_conf(sync),
        oom_score_adj=oom_score_adjust(pod, info.name, counts_of(sync.node, sync.settings.size)["memory"]),
        **_mutable_fields(sync, info, image),
    )


def _working_directory(path: str) -> str:
    return normpath(path).replace("//", "/")


def _resolv_conf(sync: SyncContext) -> str:
    """Return the Pod's `/etc/resolv.conf`. It belongs to the sandbox, so a restarted container gets the same one."""
    for info in sync.containers:
        if info.record is not None and sync.is_current(info.record) and info.record.config.resolv_conf:
            return info.record.config.resolv_conf
    return resolv_conf(sync.pod, sync.settings.cluster_dns, sync.settings.cluster_domain, sync.resolv_conf)


def updated_config(config: Config, sync: SyncContext, info: ContainerInfo) -> Config:
    """Return `config` with the Pod's current resources and simulation settings, or the same object if they match."""
    wanted = _mutable_fields(sync, info, container_image(config))
    if resize_error(sync):
        wanted = {name: wanted[name] for name in ("settings", "stand_in")}
    is_same = all(getattr(config, name) == value for name, value in wanted.items())
    return config if is_same else replace(config, **wanted)


def _completes(sync: SyncContext, info: ContainerInfo) -> bool:
    """Return whether the container is expected to run to completion, as an init container is."""
    if info.kind is Kind.EPHEMERAL:
        return not info.spec.get("stdin", False)
    return info.kind is Kind.INIT or (info.kind is Kind.MAIN and restart_policy(sync, info) != "Always")


def _belongs_to_job(pod: Obj) -> bool:
    return (controller_of(pod) or {}).get("kind") == "Job"


def _mutable_fields(sync: SyncContext, info: ContainerInfo, image: Image) -> dict[str, Any]:
    """Return the desired values of the `Config` fields that can change while the container runs."""
    limits = limits_for(sync.pod["spec"], info.spec)
    return {
        "cpu_request": limits.cpu_request,
        "cpu_limit": limits.cpu_limit,
        "memory_limit": limits.memory_limit,
        "settings": settings_of_image(image.application) | settings_of(annotations_of(sync.pod), info.name),
        "stand_in": to_text(stand_in_for(sync, info, image)),
    }


def _pid_target(sync: SyncContext, container: Obj) -> str:
    """The id of the container whose processes an ephemeral container sees. Raises Refused."""
    if not (name := container.get("targetContainerName")) or sync.pod["spec"].get("shareProcessNamespace"):
        return ""
    target = next((info.record for info in sync.containers if info.name == name and info.runs(sync.now)), None)
    if target is None:
        raise Refused(NO_TARGET.format(name=name))
    return target.id
