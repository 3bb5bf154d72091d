"""How often a student's pages may be asked for: apart from kubectl, so a loop there leaves its owner's page alone."""

from django.http import HttpResponse

from core.apiserver.http.rates import RETRY_AFTER, Rates
from core.kube.errors import TooManyRequests
from core.language import marked, tr
from core.models import Student

TOO_MANY = marked("your cluster was asked more often than it may be; wait a second")
rates = Rates()


def refusal(student: Student) -> HttpResponse | None:
    """What one request too many is answered; None when it is none."""
    if student.cluster is None or rates.allow(student.cluster):
        return None
    return HttpResponse(tr(TOO_MANY), "text/plain", TooManyRequests.code, headers={"Retry-After": RETRY_AFTER})
