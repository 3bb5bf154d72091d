"""Reads the audit policy, the encryption configuration and the admission configuration that kube-apiserver's flags name."""

import posixpath
from base64 import b64encode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress

from core.lib.apimachinery.serverconfig import admission, audit, encryption
from core.lib.apimachinery.serverconfig.admission import IMAGE_POLICY, POD_SECURITY
from core.lib.apimachinery.serverconfig.decoding import strict_error
from core.lib.kube.objects import Obj
from core.lib.kube.settings.go_types import parse_value
from core.lib.kubeadm import documents
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.control_plane import component, credentials
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.control_plane.flags import Flags, settings_of
from core.linux.programs.control_plane.formats import WARNING
from core.linux.programs.servers.lifecycle import report_ignored

STDOUT = "-"
NO_POLICY = "No audit policy file provided, no events will be recorded for log backend"
AUDIT_NOTICE = (
    "the audit log keeps its newest records in one file. It has no sourceIPs, no lists and watches of the cluster's own "
    "components, and no end of a watch or stream"
)
IMAGE_POLICY_NOTICE = "ImagePolicyWebhook calls its backend for each request, without a cache or retries"


def read_settings(system: System, flags: Flags, plugins: Mapping[str, bool]) -> Obj:
    """Return the settings for `core.kubernetes.apiserver.configuration`. Raises StartError."""
    settings = {
        "audit": _read_audit(system, flags),
        "encryption": _read_encryption(system, flags.get("encryption-provider-config", "")),
        "node_ports": _node_ports(flags.get("service-node-port-range", "").strip()),
        "rejects_anonymous": flags.get("anonymous-auth") == "false",
        **_read_admission(system, flags.get("admission-control-config-file", ""), plugins),
    }
    return {name: value for name, value in settings.items() if value}


@contextmanager
def _errors_as(prefix: str, suffix: str = "") -> Iterator[None]:
    try:
        yield
    except (ValueError, StartError) as error:
        raise StartError(f"{prefix}: {error}{suffix}") from None


def _load(system: System, path: str) -> Obj:
    text = credentials.read(system, path)
    system.work(len(text) // 64)
    return documents.load(text)


def _node_ports(text: str) -> list[int]:
    ports = parse_value(settings_of("kube-apiserver")["service-node-port-range"], text) if text else ()
    return [ports[0], ports[-1]] if ports else []


def _read_audit(system: System, flags: Flags) -> Obj:
    policy, path = flags.get("audit-policy-file"), flags.get("audit-log-path")
    rules: list[Obj] = []
    unknown: list[str] = []
    if policy:
        with _errors_as("loading audit policy file", f": from file {to_text(policy)}"):
            rules = audit.parse(_load(system, policy), unknown)
    if unknown:
        message = f"Audit policy contains errors, falling back to lenient decoding: {strict_error(unknown)}"
        component.say(system, "reader.go:81", from_text(message), WARNING)
    if not path:
        return {}
    if path != STDOUT:
        _create_log(system, path)
    if not rules:
        component.say(system, "audit.go:313", NO_POLICY)
        return {}
    component.notice(system, AUDIT_NOTICE)
    return {"path": path, "rules": rules}


def _create_log(system: System, path: str) -> None:
    names = path.split("/")
    for end in range(1, len(names)):
        with suppress(SystemCallError):
            system.mkdir("/".join(names[:end]) or "/", 0o700)
    try:
        system.close(system.open(path, "a", 0o600))
    except SystemCallError as error:
        raise StartError(f"ensureLogFile: open {to_text(path)}: {str(error).lower()}") from None


def _read_encryption(system: System, path: str) -> list[Obj]:
    with _errors_as("error while parsing file"):
        return encryption.parse(_load(system, path)) if path else []


def _read_admission(system: System, path: str, plugins: Mapping[str, bool]) -> Obj:
    with _errors_as("failed to apply admission: failed to read plugin config"):
        entries = admission.plugins_of(_load(system, path)) if path else {}
    others = sorted(entries.keys() - {IMAGE_POLICY, POD_SECURITY})
    report_ignored(system, "configurations of admission plugins", [from_text(name) for name in others])

    def document_of(name: str) -> Obj:
        entry = entries.get(name, {})
        if "configuration" in entry or not entry.get("path"):
            return dict(entry.get("configuration", {}))
        return _load(system, posixpath.join(posixpath.dirname(path), from_text(entry["path"])))

    settings = {}
    with _errors_as(f'failed to apply admission: failed to initialize admission plugin "{POD_SECURITY}"'):
        if plugins.get(POD_SECURITY, True) and (document := document_of(POD_SECURITY)):
            settings["pod_security"] = admission.parse_pod_security(document)
    with _errors_as(f'failed to apply admission: couldn\'t init admission plugin "{IMAGE_POLICY}"'):
        if plugins.get(IMAGE_POLICY):
            settings["image_policy"] = _read_image_policy(system, document_of(IMAGE_POLICY))
    return settings


def _read_image_policy(system: System, document: Obj) -> Obj:
    policy = admission.parse_image_policy(document)
    backend = credentials.read_kubeconfig(system, from_text(policy.get("kubeConfigFile", "")))
    component.notice(system, IMAGE_POLICY_NOTICE)
    return {
        "url": backend.server,
        "ca_bundle": b64encode(backend.authority.encode()).decode(),
        "default_allow": policy.get("defaultAllow", False),
    }
