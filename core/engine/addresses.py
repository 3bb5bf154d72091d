"""Where this machine's two doors are, as URLs without a slash at the end."""

from django.conf import settings


def web_url() -> str:
    """Of the dashboard."""
    return f"http://{_host()}:{settings.WEB_PORT}"


def api_url(host: str = "") -> str:
    """Of the Kubernetes API, for who knows this machine as `host`; a cluster's is at `/clusters/NAME` there."""
    return f"https://{host or _host()}:{settings.API_PORT}"


def _host() -> str:
    return f"[{settings.HOST}]" if ":" in settings.HOST else str(settings.HOST)
