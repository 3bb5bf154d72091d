"""Request rejected: the API server rejected the latest request from an external client."""

from core.analysis.why.answer import Answer, Next, answer, fails
from core.analysis.why.availability import APISERVER, panel_of
from core.analysis.why.requests import each_once
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import failing_webhook
from core.journal.events import RequestAnswered
from core.journal.terms import term
from core.kubernetes.apiserver.admission.verdicts import is_policy_line
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.language import marked, tr, translate_noted, trc

LOOKED_AT = 60  # entries, among which those from outside are few
REFUSALS = {
    # the stage that refused → why, as far as the stage reports it
    Stage.AUTHENTICATION: marked("the client could not be identified"),
    Stage.AUTHORIZATION: marked("no RBAC role allows {actor} to do that"),
    Stage.DECODE: marked("the request body is not a valid object of this kind"),
    Stage.MUTATING: marked("an admission plugin denied it"),
    Stage.VALIDATION: marked("a field has an invalid value"),
    Stage.VALIDATING: marked("an admission plugin denied it"),
    Stage.REGISTRY: marked("it conflicts with the stored state"),
    Stage.ETCD: marked("etcd did not accept it"),
}


def why(view: View, subject: Subject) -> Answer | None:
    """Which stage refused, and in which words."""
    requests = each_once(view.journal(RequestAnswered, most=LOOKED_AT))
    last = next((request for request in requests if request.event.client), None)
    if last is None or not last.event.refused:
        return None
    event, address, when = last.event, panel_of(APISERVER), view.now - last.age
    who = next((line.who for line in reversed(event.stages) if line.stage == event.refused), "")
    reason = tr(REFUSALS[Stage(event.refused)], actor=event.actor)
    if who and is_policy_line(event.stages[-1]):
        refused = tr("{who} rejected the request at the {stage} stage", stage=term(event.refused), who=who)
    elif who:
        refused = tr(
            "The request was rejected at the {stage} stage ({who}): {reason}",
            stage=term(event.refused),
            who=translate_noted(who),
            reason=reason,
        )
    else:
        refused = tr(
            "The request was rejected at the {stage} stage: {reason}", stage=term(event.refused), reason=reason
        )
    clauses = (
        fails(refused, address, trc("a proof", "its stages"), when),
        fails(tr("The response: {message}", message=event.message), address, trc("a proof", "its response"), when),
    )
    request = f"{event.verb} {event.resource} {event.name}".rstrip()
    symptom = Symptom(
        marked("Why was the request to {request} rejected?"),
        marked("{subject} rejected a request"),
        {"request": request},
    )
    later = Next(
        tr("the API server does not retry: the client gets the error and can send a corrected request"), None, address
    )
    webhook, service = failing_webhook(view, event.message)
    return answer(symptom, *clauses, *webhook, then=later, because=service)
