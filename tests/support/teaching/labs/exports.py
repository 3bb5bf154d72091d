"""A demo script with one scene for each view, and a way to open the scenes of an export."""

from pathlib import Path

from playwright.sync_api import Page

from core.teaching.demos.script import read_script

EVERY_VIEW = read_script(Path(__file__).with_name("every-view.txt"))


def open_scene(page: Page, path: Path, number: int) -> None:
    page.goto(f"{path.as_uri()}#{number}")
    page.wait_for_selector(f'body[data-scene="{number}"][data-settled]')
