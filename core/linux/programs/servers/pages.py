"""Gives a browser a page in place of a server's plain response.

Only a request whose `Accept` names `text/html` gets a page, so curl, probes, calls, simulated users and goals never do.
A page replaces the body, and keeps the status and its cause. A real image sends no such page, so each says in its footer
that it is simulated. Those sentences follow `Accept-Language`; what the application itself says is never translated.

An image's `page` (docs/reference/images.md) is data, in the catalog or in a description. `page_html.py` draws it.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from core.lib.kube.server_reasons import ReasonKind
from core.lib.language import ENGLISH, LANGUAGES, speaking, tr
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.traces import FIRST_ERROR
from core.linux.programs.http import REASONS, Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.page_html import Page, render
from core.linux.programs.servers.templates import fill, request_values

Keys = Mapping[str, Any]
"""The table `page` of an image or a response."""


def is_browser(request: Request) -> bool:
    """Return whether a request asks for HTML by name. A probe's `httpHeaders` do not make it a browser."""
    kinds = (each.partition(";")[0].strip(" ") for each in request.header("Accept").lower().split(","))
    return web.HTML in kinds and not web.is_probe(request)


def for_browser(system: System, request: Request, response: Response, build: Callable[[], Page]) -> Response:
    """Return `response`, for a browser with the page that `build` returns as its body."""
    if not is_browser(request):
        return response
    is_error = response.status >= FIRST_ERROR
    with speaking(_language_of(request)):
        page = _error_page(build(), response) if is_error else build()
        note = page.note or tr("Simulated page. curl shows what {image} sends.", image=_image(system))
        html = render(replace(page, note=note), version=_version(system), pod=system.spec.hostname, is_error=is_error)
    headers = (("Content-Type", f"{web.HTML}; charset=utf-8"), ("Vary", "Accept, Accept-Language"))
    return replace(response, headers=headers, body=from_text(html))


def for_described(system: System, request: Request, response: Response, found: Keys) -> Response:
    """Apply the `page` of the image and of the response `found`. That of the image leaves a response with a `type` alone."""
    of_image = system.spec.application.get("page")
    if "page" not in found and (of_image is None or "type" in found):
        return response
    keys = {**(of_image or {}), **found.get("page", {})}
    return for_browser(system, request, response, lambda: page_of(system, request, keys, to_text(response.body)))


def for_index(system: System, request: Request, response: Response) -> Response:
    """Apply the image's `page` in place of its own index file. A file that you have changed is served as it is."""
    if not is_own_index(system, request, response):
        return response
    return for_browser(system, request, response, lambda: page_of(system, request, system.spec.application["page"]))


def is_own_index(system: System, request: Request, response: Response) -> bool:
    """Return whether a browser is about to get the unchanged file that the catalog names as the image's `index`."""
    path = system.spec.application.get("index")
    if path is None or not is_browser(request):
        return False
    return any(path in layer.tree and layer.tree[path].data == response.body for layer in system.spec.published_layers)


def for_stand_in(system: System, request: Request, response: Response) -> Response:
    """Say that this is a stand-in, and list the servers that it needs."""

    def build() -> Page:
        text = tr("The request has reached your container. Its own code does not run here.")
        page = page_of(system, request, system.spec.application.get("page", {}), text)
        note = tr("Simulated page. A stand-in runs in place of {image}.", image=_image(system))
        page = replace(page, badge=tr("Stand-in"), note=note)
        if needs := dict.fromkeys(_needs_of(system)):
            return replace(page, caption=tr("It needs"), items=tuple(map(to_text, needs)))
        return page if page.items else replace(page, caption=tr("It needs no other server."))

    return for_browser(system, request, response, build)


def page_of(system: System, request: Request, keys: Keys, text: str = "") -> Page:
    """Return the page that `keys` describe, with their `$names` replaced. `text` is the default of that key."""
    values, now = request_values(system, request), system.time()

    def filled(template: str) -> str:
        return to_text(fill(system, template, values, now))

    return Page(
        title=filled(keys["title"]) if "title" in keys else _image(system).partition(":")[0],
        text=filled(keys["text"]) if "text" in keys else text.strip(),
        items=tuple(map(filled, keys.get("items", ()))),
        color=keys.get("color", ""),
    )


def _needs_of(system: System) -> Iterator[str]:
    """Yield the address of each server that a stand-in calls, without any login in its variable."""
    application = system.spec.application
    for call in application.get("stand_in_calls", ()):
        if address := call.address(system.env):
            yield f"{address.host}:{address.port}"
    if "database" in application and (host := system.env.get(application["database"]["host"])):
        yield host


def _error_page(page: Page, response: Response) -> Page:
    """Name the failed call, or else show the plain response."""
    cause, text, problem = response.cause, to_text(response.body).strip(), ""
    if cause is not None and cause.kind == ReasonKind.CALL_FAILED:
        text, problem = tr("The call to {target} failed.", target=to_text(cause.about)), to_text(cause.detail)
    elif cause is not None and cause.kind == ReasonKind.STAND_IN:
        text = to_text(cause.about)  # its plain response only says what the note says
    title = f"{response.status} {REASONS.get(response.status, '')}".strip()
    badge = " · ".join(filter(None, (page.title, page.badge)))
    return Page(title=title, text=text, problem=problem, badge=badge, color=page.color, note=page.note)


def _language_of(request: Request) -> str:
    """Browsers list their languages by preference."""
    codes = (each.strip(" ")[:2] for each in request.header("Accept-Language").lower().split(","))
    return next((code for code in codes if code in LANGUAGES), ENGLISH)


def _image(system: System) -> str:
    """Return the last part of the image's name, with its tag."""
    return system.spec.image.partition("@")[0].rpartition("/")[2]


def _version(system: System) -> str:
    """Return the image's tag, or else the start of its digest."""
    return _image(system).partition(":")[2] or system.spec.image.rpartition(":")[2][:7]
