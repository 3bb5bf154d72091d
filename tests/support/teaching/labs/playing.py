"""Steps through a demo script in virtual time, as a presenter does."""

from core.teaching.demos.playback import Playback
from core.teaching.demos.script import Script
from core.teaching.demos.virtual import POLL, DemoCluster, VirtualDemo, VirtualPlayback


def shown(script: Script) -> tuple[Playback, DemoCluster]:
    demo = VirtualDemo(script)
    return VirtualPlayback(demo.playback.row, script, demo.driver), demo.driver


def settle(play: Playback, driver: DemoCluster) -> None:
    """Poll until the scene has ended or failed."""
    play.follow()
    while play.is_waiting or play.is_about_to_hold:
        assert driver.speed, "a scene waits while the clock is paused"
        driver.run(POLL * driver.speed)
        play.follow()
