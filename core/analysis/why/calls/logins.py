"""Why a database refuses a login, and where the client has the wrong value. It never shows that value."""

from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field, Kind
from core.analysis.references.table import references_of
from core.analysis.why.answer import Answer, Evidence, answer
from core.analysis.why.calls.near_logins import near_login
from core.analysis.why.mismatches import editable_field, field_text, wrong_field
from core.analysis.why.policies import caller_name
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.server_reasons import ReasonKind
from core.lib.language import marked, tr

NO_LOGIN = Symptom(marked("Why does the login fail?"), marked("{subject} has failing database logins"))
SEND_LOGIN = marked("Send a login that the server accepts.")
REASONS: dict[str, tuple[str, str]] = {
    Cause.WRONG_PASSWORD: (
        marked("{host} refuses the login of {caller}, because the password is wrong"),
        marked("Use the password that the database server had when it created its data directory."),
    ),
    Cause.NO_SUCH_USER: (
        marked("{host} refuses the login of {caller}, because the user does not exist"),
        marked(
            "Use the name in the server's MYSQL_USER. The server creates that user only in an empty data directory."
        ),
    ),
    Cause.NO_SUCH_DATABASE: (
        marked("{host} refuses the login of {caller}, because the database does not exist"),
        marked(
            "Use the name in the server's MYSQL_DATABASE. The server creates that database only in an empty data directory."
        ),
    ),
}
"""The explanation and the advice for each cause."""


def explain(view: View, call: FailedCall, caller: Obj) -> Answer:
    """Name the reason, and the source of the variable if the client has one."""
    (reason, advice), pod = REASONS[call.cause], Field.of("pods", caller)
    text = tr(reason, host=view.secrets.masked(caller, call.target), caller=caller_name(caller))
    source = _source(view, PodSource(pod, caller), call.verb)
    if source:
        text += ". " + tr("{variable} comes from {source}", variable=call.verb, source=field_text(view, source))
    elif call.verb:
        text += ". " + tr(
            "{caller} does not set {variable}, so it uses the default", variable=call.verb, caller=caller_name(caller)
        )
    field = source or editable_field(view, pod._replace(path=("spec", "containers")))
    clause = wrong_field(view, text, tr(advice), field._replace(value=call.verb))
    if near := near_login(view, call, caller):
        fields = tuple(dict.fromkeys((*near.fields, *clause.fields)))
        clause = near._replace(text=f"{clause.text} {near.text}", fields=fields, cited=(*clause.cited, *near.cited))
    return answer(NO_LOGIN, clause._replace(evidence=Evidence(f"pod/{call.client}", "spec.containers")))


def explain_missing(view: View, call: FailedCall, caller: Obj) -> Answer | None:
    """Explain a command that Redis in another Pod has rejected with NOAUTH."""
    if call.reason != ReasonKind.NO_LOGIN or call.is_exec or call.pod in ("", call.client):
        return None
    names = {"server": call.pod.partition("/")[2], "caller": caller_name(caller)}
    text = tr("{server} requires a password, but {caller} sends none", **names)
    field = editable_field(view, Field.of("pods", caller, ("spec", "containers")))
    return answer(NO_LOGIN, wrong_field(view, text, tr(SEND_LOGIN), field))


def _source(view: View, pod: PodSource, variable: str) -> Field | None:
    for path, container in pod.containers():
        for index, each in reversed(list(enumerate(container.get("env") or ()))):
            if each["name"] == variable and not each.get("valueFrom"):
                return editable_field(view, pod.field((*path, "env", index)))
    references = references_of(view, Kind.VARIABLE, sources=[pod.root.address], reads_nodes=False)
    keys = (key for each in references if each.source.value == variable for key in each.found)
    return next((key._replace(value="") for key in keys), None)
