"""Validates an APIService. Reference: kube-aggregator `pkg/apis/apiregistration/validation`."""

from collections.abc import Iterator

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, invalid_value, required
from core.lib.apimachinery.validation.common import checked, required_names
from core.lib.kube.objects import Obj

PRIORITIES_MAX = {"groupPriorityMinimum": 20000, "versionPriority": 1000}


def api_service(obj: Obj) -> Iterator[Cause]:
    """Yield the errors of an APIService."""
    spec, name = obj.get("spec") or {}, obj["metadata"].get("name", "")
    group, version = spec.get("group", ""), spec.get("version", "")
    if name and name != f"{version}.{group}":
        yield invalid_value("metadata.name", name, f'must be `spec.version+"."+spec.group`: "{version}.{group}"')
    if not group and version != "v1":
        yield required("spec.group", "only v1 may have an empty group and it better be legacy kube")
    if group and (problem := formats.dns_subdomain(group)):
        yield invalid_value("spec.group", group, problem)
    yield from checked("spec.version", version, formats.dns_1035_label)
    for field, most in PRIORITIES_MAX.items():
        if not 0 < spec.get(field, 0) <= most:
            yield invalid_value(f"spec.{field}", spec.get(field, 0), f"must be positive and less than {most}")
    yield from _remote(spec) if "service" in spec else _local(spec)


def _local(spec: Obj) -> Iterator[Cause]:
    if bundle := spec.get("caBundle"):
        size = len(bundle.rstrip("=")) * 3 // 4
        yield invalid_value("spec.caBundle", f"{size} bytes", "local APIs may not have a caBundle")
    if spec.get("insecureSkipTLSVerify"):
        yield invalid_value("spec.insecureSkipTLSVerify", True, "local APIs may not have insecureSkipTLSVerify")


def _remote(spec: Obj) -> Iterator[Cause]:
    service = spec["service"]
    yield from required_names("spec.service", service, ("namespace", "name"))
    if problem := formats.port_number(service.get("port")):
        yield invalid_value("spec.service.port", service.get("port"), f"port is not valid: {problem}")
    if spec.get("insecureSkipTLSVerify") and spec.get("caBundle"):
        yield invalid_value("spec.insecureSkipTLSVerify", True, "may not be true if caBundle is present")
