"""The AdmissionConfiguration of `--admission-control-config-file`, and the settings of two of its plugins."""

from core.lib.apimachinery.podsecurity import labels
from core.lib.apimachinery.serverconfig.decoding import TYPE_META, ConfigError, check_kind, decode, decode_strictly
from core.lib.kube.objects import Obj

IMAGE_POLICY, POD_SECURITY = "ImagePolicyWebhook", "PodSecurity"
CONFIGURATION = {**TYPE_META, "plugins": [{"name": str, "path": str, "configuration": dict}]}
POD_SECURITY_VERSIONS = [f"pod-security.admission.config.k8s.io/{each}" for each in ("v1", "v1beta1", "v1alpha1")]
POD_SECURITY_SHAPE = {
    **TYPE_META,
    "defaults": {label.removeprefix(labels.PREFIX): str for label in sorted(labels.LABELS)},
    "exemptions": {"usernames": [str], "namespaces": [str], "runtimeClasses": [str]},
}
DURATIONS = {  # the greatest value, and the range in Go's words
    "retryBackoff": (300_000, "1ms and 5m0s"),
    "allowTTL": (1800, "1s and 30m0s"),
    "denyTTL": (1800, "1s and 30m0s"),
}
IMAGE_POLICY_SHAPE = {"kubeConfigFile": str, "defaultAllow": bool, **dict.fromkeys(DURATIONS, int)}


def plugins_of(document: Obj) -> dict[str, Obj]:
    """Return the entry of each plugin by its name. Raises ConfigError."""
    if "imagePolicy" in document and "kind" not in document:  # the format from before AdmissionConfiguration
        return {IMAGE_POLICY: {"configuration": document}}
    check_kind(document, "AdmissionConfiguration", ("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1"))
    plugins = decode_strictly(document, CONFIGURATION).get("plugins", ())
    return {plugin.get("name", ""): plugin for plugin in reversed(plugins)}


def parse_pod_security(document: Obj) -> Obj:
    """Return the defaults and exemptions. Raises ConfigError."""
    check_kind(document, "PodSecurityConfiguration", POD_SECURITY_VERSIONS)
    settings = decode_strictly(document, POD_SECURITY_SHAPE)
    for name, value in settings.get("defaults", {}).items():
        if value and labels.validate({labels.PREFIX + name: value}):
            problem = labels.BAD_LEVEL if name in labels.MODES else labels.BAD_VERSION
            raise ConfigError(f"PodSecurity configuration error: {name}: {problem}")
    return settings


def parse_image_policy(document: Obj) -> Obj:
    """Return the fields below `imagePolicy`. Raises ConfigError."""
    if not document:
        raise ConfigError("no config specified")
    settings: Obj = decode(document.get("imagePolicy"), IMAGE_POLICY_SHAPE, [], "imagePolicy")
    for name, (most, limits) in DURATIONS.items():
        if not -1 <= settings.get(name, 0) <= most:
            raise ConfigError(f"valid value is between {limits}, got {settings[name]} for {name}")
    return settings
