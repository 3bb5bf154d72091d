"""Defaults of a CRD and an APIService. Reference: apiextensions-apiserver `pkg/apis/apiextensions/v1/defaults.go`."""

from core.lib.kube.objects import Obj

WEBHOOK_PORT = 443


def definition(obj: Obj) -> None:
    """Derive the singular name and the list kind from the kind, and set the conversion strategy."""
    spec = obj.setdefault("spec", {})
    names = spec.setdefault("names", {})
    if kind := names.get("kind"):
        names["singular"] = names.get("singular") or kind.lower()
        names["listKind"] = names.get("listKind") or f"{kind}List"
    conversion = spec.setdefault("conversion", {"strategy": "None"})
    service = conversion.get("webhook", {}).get("clientConfig", {}).get("service")
    if service is not None:
        service.setdefault("port", WEBHOOK_PORT)


def api_service(obj: Obj) -> None:
    """Set the port of the Service."""
    if (service := obj.setdefault("spec", {}).get("service")) is not None:
        service.setdefault("port", WEBHOOK_PORT)
