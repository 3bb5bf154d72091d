"""kube-controller-manager, and the meaning of `--controllers`."""

from collections.abc import Sequence

from core.lib.kube.controlplane import CONTROLLER_MANAGER, DISABLED_LOOPS, TERMINATED_PODS_MAX
from core.lib.kube.go.strconv import parse_int
from core.linux.kernel.calls import System
from core.linux.programs.control_plane import api_client, component, credentials, flag_files
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.control_plane.flags import Flags
from core.linux.programs.control_plane.formats import WARNING, structured
from core.linux.programs.servers.lifecycle import publish, published

NAME, PORT = "kube-controller-manager", 10257
GC_THRESHOLD = "terminated-pod-gc-threshold"
FILES = ("cluster-signing-cert-file", "cluster-signing-key-file", "root-ca-file", "service-account-private-key-file")
AUTHORITIES = ("client-ca-file", "requestheader-client-ca-file")
CONTROLLERS = {
    # the name without `-controller` → the older name that the flag also accepts, and the simulator's control loop
    "bootstrap-signer": ("bootstrapsigner", "bootstrap-signer"),
    "certificatesigningrequest-approving": ("csrapproving", "csr-approving"),
    "certificatesigningrequest-cleaner": ("csrcleaner", "csr-cleaner"),
    "certificatesigningrequest-signing": ("csrsigning", "csr-signing"),
    "cloud-node-lifecycle": ("cloud-node-lifecycle", ""),
    "clusterrole-aggregation": ("clusterrole-aggregation", "clusterrole-aggregation"),
    "cronjob": ("cronjob", "cronjob"),
    "daemonset": ("daemonset", "daemonset"),
    "deployment": ("deployment", "deployment"),
    "device-taint-eviction": ("", ""),
    "disruption": ("disruption", "disruption"),
    "endpoints": ("endpoint", "endpoint"),
    "endpointslice": ("endpointslice", "endpoint-slice"),
    "endpointslice-mirroring": ("endpointslicemirroring", "endpoint-slice-mirroring"),
    "ephemeral-volume": ("ephemeral-volume", "ephemeral-volume"),
    "garbage-collector": ("garbagecollector", "garbagecollector"),
    "horizontal-pod-autoscaler": ("horizontalpodautoscaling", "horizontalpodautoscaler"),
    "job": ("job", "job"),
    "kube-apiserver-serving-clustertrustbundle-publisher": ("", ""),
    "legacy-serviceaccount-token-cleaner": ("legacy-service-account-token-cleaner", ""),
    "namespace": ("namespace", "namespace"),
    "node-ipam": ("nodeipam", "node-ipam"),
    "node-lifecycle": ("nodelifecycle", "node"),
    "node-route": ("route", ""),
    "persistentvolume-attach-detach": ("attachdetach", "attachdetach"),
    "persistentvolume-binder": ("persistentvolume-binder", "persistentvolume"),
    "persistentvolume-expander": ("persistentvolume-expander", "expand"),
    "persistentvolume-protection": ("pv-protection", "pv-protection"),
    "persistentvolumeclaim-protection": ("pvc-protection", "pvc-protection"),
    "pod-garbage-collector": ("podgc", "podgc"),
    "podcertificaterequest-cleaner": ("", ""),
    "podgroup-protection": ("", ""),
    "replicaset": ("replicaset", "replicaset"),
    "replicationcontroller": ("replicationcontroller", "replication"),
    "resourceclaim": ("resource-claim-controller", ""),
    "resourcepoolstatusrequest": ("", ""),
    "resourcequota": ("resourcequota", "resourcequota"),
    "root-ca-certificate-publisher": ("root-ca-cert-publisher", "root-ca-certificate-publisher"),
    "selinux-warning": ("", ""),
    "service-cidr": ("", "service-cidr"),
    "service-lb": ("service", ""),
    "serviceaccount": ("serviceaccount", "serviceaccount"),
    "serviceaccount-token": ("serviceaccount-token", "serviceaccount-token"),
    "statefulset": ("statefulset", "statefulset"),
    "storage-version-migrator": ("svm", ""),
    "storageversion-garbage-collector": ("storage-version-gc", ""),
    "taint-eviction": ("", "taint-eviction"),
    "token-cleaner": ("tokencleaner", "token-cleaner"),
    "ttl": ("ttl", "ttl"),
    "ttl-after-finished": ("ttl-after-finished", "ttl-after-finished"),
    "validatingadmissionpolicy-status": ("", ""),
    "volumeattributesclass-protection": ("", ""),
}
DISABLED_BY_DEFAULT = ("bootstrap-signer", "selinux-warning", "token-cleaner")
SPELLINGS = {each: name for name, (alias, _) in CONTROLLERS.items() for each in (f"{name}-controller", alias) if each}


def main(system: System) -> None:
    """Run the enabled controllers while the kubeconfig is usable."""
    component.ensure_started(system, _start)
    settings: dict[str, object] = {DISABLED_LOOPS: published(system, "disabled_loops")}
    if (threshold := published(system, TERMINATED_PODS_MAX)) is not None:
        settings[TERMINATED_PODS_MAX] = threshold
    component.supervise(system, CONTROLLER_MANAGER, lambda _: api_client.examine(system, NAME, settings))
    component.say(system, "secure_serving.go:259", "Stopped listening")


def disabled_controllers(items: Sequence[str]) -> list[str]:
    """Return the controllers that a value of `--controllers` does not enable. Raises StartError."""
    chosen: dict[str, bool] = {}
    for item in items:
        if item != "*":
            if (name := SPELLINGS.get(item.removeprefix("-"))) is None:
                raise StartError(f'"{item.removeprefix("-")}" is not in the list of known controllers')
            chosen.setdefault(name, not item.startswith("-"))
    return [name for name in CONTROLLERS if not chosen.get(name, "*" in items and name not in DISABLED_BY_DEFAULT)]


def _start(system: System) -> None:
    flags = component.read_flags(system, NAME)
    disabled = disabled_controllers(flags.items_of("controllers", "*"))
    api_client.load(system, flags, flags.get("kubeconfig", ""))
    credentials.checked(system, lambda: _check_files(system, flags))
    component.say(system, "controllermanager.go:191", structured("Starting", version=component.version_of(system)))
    flag_files.check(system, NAME, flags)
    options = system.task.spec.options()
    fixed = {"cluster-cidr": options.cluster_cidr, "node-cidr-mask-size": str(options.mask_size)}
    component.report_unused(system, NAME, flags, fixed)
    component.serve_securely(system, flags, PORT)
    for name in disabled:
        message = structured("Warning: controller is disabled", controller=f"{name}-controller")
        component.say(system, "controllermanager.go:739", message, WARNING)
    publish(system, disabled_loops=[loop for name in disabled if (loop := CONTROLLERS[name][1])])
    if GC_THRESHOLD in flags:
        publish(system, **{TERMINATED_PODS_MAX: parse_int(flags[GC_THRESHOLD])})
    api_client.start(system, NAME)


def _check_files(system: System, flags: Flags) -> None:
    credentials.require_files(system, flags, AUTHORITIES, "unable to load client CA provider: ")
    credentials.require_files(system, flags, FILES, "error starting controllers: ")
