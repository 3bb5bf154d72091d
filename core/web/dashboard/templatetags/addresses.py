"""Filters and tags that build links and the command that sets `KUBECONFIG`."""

from html import escape
from typing import Any

from django import template
from django.conf import settings
from django.http import HttpRequest
from django.templatetags.static import static
from django.utils.html import format_html
from django.utils.safestring import SafeString

from core.models import Cluster
from core.simulator.engine.lifecycle import kubeconfigs
from core.web.common.access.visitor import STUDENT, visitor_of
from core.web.common.origins import absolute_url, remote_host
from core.web.common.static_versions import scan
from core.web.dashboard import portable_links, thumbnails
from core.web.dashboard.time_links import time_link

register = template.Library()
register.filter(time_link)
register.simple_tag(absolute_url)
register.simple_tag(portable_links.site_address)


@register.simple_tag
def variant_address(request: HttpRequest, name: str, seed: int) -> str:
    """Return the link to one variant of a drill."""
    return portable_links.link_address(request, portable_links.variant_fragment(name, seed))


@register.simple_tag
def export_line(name: str, request: HttpRequest) -> str:
    """Return the command that points kubectl at the cluster. A student or a remote user gets the downloaded file."""
    is_downloaded = remote_host(request) or visitor_of(request).name == STUDENT
    return f"export KUBECONFIG=~/Downloads/{name}.yaml" if is_downloaded else kubeconfigs.export_line(name)


@register.simple_tag(takes_context=True)
def portable_fragment(context: template.Context) -> str:
    """Return the fragment that opens the same as this page of a cluster in another browser, or an empty string."""
    request: Any = context.get("request")
    cluster = context.get("cluster")
    if not (hasattr(request, "visitor") and isinstance(cluster, Cluster)):
        return ""
    fragment = portable_links.fragment_of(request, cluster)
    return f"{fragment}&view=text" if fragment and request.resolver_match.url_name == "text" else fragment


@register.simple_tag
def icon(name: str) -> str:
    """Return a decorative icon that links to a symbol of the vendored sprite."""
    sprite = static("vendor/icons.svg")
    return format_html('<svg class="icon" aria-hidden="true"><use href="{}#{}"></use></svg>', sprite, name)


@register.simple_tag(takes_context=True)
def thumbnail_of(context: template.Context, group: str, name: str) -> str:
    """Return the picture of a `topic`, a `demo` or a `page`. The static site has its icons inline."""
    sprite = "" if "inline_sprite" in context else static("vendor/icons.svg")
    return SafeString(thumbnails.thumbnail(group, name, sprite))


@register.simple_tag
def iframe_code(source: str, title: str) -> str:
    """Return the HTML that embeds a page, as text for the user to copy."""
    return f'<iframe src="{escape(source)}" title="{escape(title)}" width="960" height="540"></iframe>'


@register.simple_tag
def scan_static_files() -> str:
    """In debug mode, look for changed static files. Fragments skip this cost."""
    if settings.DEBUG:
        scan()
    return ""


@register.simple_tag
def first_script() -> str:
    """Return the element that loads the setting `FIRST_SCRIPT`, if that names a file."""
    return settings.FIRST_SCRIPT and format_html('<script src="{}"></script>', static(settings.FIRST_SCRIPT))
