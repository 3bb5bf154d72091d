"""Builds what the first page needs, before `up` forks the web process.

A fork that builds it on first use copies every shared memory page that it touches meanwhile.
"""

from django.template.loader import get_template
from django.urls import reverse

from core.web.common import hooks
from core.web.dashboard import gallery

TEMPLATES = ("dashboard/base.html", "dashboard/home.html")


def preload() -> None:
    """Fill the caches of the URL resolver, the template engine, the examples and the demos. This makes no query."""
    reverse("home")
    for name in TEMPLATES:
        get_template(name)
    gallery.all_starts()
    hooks.demo_scripts()
