"""The fields of a ClusterConfiguration that customize the control plane: flags, volumes and certificate names."""

from collections.abc import Iterable

from core.lib.apimachinery.formats import dns_subdomain, ip_address
from core.lib.apimachinery.serverconfig.decoding import ConfigError, decode
from core.lib.kube.objects import Obj
from core.lib.kubeadm.manifests import API_SERVER, CONTROLLER_MANAGER, SCHEDULER

FIELDS = {API_SERVER: "apiServer", CONTROLLER_MANAGER: "controllerManager", SCHEDULER: "scheduler"}
VOLUME = {"name": str, "hostPath": str, "mountPath": str, "readOnly": bool, "pathType": str}
COMPONENT = {"extraArgs": [{"name": str, "value": str}], "extraEnvs": [dict], "extraVolumes": [VOLUME]}
SHAPE = dict.fromkeys(FIELDS.values(), COMPONENT) | {"apiServer": COMPONENT | {"certSANs": [str]}}
NAMES_MAX = 50
BAD_NAME = "altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards"


def parse(document: Obj, unknown: list[str]) -> Obj:
    """Return the FIELDS of a ClusterConfiguration in the form of v1beta4. Raises ConfigError."""
    given = {field: document.get(field) or {} for field in FIELDS.values()}
    if str(document.get("apiVersion")).endswith("v1beta3"):
        given = {field: _from_v1beta3(value) if isinstance(value, dict) else value for field, value in given.items()}
    components: Obj = decode(given, SHAPE, unknown)
    check_names(components["apiServer"].get("certSANs", ()))
    return components


def check_names(names: Iterable[str]) -> None:
    """Raise ConfigError unless each is a valid subject alternative name."""
    for number, name in enumerate(names):
        if ip_address(name) and dns_subdomain(name.removeprefix("*.")):
            raise ConfigError(f'apiServer.certSANs: Invalid value: "{name}": {BAD_NAME}')
        if number == NAMES_MAX:
            raise ConfigError(f"cluster-viz: a certificate can have {NAMES_MAX} extra names")


def customize(pod: Obj, components: Obj) -> Obj:
    """Apply a component's settings to its static Pod, and return the Pod."""
    settings, spec = components[FIELDS[pod["metadata"]["name"]]], pod["spec"]
    (container,) = spec["containers"]
    extra = [f"--{each.get('name', '')}={each.get('value', '')}" for each in settings.get("extraArgs", ())]
    overridden = tuple(f"{flag.partition('=')[0]}=" for flag in extra)
    container["command"] = [*(word for word in container["command"] if not word.startswith(overridden)), *extra]
    if settings.get("extraEnvs"):
        container["env"] = settings["extraEnvs"]
    for each in settings.get("extraVolumes", ()):
        name = {"name": each.get("name", "")}
        host_path = {"path": each.get("hostPath", ""), "type": each.get("pathType", "")}
        mount = {field: each[field] for field in ("mountPath", "readOnly") if each.get(field)}
        spec["volumes"] = _replaced(spec["volumes"], name | {"hostPath": host_path})
        container["volumeMounts"] = _replaced(container["volumeMounts"], name | mount)
    return pod


def _replaced(entries: list[Obj], new: Obj) -> list[Obj]:
    return [*(entry for entry in entries if entry["name"] != new["name"]), new]


def _from_v1beta3(component: Obj) -> Obj:
    arguments = decode(component.get("extraArgs"), dict, [], "extraArgs")
    return component | {"extraArgs": [{"name": name, "value": value} for name, value in arguments.items()]}
