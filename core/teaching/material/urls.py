"""The routes of *Your material* and its editor. They need a server, so `core.teaching.urls` does not include them."""

from django.urls import URLPattern

urlpatterns: list[URLPattern] = []
