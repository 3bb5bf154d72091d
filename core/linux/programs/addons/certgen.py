"""kube-webhook-certgen: `create` stores a CA and a certificate in a Secret, and `patch` copies the CA to its clients."""

from base64 import b64encode

from core.lib.kube.objects import Obj
from core.lib.kube.resources import API_SERVICES
from core.lib.kube.webhooks import MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS
from core.lib.kubeadm import pki
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError
from core.linux.programs.addons import startup
from core.linux.programs.servers.golang import Flags

SECRET: Flags = {"namespace": "", "secret-name": ""}
FLAGS: dict[str, Flags] = {
    "create": SECRET | {"host": "", "cert-name": "cert", "key-name": "key"},
    "patch": SECRET
    | {"webhook-name": "", "apiservice-name": "", "patch-failure-policy": ""}
    | {"patch-validating": True, "patch-mutating": True},
}
REQUIRED = ("host", "namespace", "secret-name")
HOSTS_MAX = 4096  # characters
START_SECONDS = 2  # a real Pod starts after `kubectl apply` has created the objects that follow its Job


def main(system: System) -> None:
    """Run a subcommand."""
    command = "".join(system.argv[1:2])
    if command not in FLAGS:
        startup.fatal(system, f'unknown command "{command}" for "kube-webhook-certgen"')
    flags = startup.read_flags(system, FLAGS[command], "log-level=S log-format=S kubeconfig=S", system.argv[2:])
    if missing := [f'"{name}"' for name in REQUIRED if flags.get(name) == ""]:
        startup.fatal(system, f"required flag(s) {', '.join(missing)} not set")
    startup.require_token(system)
    try:
        (_create if command == "create" else _patch)(system, flags)
    except HostCallError as error:
        startup.fatal(system, str(error))


def _create(system: System, flags: Flags) -> None:
    if _find(system, "secrets", flags["namespace"], flags["secret-name"]):
        return startup.say(system, "secret already exists")
    if not flags["host"].isascii() or len(flags["host"]) > HOSTS_MAX:
        startup.fatal(system, "x509: invalid DNS name in --host")
    startup.say(system, "creating new secret")
    now = system.time()
    authority = pki.new_authority("nil1", system.task.id, now)
    profile = pki.Profile("nil2", usages=("server",), hosts=tuple(filter(None, flags["host"].split(","))))
    pair = pki.issue(authority, profile, now, 10 * pki.YEAR)
    files = {"ca": authority.certificate, flags["cert-name"]: pair.certificate, flags["key-name"]: pair.key}
    secret = {
        "metadata": {"namespace": flags["namespace"], "name": flags["secret-name"]},
        "data": {name: b64encode(text.encode()).decode() for name, text in files.items()},
    }
    system.host_call("addon/write", verb="create", resource="secrets", body=secret)
    return None


def _patch(system: System, flags: Flags) -> None:
    system.sleep(START_SECONDS)
    secret = _get(system, "secrets", flags["namespace"], flags["secret-name"])
    if not (bundle := (secret.get("data") or {}).get("ca")):
        startup.fatal(system, "got secret, but it did not contain a 'ca' key")
    if flags["apiservice-name"]:
        service = _get(system, API_SERVICES, "", flags["apiservice-name"])
        spec = service["spec"] | {"caBundle": bundle, "insecureSkipTLSVerify": False}
        system.host_call("addon/write", verb="update", resource=API_SERVICES, body=service | {"spec": spec})
    policy = {"failurePolicy": flags["patch-failure-policy"]} if flags["patch-failure-policy"] else {}
    for flag, resource in (("patch-validating", VALIDATING_WEBHOOKS), ("patch-mutating", MUTATING_WEBHOOKS)):
        if flags[flag] and flags["webhook-name"]:
            found = _get(system, resource, "", flags["webhook-name"])
            hooks = [
                each | policy | {"clientConfig": each["clientConfig"] | {"caBundle": bundle}}
                for each in found.get("webhooks") or ()
            ]
            system.host_call("addon/write", verb="update", resource=resource, body=found | {"webhooks": hooks})
    startup.say(system, "Patched hook(s)")


def _find(system: System, resource: str, namespace: str, name: str) -> Obj | None:
    found: Obj | None = system.host_call("addon/find", resource=resource, namespace=namespace, name=name)
    return found


def _get(system: System, resource: str, namespace: str, name: str) -> Obj:
    return _find(system, resource, namespace, name) or startup.fatal(system, f'{resource} "{name}" not found')
