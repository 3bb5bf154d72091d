"""Plays an exported demo from its file, at its own speed."""

import subprocess
import sys
from pathlib import Path

from selenium.webdriver import Keys

from tests.support.browsers.visit import Visit
from tests.support.site.playing import settled

COUNT_MOTION = """
  window.changesInMotion = 0;
  new MutationObserver(() => { window.changesInMotion += !document.body.hasAttribute('data-settled'); })
    .observe(document.querySelector('#panes'), { subtree: true, childList: true, attributes: true });
"""


def build_site(folder: Path) -> None:
    subprocess.run([sys.executable, "-m", "tools.site", folder, "node"], check=True)


def play_a_demo(visit: Visit) -> None:
    visit.open("/demos/node.html")
    visit.resize(1280, 720)
    visit.expect(settled(1))
    visit.driver.execute_script(COUNT_MOTION)
    count = visit.driver.execute_script("return window.recording.scenes.length")
    for scene in range(1, count + 1):
        visit.expect(settled(scene))
        visit.check(f"demo-{scene:02}")
        visit.type(Keys.ARROW_RIGHT)
    if visit.driver.execute_script("return window.changesInMotion") <= count:  # a key press alone causes one
        visit.problems.append("the demo has no motion")


def open_the_site(visit: Visit) -> None:
    visit.resize(1366, 650)
    visit.open("/index.html")
    visit.driver.switch_to.frame(visit.find("iframe"))
    visit.expect(settled(2))
    visit.driver.switch_to.default_content()
    visit.check("site")
