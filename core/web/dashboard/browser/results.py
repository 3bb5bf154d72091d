"""Decides what the pane shows of a load, in the visitor's language."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events.traffic import FIRST_ERROR, Outcome
from core.lib.kube.objects import Key
from core.lib.kube.pods import node_of
from core.lib.kube.streams import PREVIEW_BYTES_MAX
from core.lib.language import marked, tr
from core.linux.programs.http import REASONS
from core.web.dashboard.browser.documents import Document, document_of
from core.web.dashboard.browser.loading import Load, Problem
from core.web.dashboard.inspect.failed_loads import panel_address
from core.web.dashboard.withholding import hides_answers

UNREACHED = marked("This site cannot be reached")
BROKEN = marked("This page is not working")
ERROR_PAGES = {
    Problem.NAME_NOT_FOUND: (UNREACHED, marked("The name {host} was not found.")),
    Problem.REFUSED: (UNREACHED, marked("{host} refused the connection.")),
    Problem.TIMED_OUT: (UNREACHED, marked("The connection to {host} timed out.")),
    Problem.UNREACHABLE: (UNREACHED, marked("There is no route to {host}.")),
    Problem.CLOSED: (BROKEN, marked("{host} closed the connection without a response.")),
    Problem.NO_TLS: (BROKEN, marked("{host} does not speak HTTPS on this port.")),
    Problem.NOT_HTTP: (BROKEN, marked("{host} sent a response that is not HTTP.")),
    Problem.NO_RESPONSE: (BROKEN, marked("{host} took too long to respond.")),
    Problem.TOO_MANY_REDIRECTS: (BROKEN, marked("{host} redirected you too many times.")),
}
USERS_ERROR_PAGES = {
    Outcome.ERROR: (BROKEN, marked("{host} responds with an error.")),
    Outcome.REFUSED: ERROR_PAGES[Problem.REFUSED],
    Outcome.TIMEOUT: ERROR_PAGES[Problem.NO_RESPONSE],
    Outcome.UNREACHABLE: ERROR_PAGES[Problem.UNREACHABLE],
    Outcome.CLOSED: ERROR_PAGES[Problem.CLOSED],
}
ERROR_REASONS = {status: reason for status, reason in REASONS.items() if status >= FIRST_ERROR}
PAUSED = (
    marked("The clock is paused"),
    marked("{host} needs time to respond. Resume the clock, and load the page again."),
)


@dataclass(frozen=True, slots=True)
class Result:
    """The pane shows the `document`, or else `title` and `text`. `why` is the panel that explains a failure."""

    address: str
    title: str
    text: str = ""
    has_failed: bool = False
    document: Document | None = None
    links: tuple[str, ...] = ()
    pod: Key | None = None
    node: str = ""
    millis: int = 0
    is_from_proxy: bool = False
    service: str = ""
    why: str = ""
    notes: tuple[str, ...] = ()
    host: str = ""
    path: str = ""


def users_error_pages() -> list[tuple[str, str, str]]:
    """Return the outcome, title and text of each page for a recorded failure. The pane fills in `{host}`."""
    return [(outcome, tr(title), tr(text, host="{host}")) for outcome, (title, text) in USERS_ERROR_PAGES.items()]


def result_of(view: ClusterView, load: Load, *, is_paused: bool = False) -> Result:
    """Return only the status while an exercise hides a cause, because an error page can name it."""
    title, text = _headline(load, is_paused=is_paused)
    host, path = load.address.host, load.address.target.partition("?")[0]
    if view.hidden or (load.has_failed and hides_answers(view)):
        text = text or tr("This exercise shows only the status of a page.")
        return Result(load.address.short, title, text, load.has_failed, service=load.service, host=host, path=path)
    has_body = load.response is not None and bool(load.response.body.strip())
    document = document_of(load.response) if load.response and has_body else None
    key = Key.parse(load.pod) if load.pod and load.response else None
    pod = view.objects.get("pods", *key) if key else None
    links = filter(None, map(load.address.joined, document.links if document else ()))
    return Result(
        load.address.short,
        title,
        text,
        load.has_failed,
        document,
        links=tuple(dict.fromkeys(link.short for link in links if link.host == load.address.host)),
        pod=key,
        node=node_of(pod) if pod else "",
        millis=max(round(load.seconds * 1000), 1),
        is_from_proxy=load.response is not None and key is None,
        service=load.service,
        why="" if is_paused and load.problem is Problem.NO_RESPONSE else _explanation(view, load),
        notes=tuple(_notes(load, document)),
        host=host,
        path=path,
    )


def _headline(load: Load, *, is_paused: bool) -> tuple[str, str]:
    if load.response is not None:
        return f"{load.response.status} {REASONS.get(load.response.status, '')}".strip(), ""
    assert load.problem is not None
    title, text = PAUSED if is_paused and load.problem is Problem.NO_RESPONSE else ERROR_PAGES[load.problem]
    return tr(title), tr(text, host=load.address.host)


def _explanation(view: ClusterView, load: Load) -> str:
    if not load.has_failed:
        return ""
    if load.failures:
        return panel_address(view, load.failures)
    return f"service/{load.service}" if load.service else ""


def _notes(load: Load, document: Document | None) -> list[str]:
    notes = []
    if load.script_path:
        notes.append(tr("The pane assumes that a script of this page requests {path}.", path=load.script_path))
    if load.problem is Problem.NAME_NOT_FOUND:
        notes.append(tr("The pane knows the names of Ingresses, Gateways, nodes, and Services that have a cluster IP."))
    if load.is_internal:
        notes.append(tr("A real browser cannot reach a cluster IP from outside the cluster."))
    if load.response is not None and load.address.scheme == "https":
        notes.append(tr("Unlike a real browser, the pane does not check the certificate."))
    if document is not None and document.has_scripts:
        notes.append(tr("This page has scripts, which do not run here."))
    if load.is_cut:
        notes.append(tr("The pane shows only the first {size} KiB.", size=PREVIEW_BYTES_MAX >> 10))
    return notes
