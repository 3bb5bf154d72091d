"""Sends a command as htmx does, and reads the notification in the response."""

import json
from typing import Any

from django.http import HttpResponse
from django.test import Client

HTMX = {"HX-Request": "true"}


def send(client: Client, path: str, **words: str) -> HttpResponse:
    return client.post(f"/clusters/lab/{path}", words, headers=HTMX)  # type: ignore[return-value]


def said(answer: HttpResponse) -> tuple[str, str]:
    event: dict[str, Any] = json.loads(answer.headers["HX-Trigger"])["said"]
    return event["message"], event["tone"]
