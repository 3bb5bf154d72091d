"""Job not created: the API server rejects the Jobs of a CronJob."""

from core.analysis.why.admission import named_rules
from core.analysis.why.answer import Answer, answer, fails
from core.analysis.why.subjects import Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import failing_webhook
from core.lib.kube.events import failed_creation
from core.lib.language import marked, tr

CRONJOBS = "cronjobs.batch"
NO_JOBS = Symptom(marked("Why does it create no Jobs?"), marked("{subject} creates no Jobs"))


def why(view: View, cronjob: Subject) -> Answer | None:
    """Only an Event reports the rejection."""
    message = failed_creation(view.objects.all("events", cronjob.key.namespace), cronjob.obj)
    if not message or cronjob.obj["spec"].get("suspend"):
        return None
    webhook, service = failing_webhook(view, message)
    text = tr("The API server rejects its Jobs: {message}", message=message)
    rejected = fails(text, cronjob.address, "status", message=message, fields=named_rules(view, cronjob, message))
    return answer(NO_JOBS, rejected, *webhook, because=service)
