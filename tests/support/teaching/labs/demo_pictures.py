"""Exports demos, saves a picture of each scene, and prints the text that is cut off or too small."""

import os
from argparse import ArgumentParser
from pathlib import Path

import django


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="+", metavar="NAME")
    parser.add_argument("--language", default="en")
    parser.add_argument("--scenes", type=lambda text: list(map(int, text.split(","))), help="such as 3,4")
    options = parser.parse_args()
    os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
    django.setup()
    from core.models.schema import update_schema
    from core.teaching.demos.export.page import export_demo
    from core.teaching.demos.script_registry import script_named
    from tests.support.chromium import chromium
    from tests.support.web.dashboard.geometry import cut_off_labels, scrolling_views, small_text

    update_schema()
    folder, scripts = options.folder.resolve(), list(map(script_named, options.names))
    folder.mkdir(parents=True, exist_ok=True)
    for script in scripts:
        (folder / f"{script.name}.html").write_bytes(export_demo(script, [options.language])[options.language])
    with chromium() as browser:
        page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        page.on("pageerror", lambda error: print(error.stack))
        for script in scripts:
            for number in options.scenes or range(1, len(script.acts) + 1):
                page.goto(f"{folder.as_uri()}/{script.name}.html#{number}")
                page.wait_for_selector(f'body[data-scene="{number}"][data-settled]')
                page.screenshot(path=folder / f"{script.name}-{number:02}.png")
                for problem in cut_off_labels(page) + small_text(page) + scrolling_views(page):
                    print(f"{script.name} {number}: {problem}")


if __name__ == "__main__":
    main()
