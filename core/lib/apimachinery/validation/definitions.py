"""Validates a CustomResourceDefinition: its names, its conversion and its status. `definitionversions.py` has the rest.

Reference: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`.
"""

from collections.abc import Iterator
from urllib.parse import urlsplit

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, forbidden, invalid_value, required
from core.lib.apimachinery.structural.extensions import MIXED_CASE
from core.lib.apimachinery.structural.limits import bounded
from core.lib.apimachinery.validation import admission, common, definitionversions
from core.lib.kube.customresources import has_condition
from core.lib.kube.objects import Obj, annotations_of

SCOPES = ["Cluster", "Namespaced"]
STRATEGIES = ["None", "Webhook"]
REVIEW_VERSIONS = ("v1", "v1beta1")
APPROVAL = "api-approved.kubernetes.io"
APPROVAL_RULES = "see https://github.com/kubernetes/enhancements/pull/1111"
NO_PRESERVE = "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"


def definition(obj: Obj) -> Iterator[Cause]:
    """Check a new definition."""
    spec, name = obj["spec"], obj["metadata"].get("name", "")
    if name and name != f"{spec['names'].get('plural', '')}.{spec.get('group', '')}":
        yield invalid_value("metadata.name", name, 'must be spec.names.plural+"."+spec.group')
    yield from bounded(_spec(spec, None), "spec")
    yield from _stored_versions(obj)
    yield from _approval(obj)
    if spec.get("preserveUnknownFields"):
        yield invalid_value("spec.preserveUnknownFields", True, NO_PRESERVE)


def definition_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """The group, plural and scope decide the keys of the stored objects, which also contain the kind."""
    spec, before = new["spec"], old["spec"]
    yield from bounded(_spec(spec, before), "spec")
    yield from common.immutable("spec.scope", spec.get("scope", ""), before["scope"])
    if has_condition(old, "Established"):
        yield from common.immutable("spec.names.kind", spec["names"].get("kind", ""), before["names"]["kind"])
    yield from common.immutable("spec.group", spec.get("group", ""), before["group"])
    yield from common.immutable("spec.names.plural", spec["names"].get("plural", ""), before["names"]["plural"])
    yield from _stored_versions(new)
    yield from _approval(new)
    if spec.get("preserveUnknownFields"):
        yield invalid_value("spec.preserveUnknownFields", True, NO_PRESERVE)


def definition_status(new: Obj, old: Obj) -> Iterator[Cause]:
    """Check a change through the status subresource."""
    return _stored_versions(new)


def _spec(spec: Obj, old: Obj | None) -> Iterator[Cause]:
    group = spec.get("group", "")
    if not group:
        yield required("spec.group")
    elif fault := formats.dns_subdomain(group):
        yield invalid_value("spec.group", group, fault)
    elif "." not in group:
        yield invalid_value("spec.group", group, "should be a domain with at least one dot")
    yield from common.one_of("spec.scope", spec.get("scope"), SCOPES)
    yield from definitionversions.versions(spec.get("versions") or [], (old or {}).get("versions") or [])
    yield from _names(spec["names"])
    yield from definitionversions.shared(spec.get("versions") or [], (old or {}).get("versions") or [])
    yield from _conversion(spec["conversion"])


def _names(names: Obj) -> Iterator[Cause]:
    yield from common.required_names("spec.names", names, ("plural", "singular", "kind", "listKind"))
    for name in ("plural", "singular"):
        if names.get(name):
            yield from common.checked(f"spec.names.{name}", names[name], formats.dns_1035_label)
    for name in ("kind", "listKind"):
        if names.get(name) and (fault := formats.dns_1035_label(names[name].lower())):
            yield invalid_value(f"spec.names.{name}", names[name], MIXED_CASE + fault)
    for index, short in enumerate(names.get("shortNames", ())):
        yield from common.checked(f"spec.names.shortNames[{index}]", short, formats.dns_1035_label)
    if names.get("kind") and names["kind"] == names.get("listKind"):
        yield invalid_value("spec.names.listKind", names["kind"], "kind and listKind may not be the same")
    for index, category in enumerate(names.get("categories", ())):
        yield from common.checked(f"spec.names.categories[{index}]", category, formats.dns_1035_label)


def _conversion(conversion: Obj) -> Iterator[Cause]:
    webhook = conversion.get("webhook", {})
    client, reviews = webhook.get("clientConfig"), webhook.get("conversionReviewVersions", [])
    client_field, reviews_field = "spec.conversion.webhookClientConfig", "spec.conversion.conversionReviewVersions"
    yield from common.one_of("spec.conversion.strategy", conversion.get("strategy"), STRATEGIES)
    if conversion.get("strategy") != "Webhook":
        for field, is_set in ((client_field, client is not None), (reviews_field, reviews)):
            if is_set:
                yield forbidden(field, "should not be set when strategy is not set to Webhook")
        return
    if client is None:
        yield required(client_field, "required when strategy is set to Webhook")
    else:
        yield from admission.client_config(client, client_field)
    yield from _review_versions(reviews, reviews_field)


def _review_versions(versions: list[str], field: str) -> Iterator[Cause]:
    seen = set()
    for index, version in enumerate(versions):
        if version in seen:
            yield invalid_value(f"{field}[{index}]", version, "duplicate version")
        else:
            yield from common.checked(f"{field}[{index}]", version, formats.dns_1035_label)
        seen.add(version)
    if not versions:
        yield required(field)
    elif seen.isdisjoint(REVIEW_VERSIONS):
        yield invalid_value(field, versions, f"must include at least one of {', '.join(REVIEW_VERSIONS)}")


def _stored_versions(obj: Obj) -> Iterator[Cause]:
    field, stored = "status.storedVersions", (obj.get("status") or {}).get("storedVersions")
    if not stored:
        yield invalid_value(field, stored or None, "must have at least one stored version")
        return
    versions = obj["spec"].get("versions") or ()
    storage = {entry.get("name", "") for entry in versions if entry.get("storage")}
    for name in sorted(storage.difference(stored))[:1]:
        yield invalid_value(field, stored, f"must have the storage version {name}")
    names = {entry.get("name", "") for entry in versions}
    for index, name in enumerate(stored):
        if name not in names:
            detail = (
                f"missing from spec.versions; {name} was previously a storage version, and must remain in spec.versions"
                f" until a storage migration ensures no data remains persisted in {name} and removes {name} from {field}"
            )
            yield invalid_value(f"{field}[{index}]", name, detail)


def _approval(obj: Obj) -> Iterator[Cause]:
    """The groups of the Kubernetes project need a link to their API review."""
    if not f".{obj['spec'].get('group', '')}".endswith((".k8s.io", ".kubernetes.io")):
        return
    field, approval = f"metadata.annotations[{APPROVAL}]", annotations_of(obj).get(APPROVAL)
    detail = f'protected groups must have approval annotation "{APPROVAL}"'
    if not approval:
        yield required(field, f"{detail}, {APPROVAL_RULES}")
    elif not approval.startswith("unapproved") and not _is_url(approval):
        detail += ' with either a URL or a reason starting with "unapproved"'
        yield invalid_value(field, approval, f"{detail}, {APPROVAL_RULES}")


def _is_url(text: str) -> bool:
    try:
        parts = urlsplit(text)
    except ValueError:
        return False
    return bool(parts.scheme and parts.netloc)
