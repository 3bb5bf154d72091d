"""The address and the fragment with which a page's link works in another browser (docs/reference/links.md)."""

from urllib.parse import quote, urljoin

from django.conf import settings
from django.http import Http404, HttpRequest
from django.urls import get_script_prefix, reverse
from django.utils.encoding import escape_uri_path

from core.lib.language import tr
from core.models import Cluster
from core.web.common import hooks
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.origins import absolute_url

SESSION_KEY = "fragments"
REMEMBERED_MAX = 20
CHECK_MODULUS = 65521  # a prime, so that any change of one character changes the check


def site_address() -> str:
    """Return the address of the `play/` for which links are written, or an empty string. It can lack its origin."""
    return urljoin(quote(get_script_prefix()), settings.PLAY_URL) if settings.PLAY_URL else ""


def link_address(request: HttpRequest, fragment: str) -> str:
    """Return the link with this fragment: to the site if there is one, and otherwise to this installation."""
    return f"{site_address() or absolute_url(request, reverse('link'))}#{with_check(fragment)}"


def with_check(fragment: str) -> str:
    """Add a check to a fragment with a name, which can also be valid with a part of that name or another number.

    The check comes first, so that a cut leaves it. A cluster's description has zlib's checksum instead.
    """
    return fragment if fragment.startswith("cluster=") else f"check={_check_of(fragment)}&{fragment}"


def refuse_damaged_time_link(request: HttpRequest) -> None:
    """Raise Http404 if the address has a check that does not match its path and time (`static/js/past.js`)."""
    check = request.GET.get("check")
    if check is not None and check != _check_of(escape_uri_path(request.path) + request.GET.get("at", "")):
        raise Http404(tr("This link is incomplete or malformed. Check that you copied all of it."))


def _check_of(text: str) -> str:
    """`static/js/link-check.js` computes the same."""
    check = 0
    for char in text:
        check = (check * 256 + ord(char)) % CHECK_MODULUS
    return f"{check:x}"


def variant_fragment(name: str, seed: int) -> str:
    """Return the fragment that starts one variant of a drill."""
    return f"drill={name}&seed={seed}"


def remember_fragment(request: HttpRequest, cluster: Cluster, fragment: str) -> None:
    """Store how a free cluster started. Only a browser needs this, because a server's own addresses can be shared."""
    if "sharing" not in settings.FEATURES:
        newest = [*request.session.get(SESSION_KEY, {}).items(), (str(cluster.pk), fragment)][-REMEMBERED_MAX:]
        request.session[SESSION_KEY] = dict(newest)


def fragment_of(request: HttpRequest, cluster: Cluster) -> str:
    """Return the fragment that starts or resumes what the cluster was opened with, or an empty string."""
    if Permission.MAKE not in visitor_of(request).rights():
        return ""
    return hooks.exercise_fragment(cluster) or request.session.get(SESSION_KEY, {}).get(str(cluster.pk), "")
