"""Explains why a cluster does not serve the kind of a manifest."""

from core.lib.chaos_mesh.kinds import missing_kind_hint
from core.lib.kube import gateways
from core.lib.kube.missing_kinds import notice_for_kind

GATEWAY_VERSIONS = (f"{gateways.GROUP}/v1", f"{gateways.GROUP}/v1beta1")


def hint_for(api_version: str, kind: str) -> str:
    """Return the hint for a kind that the simulator lacks or that an add-on brings. It is empty for other kinds."""
    if api_version in GATEWAY_VERSIONS and kind in gateways.KINDS:
        return gateways.INSTALL
    return notice_for_kind(api_version, kind) or missing_kind_hint(api_version, kind)
