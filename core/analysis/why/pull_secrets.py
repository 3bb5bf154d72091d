"""The pull Secrets that the kubelet passes over: those that a Pod names in vain, and those that it does not name.

A registry's address is part of a Secret's value, so a clause only repeats the parts that the image's name has too.
"""

from collections.abc import Iterator

from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field
from core.analysis.references.names import SECRETS
from core.analysis.why.answer import Clause
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import editable_field, with_correction, wrong_field
from core.analysis.why.view import View
from core.kubernetes.kubelet.pod.pull_secrets import Skip, why_skipped
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import template_of
from core.lib.kube.wellknown import REGISTRY_SECRET, REGISTRY_SECRET_KEYS
from core.lib.language import marked, tr

ACCOUNTS, NAMES = "serviceaccounts", ("spec", "imagePullSecrets")
SKIPS = {
    Skip.TYPE: marked("The kubelet ignores the pull Secret {name}, because its type is {type} instead of {expected}"),
    Skip.CONTENT: marked("The kubelet finds no login in the pull Secret {name}. It expects one under “auths”"),
    Skip.OTHER_REGISTRY: marked("The pull Secret {name} has a login for another registry, but none for {registry}"),
    Skip.ONLY_DOCKER_HUB: marked("The pull Secret {name} has a login for Docker Hub, but none for {registry}"),
    Skip.OTHER_PORT: marked("The pull Secret {name} has a login for another port of {host}, but none for {registry}"),
    Skip.NO_PORT: marked("The pull Secret {name} has a login for {host}, but none for {registry}"),
    Skip.OTHER_PATH: marked("The pull Secret {name} has a login only for another path of {registry}"),
}
RECREATE = marked("Recreate {name} with kubectl create secret docker-registry and --docker-server={registry}.")
UNNAMED = marked("The Secret {name} has a login for {registry}, but neither the Pod nor its ServiceAccount names it")
OTHER_ACCOUNT = marked("The ServiceAccount {other} names it, but the Pod uses {account}")
REPLACED = marked(
    "The ServiceAccount {account} names {name}, which has a login for {registry}, "
    "but the Pod's own imagePullSecrets replace that list"
)
TOO_LATE = marked(
    "The ServiceAccount {account} names {name}, which has a login for {registry}, "
    "but a Pod gets that list only when it is created"
)
ELSEWHERE = marked(
    "The Secret {name} has a login for {registry}, but it is in the namespace {other}, and the Pod is in {namespace}"
)


def named_secrets(owner: Obj) -> list[str]:
    """Return the `imagePullSecrets` of a Pod's spec or a ServiceAccount."""
    return [each.get("name", "") for each in owner.get("imagePullSecrets") or ()]


def passed_over(view: View, pod: PodSource, repository: str) -> list[Clause]:
    """Return why a Pod has no login for the full name of an image. It is empty if it has one, or none comes close."""
    if view.is_shared or view.hidden:
        return []
    found = (view.objects.get(SECRETS, pod.root.namespace, name) for name in named_secrets(pod.pod["spec"]))
    skips = [(secret, why_skipped(secret, repository)) for secret in found if secret]
    if any(skip is None for _, skip in skips):
        return []
    if unnamed := next(_unnamed(view, pod, repository), None):
        return [unnamed]
    return [skipped(view, secret, skip, repository) for secret, skip in skips if skip]


def skipped(view: View, secret: Obj, skip: Skip, repository: str) -> Clause:
    """Return the clause for a Secret that has no login for an image."""
    registry, kind = repository.partition("/")[0], secret.get("type", "")
    field = Field.of(SECRETS, secret, ("type",), kind) if skip == Skip.TYPE else Field.of(SECRETS, secret, ("data",))
    values = {"name": field.name, "registry": registry, "host": registry.partition(":")[0]}
    text = tr(SKIPS[skip], type=kind, expected=REGISTRY_SECRET, **values)
    clause = wrong_field(view, text, tr(RECREATE, **values), field, found=registry)
    has_only_wrong_type = why_skipped(secret | {"type": REGISTRY_SECRET}, repository) is None
    return with_correction(clause, field, REGISTRY_SECRET) if has_only_wrong_type else clause


def _unnamed(view: View, pod: PodSource, repository: str) -> Iterator[Clause]:
    """Yield the Secrets that have a login, those of the Pod's namespace first."""
    secrets = (each for each in view.objects.all(SECRETS) if each.get("type") in REGISTRY_SECRET_KEYS)
    usable = [Field.of(SECRETS, each) for each in secrets if why_skipped(each, repository) is None]
    namespace, registry = pod.root.namespace, repository.partition("/")[0]
    own = [each for each in usable if each.namespace == namespace]
    for secret in own:
        yield _in_own_namespace(view, pod, secret, registry, is_only=len(own) == 1)
    for secret in usable:
        text = tr(ELSEWHERE, name=secret.name, registry=registry, other=secret.namespace, namespace=namespace)
        advice = tr(
            "Create the Secret in the namespace {namespace} too, and name it in imagePullSecrets.", namespace=namespace
        )
        yield wrong_field(view, text, advice, pod.field(NAMES), secret, secret._replace(namespace=namespace))


def _in_own_namespace(view: View, pod: PodSource, secret: Field, registry: str, *, is_only: bool) -> Clause:
    account, field = pod.pod["spec"].get("serviceAccountName") or "default", editable_field(view, pod.field(NAMES))
    accounts = view.objects.all(ACCOUNTS, secret.namespace)
    naming = [key_of(each).name for each in accounts if secret.name in named_secrets(each)]
    written = named_secrets(template_of(view.find(*field.address))["spec"])
    values = {"name": secret.name, "registry": registry, "account": account}
    fields = field, secret, Field(ACCOUNTS, secret.namespace, account, NAMES[1:])
    if secret.name in written:  # the workload has been corrected, and this Pod is older
        return wrong_field(view, tr(UNNAMED, **values), tr("Recreate the Pod."), *fields)
    if account in naming and not written:
        return wrong_field(view, tr(TOO_LATE, **values), tr("Recreate the Pod."), *fields)
    text = tr(REPLACED if account in naming else UNNAMED, **values)
    if naming and account not in naming:
        text += ". " + tr(OTHER_ACCOUNT, other=short_list(naming), account=account)
        advice = tr("Set the Pod's serviceAccountName, or add {name} to its imagePullSecrets.", name=secret.name)
        return wrong_field(view, text, advice, *fields, found=secret.name)
    advice = tr("Name {name} in the Pod's imagePullSecrets.", name=secret.name)
    clause = wrong_field(view, text, advice, *fields, found=secret.name)
    existing = [name for name in written if view.objects.get(SECRETS, secret.namespace, name)]
    if not is_only or len(written) - len(existing) > 1:
        return clause
    return with_correction(clause, field, [{"name": name} for name in (*existing, secret.name)])
