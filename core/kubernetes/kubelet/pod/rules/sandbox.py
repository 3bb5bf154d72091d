"""Plans the creation of a Pod's sandbox, which holds the namespaces and the IP address that its containers share.

Upstream: kubelet `kuberuntime_manager.go` (computePodActions: createPodSandbox).
"""

from collections.abc import Iterator
from hashlib import sha256

from core.kubernetes.kubelet.pod.actions import Action, CreateSandbox, EmitEvent, Wait
from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.rules.start import CONFIG_RETRY
from core.kubernetes.kubelet.pod.security import lacks_runtime_handler, runtime_handler
from core.kubernetes.kubelet.pod.sizes import size_of
from core.kubernetes.kubelet.sysctls import value_error
from core.kubernetes.runtime.cgroups import is_too_small_to_start
from core.kubernetes.runtime.tasks import CANNOT_START, INIT_OUT_OF_MEMORY
from core.lib.kube.pods import HOSTNAME_MAX
from core.lib.language import noted
from core.linux.network.pod_files import hostname_of

RPC_ERROR = "rpc error: code = Unknown desc = "
FAILED = "FailedCreatePodSandBox"
LONG_FQDN = (
    "failed to construct FQDN from pod hostname and cluster domain, FQDN {name} is too long "
    "({most} characters is the max, {length} characters requested)"
)
CHANGED = "Pod sandbox changed, it will be killed and re-created."


def ensure_sandbox(sync: SyncContext) -> Iterator[Action]:
    """Yield the actions that create a Pod's sandbox, wait for it or report its failure, or nothing once it is ready."""
    sandbox = sync.sandbox
    if error := sandbox_error(sync):
        yield _report(sync, f"Failed to create pod sandbox: {error}")
    elif sandbox is None:
        yield CreateSandbox(noted("the Pod needs a sandbox to hold its namespaces and IP address"))
    elif sandbox.stopped_at is not None:
        yield EmitEvent("Normal", "SandboxChanged", CHANGED)
        yield CreateSandbox(noted("the previous sandbox did not survive the node's reboot"))
    elif sync.now < sandbox.ready_at:
        yield Wait(sandbox.ready_at, noted("the sandbox network is being set up"))


def sandbox_error(sync: SyncContext) -> str:
    """Return why a Pod that needs a new sandbox cannot get one, or an empty string."""
    if sync.sandbox is not None and sync.sandbox.stopped_at is None:
        return ""
    if sync.pod["spec"].get("setHostnameAsFQDN"):
        name = hostname_of(sync.pod, sync.settings.cluster_domain)
        if len(name) > HOSTNAME_MAX:
            return LONG_FQDN.format(name=name, most=HOSTNAME_MAX, length=len(name))
    if (handler := runtime_handler(sync)) is None:
        return f'runtimeclass.node.k8s.io "{sync.pod["spec"]["runtimeClassName"]}" not found'
    if lacks_runtime_handler(sync):
        return f'{RPC_ERROR}failed to get sandbox runtime: no runtime for "{handler}" is configured'
    if not sync.pod["spec"].get("hostNetwork") and (error := sync.address_error()):
        return f'{RPC_ERROR}failed to setup network for sandbox "{sha256(sync.uid.encode()).hexdigest()}": {error}'
    if is_too_small_to_start(size_of(sync.pod["spec"]).memory_limit):
        return RPC_ERROR + INIT_OUT_OF_MEMORY
    why = value_error(sync.pod)
    return RPC_ERROR + CANNOT_START.format(why=why) if why else ""


def _report(sync: SyncContext, message: str) -> Action:
    reported = sync.recorded_events.get(FAILED)
    if reported is None or sync.now >= reported.at + CONFIG_RETRY:
        return EmitEvent("Warning", FAILED, message, topic=FAILED, at=sync.now)
    return Wait(reported.at + CONFIG_RETRY, message)
