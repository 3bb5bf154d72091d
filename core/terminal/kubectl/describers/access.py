"""The describers of ServiceAccounts, roles and role bindings. `auth can-i --list` prints the same table of rules."""

from collections.abc import Iterable

from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.errors import qualified
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.wellknown import ACCOUNT_ANNOTATION
from core.terminal.kubectl.describers.common import Context, Lines, heading, identity, listing, metadata

HEADER = ["Resources", "Non-Resource URLs", "Resource Names", "Verbs"]


def describe_service_account(context: Context, account: Obj) -> Lines:
    """Describe a ServiceAccount with the Secrets that belong to it."""
    key = key_of(account)
    secrets = context.related("secrets", key.namespace)
    tokens = [key_of(each).name for each in secrets if annotations_of(each).get(ACCOUNT_ANNOTATION) == key.name]
    yield from identity(account)
    yield from metadata(account)
    for title, field in (("Image pull secrets", "imagePullSecrets"), ("Mountable secrets", "secrets")):
        yield from listing(title, [each.get("name", "") for each in account.get(field) or ()])
    yield from listing("Tokens", tokens)
    yield from context.events(account)


def describe_role(context: Context, role: Obj) -> Lines:
    """Describe a Role or a ClusterRole."""
    yield f"Name:\t{key_of(role).name}"
    yield from metadata(role)
    yield "PolicyRule:"
    yield from heading("  ", *HEADER)
    yield from ("  " + "\t".join(row) for row in rule_rows(role.get("rules") or ())[1:])


def rule_rows(rules: Iterable[Obj]) -> list[list[str]]:
    """Return the header, and a row for each resource and each URL, in kubectl's order."""
    verbs: dict[tuple[str, str, str], list[str]] = {}
    urls = []
    for rule in rules:
        for group in rule.get("apiGroups") or ():
            for resource in rule.get("resources") or ():
                for name in rule.get("resourceNames") or [""]:
                    known = verbs.setdefault((group, resource, name), [])
                    known += [verb for verb in rule["verbs"] if verb not in known]
        urls += [(verb, url) for url in rule.get("nonResourceURLs") or () for verb in rule["verbs"]]
    rows = [HEADER]
    for (group, resource, name), allowed in sorted(verbs.items(), key=lambda pair: sort_key(pair[1], *pair[0])):
        plural, slash, subresource = resource.partition("/")
        rows.append([qualified(plural, group) + slash + subresource, "[]", f"[{name}]", go_text(allowed)])
    urls.sort(key=lambda pair: f"[{pair[0]}],[{pair[1]}]")
    return rows + [["", f"[{url}]", "[]", f"[{verb}]"] for verb, url in urls]


def sort_key(verbs: list[str], group: str, resource: str, name: str) -> str:
    """kubectl sorts rules by their text in Go."""
    return f"[{' '.join(verbs)}],[{group}],[{resource}],[{name}]"


def describe_binding(context: Context, binding: Obj) -> Lines:
    """Describe a RoleBinding or a ClusterRoleBinding."""
    yield f"Name:\t{key_of(binding).name}"
    yield from metadata(binding)
    yield f"Role:\n  Kind:\t{binding['roleRef']['kind']}\n  Name:\t{binding['roleRef']['name']}"
    yield "Subjects:"
    yield from heading("  ", "Kind", "Name", "Namespace")
    for subject in binding.get("subjects") or ():
        yield f"  {subject['kind']}\t{subject['name']}\t{subject.get('namespace', '')}"
