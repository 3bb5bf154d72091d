"""The URLs of the dashboard and the Kubernetes API, without a trailing slash. A cluster's API is at `/clusters/NAME`."""

from django.conf import settings

LOOPBACK_OF_WILDCARD = {"0.0.0.0": "127.0.0.1", "::": "[::1]"}


def web_url() -> str:
    """The dashboard: the public URL if there is one."""
    host = LOOPBACK_OF_WILDCARD.get(settings.HOST) or _host()
    return str(settings.PUBLIC.origin or f"http://{host}:{settings.WEB_PORT}")


def api_url(host: str = "") -> str:
    """The Kubernetes API's own listener, for a client that knows this machine as `host`."""
    return f"https://{host or _host()}:{settings.API_PORT}"


def public_api_url() -> str:
    """The Kubernetes API at the host of the public URL; empty without a public URL."""
    public = settings.PUBLIC
    return f"https://{public.origin.host}:{public.api_port or settings.API_PORT}" if public.origin else ""


def _host() -> str:
    return f"[{settings.HOST}]" if ":" in settings.HOST else str(settings.HOST)
