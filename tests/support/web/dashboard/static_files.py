"""The ASGI application that serves static files."""

from django.core.handlers.asgi import ASGIHandler

from core.web.common.static import StaticFiles

FILES = StaticFiles(ASGIHandler())
