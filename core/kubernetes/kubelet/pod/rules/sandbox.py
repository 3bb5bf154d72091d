"""A pod's sandbox: the namespaces and the address that its containers share. Without a live one none can be made.

Reference: kubelet `kuberuntime_manager.go` (computePodActions: createPodSandbox).
"""

from collections.abc import Iterator

from core.kubernetes.kubelet.pod.actions import Action, CreateSandbox, Tell, Wait
from core.kubernetes.kubelet.pod.look import Look
from core.kubernetes.kubelet.pod.rules.start import CONFIG_RETRY
from core.kubernetes.kubelet.pod.security import lacks_runtime_handler, runtime_handler
from core.kubernetes.kubelet.pod.sizes import size_of
from core.kubernetes.kubelet.sysctls import value_error
from core.kubernetes.runtime.cgroups import is_too_small_to_start
from core.kubernetes.runtime.tasks import CANNOT_START, INIT_OUT_OF_MEMORY
from core.lib.kube.leniencies import CONTAINER_SETUP, RUNTIME_HANDLERS, SYSCTLS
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


def prepare(look: Look) -> Iterator[Action]:
    """Nothing when containers can be made."""
    sandbox = look.sandbox
    if error := sandbox_error(look):
        yield _report(look, f"Failed to create pod sandbox: {error}")
    elif sandbox is None:
        yield CreateSandbox(noted("the Pod needs a sandbox to hold its namespaces and IP address"))
    elif sandbox.stopped_at is not None:
        yield Tell("Normal", "SandboxChanged", CHANGED)
        yield CreateSandbox(noted("the previous sandbox did not survive the node's reboot"))
    elif look.now < sandbox.ready_at:
        yield Wait(sandbox.ready_at, noted("the sandbox network is being set up"))


def sandbox_error(look: Look) -> str:
    """Return why a Pod that needs a new sandbox cannot get one, or an empty string."""
    if look.sandbox is not None and look.sandbox.stopped_at is None:
        return ""
    if look.pod["spec"].get("setHostnameAsFQDN"):
        name = hostname_of(look.pod, look.settings.cluster_domain)
        if len(name) > HOSTNAME_MAX:
            return LONG_FQDN.format(name=name, most=HOSTNAME_MAX, length=len(name))
    if (handler := runtime_handler(look)) is None:
        return f'runtimeclass.node.k8s.io "{look.pod["spec"]["runtimeClassName"]}" not found'
    if lacks_runtime_handler(look) and not look.allows(RUNTIME_HANDLERS):
        return f'{RPC_ERROR}failed to get sandbox runtime: no runtime for "{handler}" is configured'
    if is_too_small_to_start(size_of(look.pod["spec"]).memory_limit) and not look.allows(CONTAINER_SETUP):
        return RPC_ERROR + INIT_OUT_OF_MEMORY
    why = value_error(look.pod)
    return RPC_ERROR + CANNOT_START.format(why=why) if why and not look.allows(SYSCTLS) else ""


def _report(look: Look, message: str) -> Action:
    reported = look.said.get(FAILED)
    if reported is None or look.now >= reported.at + CONFIG_RETRY:
        return Tell("Warning", FAILED, message, topic=FAILED, at=look.now)
    return Wait(reported.at + CONFIG_RETRY, message)
