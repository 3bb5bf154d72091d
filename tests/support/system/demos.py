"""Presents a demo over HTTP, as its page does."""

import time

from django.utils.html import strip_tags

from core.teaching.demos.virtual import POLL

SCENE_SECONDS = 200


def present(browser, name, scenes):
    """Yield the text of each scene that fails, warns, or reports a detour."""
    browser.look("/demos/")
    path = browser.press(f"/scripts/{name}/").partition("?")[0]

    def post(action, scene):
        headers = {"X-CSRFToken": browser.cookies["csrftoken"]}
        response = browser.post(f"{browser.url}{path}do/{action}", {"act": scene}, headers=headers, timeout=60)
        response.raise_for_status()
        return response.text

    for scene in range(scenes):
        caption = post("on", scene - 1) if scene else post("follow", 0)
        deadline = time.monotonic() + SCENE_SECONDS
        while "data-waits" in caption or '"holding"' in caption:
            assert time.monotonic() < deadline, f"scene {scene + 1} does not end: {strip_tags(caption)}"
            time.sleep(POLL)
            caption = post("follow", scene)
        if f'data-act="{scene}"' not in caption or "typed bad" in caption or "scene-status" in caption:
            yield " ".join(strip_tags(caption).split())
