"""kube-scheduler."""

from core.lib.kube.controlplane import SCHEDULER
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.programs.control_plane import api_client, component, credentials, flag_files
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.control_plane.config_files import KUBECONFIG, read_config, unused_fields
from core.linux.programs.control_plane.formats import structured
from core.linux.programs.control_plane.scheduler_profiles import check_profiles
from core.linux.programs.servers.lifecycle import report_ignored

NAME, PORT = "kube-scheduler", 10259
CONFIG_KIND = "KubeSchedulerConfiguration"


def main(system: System) -> None:
    """Schedule Pods while the kubeconfig is usable."""
    component.ensure_started(system, _start)
    component.supervise(system, SCHEDULER, lambda _: api_client.examine(system, NAME, {}))
    component.say(system, "server.go:315", structured("Requested to terminate, exiting"))


def _start(system: System) -> None:
    flags = component.read_flags(system, NAME)
    path = flags.get("kubeconfig", "")
    if config := flags.get("config"):  # the file replaces --kubeconfig
        found = credentials.checked(system, lambda: _read_config(credentials.read(system, config)))
        path = found["kubeconfig"]
        report_ignored(system, "fields", found["unused"].split())
    api_client.load(system, flags, path)
    version = component.version_of(system)
    component.say(system, "server.go:175", structured("Starting Kubernetes Scheduler", version=version))
    flag_files.check(system, NAME, flags)
    component.report_unused(system, NAME, flags)
    component.serve_securely(system, flags, PORT)
    api_client.start(system, NAME)


def _read_config(text: str) -> dict[str, str]:
    try:
        fields = read_config(text, CONFIG_KIND)
        check_profiles(fields.values.get("profiles", ()))
    except ValueError as error:
        raise StartError(str(error)) from None
    if fields.strict_error:
        raise StartError(fields.strict_error)
    return {
        "kubeconfig": from_text(fields.values.get(KUBECONFIG, "")),
        "unused": " ".join(unused_fields(fields, CONFIG_KIND)),
    }
