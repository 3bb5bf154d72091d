"""`kubectl auth can-i` and `auth whoami`, which ask the API server to review the user's own access."""

from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj
from core.lib.kube.resources import resource
from core.terminal.kubectl.cli.invocation import SEE_HELP, Failed, Invocation, Notice, Output, kind_of
from core.terminal.kubectl.cli.output import object_printer
from core.terminal.kubectl.cli.tables import Printer
from core.terminal.kubectl.describers.access import rule_rows

VERBS = ("get", "list", "watch", "create", "update", "patch", "delete", "deletecollection")
SPECIAL_VERBS = ("use", "bind", "impersonate", "escalate", "approve", "sign", "*")
USAGE = "error: you must specify two arguments: verb resource or verb resource/resourceName."
LIST_ALONE = "error: list option can't be specified with neither -q nor -A nor arguments nor subresource"
NO_TYPE = "Warning: the server doesn't have a resource type '{name}'{group}\n\n"
NOT_NAMESPACED = "Warning: resource '{name}' is not namespace scoped{group}\n\n"
NO_VERB = "Warning: verb '{verb}' is not a known verb\n\n"


def can_i(call: Invocation) -> Output:
    """Print `yes` or `no`, and exit with status 1 for `no`."""
    command = call.command
    if command.has("list"):
        yield list_rules(call)
        return
    if len(command.names) != 2:
        raise Failed(f"{USAGE}{SEE_HELP.format(name='auth can-i')}.")
    verb, subject = command.names
    if subject.startswith("/"):
        spec = {"nonResourceAttributes": {"verb": verb, "path": subject}}
    else:
        kind, _, name = subject.partition("/")
        plural, group, warning = resolve_kind(call, kind)
        yield Notice(warning + ("" if verb in (*VERBS, *SPECIAL_VERBS) else NO_VERB.format(verb=verb)))
        attributes = {"namespace": call.namespace, "verb": verb, "group": group, "resource": plural, "name": name}
        spec = {"resourceAttributes": attributes | {"subresource": command.value("subresource")}}
    status = review(call, "selfsubjectaccessreviews.authorization.k8s.io", spec=spec)["status"]
    reasons = [] if status["allowed"] else filter(None, (status.get("reason"), status.get("evaluationError")))
    if not command.has("quiet"):
        yield " - ".join(("yes" if status["allowed"] else "no", *reasons)) + "\n"
    if not status["allowed"]:
        raise Failed("")


def resolve_kind(call: Invocation, word: str) -> tuple[str, str, str]:
    """Return the resource and the group that a word means, and kubectl's warning about it."""
    try:
        row = kind_of(word, call.client.registry)
    except Failed:
        name, _, group = word.lower().partition(".")
        is_known = name in ("*", "users", "groups")
        return word, "", "" if is_known else NO_TYPE.format(name=name, group=f" in group '{group}'" if group else "")
    warning = NOT_NAMESPACED.format(name=row.plural, group=f" in group '{row.group}'" if row.group else "")
    return row.plural, row.group, warning if call.namespace and not row.namespaced else ""


def list_rules(call: Invocation) -> str:
    """Return the table of everything that the user may do in the namespace."""
    command = call.command
    if command.names or command.has("quiet") or not call.namespace or command.value("subresource"):
        raise Failed(LIST_ALONE)
    status = review(call, "selfsubjectrulesreviews.authorization.k8s.io", spec={"namespace": call.namespace})["status"]
    rows = rule_rows([*status.get("resourceRules", ()), *status.get("nonResourceRules", ())])
    return Printer().lines(rows[command.has("no-headers") :])


def whoami(call: Invocation) -> Output:
    """Print the user's name, groups and other attributes."""
    response = review(call, "selfsubjectreviews.authentication.k8s.io")
    if call.command.value("output"):
        yield object_printer(call)(response)
        return
    user = response["status"]["userInfo"]
    extra = {f"Extra: {name}": values for name, values in sorted(user.get("extra", {}).items())}
    rows = {"ATTRIBUTE": "VALUE", "Username": user["username"], "UID": user.get("uid"), "Groups": user.get("groups")}
    yield Printer().lines([name, go_text(value)] for name, value in (rows | extra).items() if value)


def review(call: Invocation, name: str, **parts: Obj) -> Obj:
    """Send a review and return the response. Raises ApiError."""
    row = resource(name)
    return call.client.ask("create", name, body={"apiVersion": row.api_version, "kind": row.kind, **parts})
