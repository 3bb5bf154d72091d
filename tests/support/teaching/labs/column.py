"""Requests the lesson column of a lab page as htmx does."""

from django.test import Client
from playwright.sync_api import Page


def column(client: Client, desk: str, deed: str = "", answer: str = "", **more: object) -> str:
    """What htmx puts into the page, after a deed if there is one."""
    sent = {"answer": answer, **more}
    found = client.post(f"{desk}do/{deed}", sent, headers={"HX-Request": "true"}) if deed else client.get(f"{desk}step")
    assert found.status_code == 200
    return str(found.content.decode())


def go_on(page: Page) -> None:
    """Open the next step. An open step of a lab with `prepare` has no button for that."""
    page.locator("#step-footer form.acts").evaluate("form => form.requestSubmit()")
