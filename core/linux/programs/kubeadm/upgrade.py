"""`kubeadm upgrade plan`, `apply` and `node`. They follow the real procedure, but only the reported versions change."""

from core.lib.kube import nodes
from core.lib.kube.controlplane import ROLE_LABEL
from core.lib.kube.objects import Obj, labels_of
from core.lib.kubeadm import manifests, paths, skew, versions
from core.lib.kubeadm.versions import Version
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import configuration, node, preflight, reconfigure, static_pods
from core.linux.programs.kubeadm.api import SYSTEM, Api, control_plane_pods
from core.linux.programs.kubeadm.configuration import READING
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

PROXY = "kube-proxy"
HEADER = ("COMPONENT", "NODE", "CURRENT", "TARGET")


def plan(system: System, options: Options) -> None:
    """Print the versions that the cluster can be upgraded to, and what would change."""
    preflight.require_root(system)
    api, kubeadm = Api.load(system, paths.ADMIN_CONF), node.version_of(system, "kubeadm")
    node.say(system, "[preflight] Running pre-flight checks.", f"[upgrade/config] {READING}")
    cluster = configuration.from_cluster(api).version
    kubelets = _check_health(api)
    node.say(
        system,
        "[upgrade] Fetching available versions to upgrade to",
        f"[upgrade/versions] Cluster version: {cluster}",
        f"[upgrade/versions] kubeadm version: {kubeadm}",
    )
    candidates = [_target(options)] if options.operands else map(skew.latest_patch, (cluster, max(cluster, kubeadm)))
    targets = sorted({each for each in candidates if each > cluster})
    if not targets:
        node.say(system, "", "[upgrade/plan] Awesome, you're up-to-date! Enjoy!")
    for target in targets:
        _print_plan(api, target, cluster, kubelets)
        if target > kubeadm:
            node.say(system, f"Note: Before you can perform this upgrade, you have to update kubeadm to {target}.", "")
        node.say(system, "_" * 69)
    node.notice(system, versions.NOTICE)


def apply(system: System, options: Options) -> None:
    """Upgrade this node's control plane, and record the new version for the other nodes."""
    if not options.operands:
        raise KubeadmError("missing one or more required arguments. Required arguments: [version]")
    target = _target(options)
    preflight.require_root(system)
    api = Api.load(system, paths.ADMIN_CONF)
    node.say(system, f"[upgrade] {READING}")
    config = configuration.from_cluster(api)
    config.refuse_customization(system)
    with node.phase("preflight"):
        node.say(system, "[upgrade/preflight] Running preflight checks")
        _check_versions(api, target, config.version, _check_health(api), is_forced="force" in options)
        is_confirmed = "yes" in options or "force" in options
        if not is_confirmed and not node.confirm(system, "[upgrade] Are you sure you want to proceed? [y/N]: "):
            raise KubeadmError("won't proceed; the user didn't answer (Y|y) in order to continue")
    config = config._replace(version=target)
    _upgrade_control_plane(api, config, options)
    reconfigure.store(api, config)
    _upgrade_kubelet_config(api)
    _upgrade_addons(api, target)
    node.say(
        system,
        "",
        f'[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "{target}".',
        "",
        "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.",
    )
    node.notice(system, versions.NOTICE)


def upgrade_node(system: System, options: Options) -> None:
    """Bring this node to the version that `kubeadm upgrade apply` recorded."""
    preflight.require_root(system)
    is_control_plane = bool(system.kind_of(paths.manifest(manifests.API_SERVER)))
    api = Api.load(system, paths.ADMIN_CONF if is_control_plane else paths.KUBELET_CONF)
    node.say(system, f"[upgrade] {READING}")
    config = configuration.from_cluster(api)
    node.say(system, "[upgrade/preflight] Running pre-flight checks")
    if is_control_plane:
        config.refuse_customization(system)
        _upgrade_control_plane(api, config, options)
        _upgrade_addons(api, config.version)
    else:
        node.say(system, "[upgrade/control-plane] Skipping phase. Not a control plane node.")
    _upgrade_kubelet_config(api)
    node.notice(system, versions.NOTICE)


def _check_health(api: Api) -> dict[str, str]:
    """Return the version of each node's kubelet, if all control plane nodes are ready."""
    node.say(api.system, "[upgrade] Running cluster health checks")
    found = api.send("list", "nodes")["items"]
    control_plane = [each for each in found if ROLE_LABEL in labels_of(each)]
    if not_ready := [each["metadata"]["name"] for each in control_plane if nodes.readiness(each) != "True"]:
        problem = f"there are NotReady control-planes in the cluster: [{' '.join(not_ready)}]"
        raise preflight.fatal([("ControlPlaneNodesReady", problem)])
    return {
        each["metadata"]["name"]: each.get("status", {}).get("nodeInfo", {}).get("kubeletVersion", "") for each in found
    }


def _check_versions(api: Api, target: Version, cluster: Version, kubelets: dict[str, str], *, is_forced: bool) -> None:
    system = api.system
    kubeadm = node.version_of(system, "kubeadm")
    node.say(
        system,
        f'[upgrade/preflight] You have chosen to upgrade the cluster version to "{target}"',
        f"[upgrade/versions] Cluster version: {cluster}",
        f"[upgrade/versions] kubeadm version: {kubeadm}",
    )
    found = skew.check_upgrade(target, cluster, kubeadm, filter(None, map(versions.parse, kubelets.values())))
    fatal, skippable = ("".join(f"\t- {each}\n" for each in problems) for problems in found)
    if fatal:
        raise KubeadmError(
            f"the version argument is invalid due to these fatal errors:\n\n{fatal}\n"
            "Please fix the misalignments highlighted above and try upgrading again"
        )
    if skippable and not is_forced:
        raise KubeadmError(
            f"the version argument is invalid due to these errors:\n\n{skippable}\n"
            "Can be bypassed if you pass the --force flag"
        )
    if skippable:
        skipping = "potential version compatibility errors but skipping since the --force flag is set:"
        node.say(system, f"[upgrade/preflight] Found {len(found.skippable)} {skipping}", "", skippable)
    if target not in versions.RELEASES:
        image = manifests.image(manifests.API_SERVER, str(target))
        raise preflight.fatal([("ImagePull", f"failed to pull image {image}: not found")])


def _upgrade_control_plane(api: Api, config: configuration.Configuration, options: Options) -> None:
    target, pods = config.version, config.pods(node.machine(api.system))
    renews, with_etcd = (options.get(flag) != "false" for flag in ("certificate-renewal", "etcd-upgrade"))
    prefix = "[upgrade/control-plane]"
    node.say(
        api.system, f'{prefix} Upgrading your static Pod-hosted control plane to version "{target}" (timeout: 5m0s)...'
    )
    with node.phase("control-plane"):
        static_pods.upgrade(api, pods, config.validity if renews else None, with_etcd=with_etcd)
    node.say(api.system, f"{prefix} The control plane instance for this node was successfully upgraded!")


def _upgrade_kubelet_config(api: Api) -> None:
    with node.phase("kubelet-config"):
        node.write(api.system, {paths.KUBELET_CONFIG: api.config_text("kubelet-config", "kubelet")})
    node.say(
        api.system,
        f'[kubelet-start] Writing kubelet configuration to file "{paths.KUBELET_CONFIG}"',
        "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!",
    )


def _upgrade_addons(api: Api, target: Version) -> None:
    """kube-proxy must not be newer than any API server, so the last control plane node upgrades it."""
    behind = [name for name, tag in _image_tags(api, manifests.API_SERVER) if tag != str(target)]
    if behind:
        instances = f"control plane instances [{' '.join(behind)}]"
        node.say(api.system, f"[upgrade/addon] Skipping upgrade of addons because {instances} have not been upgraded")
    elif api.find("daemonsets.apps", SYSTEM, PROXY):
        pod = {"spec": {"containers": [{"name": PROXY, "image": manifests.image(PROXY, str(target))}]}}
        api.send("patch", "daemonsets.apps", SYSTEM, PROXY, {"spec": {"template": pod}})
        node.say(api.system, f"[addons] Applied essential addon: {PROXY}")


def _print_plan(api: Api, target: Version, cluster: Version, kubelets: dict[str, str]) -> None:
    rows = [
        (component, name, tag, tag if component == manifests.ETCD else str(target))
        for component in (*manifests.COMPONENTS[1:], manifests.ETCD)
        for name, tag in _image_tags(api, component)
    ]
    if proxy := api.find("daemonsets.apps", SYSTEM, PROXY):
        rows.append((PROXY, "", _tag(proxy["spec"]["template"]), str(target)))
    kind = f"version in the {cluster.series} series" if target.series == cluster.series else "stable version"
    node.say(
        api.system,
        "",
        "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':",
        *node.table([HEADER, *(("kubelet", name, version, str(target)) for name, version in kubelets.items())]),
        "",
        f"Upgrade to the latest {kind}:",
        "",
        *node.table([HEADER, *rows]),
        "",
        "You can now apply the upgrade by executing the following command:",
        "",
        f"\tkubeadm upgrade apply {target}",
        "",
    )


def _image_tags(api: Api, component: str) -> list[tuple[str, str]]:
    """Return each node that runs a component, with the tag of its image."""
    return [(pod["spec"].get("nodeName", ""), _tag(pod)) for pod in control_plane_pods(api, component)]


def _tag(pod: Obj) -> str:
    return str(pod["spec"]["containers"][0]["image"]).rpartition(":")[2]


def _target(options: Options) -> Version:
    version = versions.parse(options.operands[0])
    if version is None:
        raise KubeadmError(
            f'version "{options.operands[0]}" doesn\'t match patterns for neither semantic version nor labels'
        )
    return version
