"""Records what the page of a live demo would receive in each scene. `static/js/demos/types.js` describes a frame."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.template.loader import render_to_string
from django.utils import translation

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import speaking
from core.models import Cluster
from core.teaching.demos.views import caption_context
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.labs.reconciliation import drawn_reconciliation
from core.teaching.parsing.presentation import Presentation
from core.web.dashboard.recording.browser import page_html
from core.web.dashboard.recording.present import FeedCursor, as_exported, diagram_of, panel_html

Frame = dict[str, Any]

FRAME_GAP = 0.12  # the least time between two frames, as a share of the time that the scene has taken so far
READING_POLLS = 20  # after a caption, if the clock keeps running


@dataclass
class Scene:
    """`still` is the frame that the caption describes. `caption` and `panel` are HTML."""

    before: list[Frame] = field(default_factory=list)
    still: Frame = field(default_factory=dict)
    after: list[Frame] = field(default_factory=list)
    caption: str = ""
    panel: str = ""
    reconciliation: dict[str, Any] | None = None


def capture(demo: VirtualDemo, languages: Sequence[str]) -> Iterator[dict[str, Scene]]:
    """Play the demo, and yield each scene in all languages. The cluster's start is left out. Raises DemoFailed."""
    play, recorders = demo.playback, [_Recorder(demo, code) for code in languages]
    began = last = 0.0

    def record_motion(is_final: bool = False) -> None:
        nonlocal last
        if play.row.act and (is_final or demo.wall_seconds - last >= FRAME_GAP * (last - began)):
            last = demo.wall_seconds
            for recorder in recorders:
                recorder.record_motion(play.row.act)

    demo.on_wait = record_motion
    for is_final in demo.steps():
        number = play.row.act
        record_motion(is_final)
        if not is_final:
            continue
        scenes = {recorder.language: recorder.end_scene(number) for recorder in recorders}
        for _ in range(READING_POLLS if _keeps_running(demo) else 0):
            demo.poll()
            for recorder in recorders:
                scenes[recorder.language].after.append(recorder.frame(number))
        yield scenes
        began = last = demo.wall_seconds
        if number + 1 < len(demo.script.acts):
            for recorder in recorders:
                recorder.record_motion(number + 1)


def _keeps_running(demo: VirtualDemo) -> bool:
    """Whether the audience watches the cluster while it reads the caption."""
    script, play = demo.script, demo.playback
    return bool(demo.driver.speed and (not script.pauses_scenes or play.act.arguments("speed")))


def _without_idle_end(frames: list[Frame], still: Frame) -> list[Frame]:
    """Drop the frames that would only delay the caption. In the Cluster view, messages move all the time."""
    if not frames or all(frames[0]["snapshot"][name] == still["snapshot"][name] for name in ("at", "now")):
        return []
    if still["diagram"].keys().isdisjoint({"application", "matrix"}):
        return frames
    last_different = max(
        (index for index, frame in enumerate(frames) if frame["diagram"] != still["diagram"]), default=0
    )
    return frames[: last_different + 2]


class _Recorder:
    """Records the scenes in one language."""

    def __init__(self, demo: VirtualDemo, language: str) -> None:
        self.demo = demo
        self.language = language
        self.motion: list[tuple[Presentation, Frame]] = []
        self.feed = FeedCursor()
        self.speed = 1.0
        self.diagram: tuple[object, Frame] = None, {}

    def record_motion(self, number: int) -> None:
        self.motion.append((self._presentation(number), self.frame(number, is_whole=not self.motion)))

    def end_scene(self, number: int) -> Scene:
        scene = Scene(still=self.frame(number, is_whole=True))
        for presentation, frame in self.motion:
            is_known = presentation == self._presentation(number)  # a later `let` can name a subject
            scene.before.append(frame if is_known else frame | {"diagram": None})
        scene.before = _without_idle_end(scene.before, scene.still)
        self.motion = []
        with speaking(self.language), translation.override(self.language):
            context = caption_context(self.demo.playback)
            scene.caption = render_to_string("labs/caption.html", context | {"is_exported": True})
            scene.panel = context["opens"] and panel_html(ClusterView.of(self._cluster()), context["opens"])
            if not scene.panel and (address := context["presentation"].browse):
                scene.panel = page_html(ClusterView.of(self._cluster()), self.demo.driver.host, address, seed=number)
            if context["reconciles"]:
                view = as_exported(ClusterView.of(self._cluster()))
                scene.reconciliation = drawn_reconciliation(view, context["reconciles"])
        return scene

    def frame(self, number: int, *, is_whole: bool = False) -> Frame:
        """Return the changes since the last frame, or a snapshot if it `is_whole`."""
        cluster, presentation = self._cluster(), self._presentation(number)
        self.speed = self.demo.driver.speed or self.speed
        with speaking(self.language), translation.override(self.language):
            message = self.feed.read(cluster, is_whole=is_whole)
            version = presentation, message["at"], message["now"]
            if version != self.diagram[0]:
                view = ClusterView.of(cluster)
                self.diagram = version, diagram_of(view, presentation.level, presentation.parts, presentation.focus)
        return {message["t"]: message, "diagram": self.diagram[1], "wall": self.demo.wall_seconds, "speed": self.speed}

    def _cluster(self) -> Cluster:
        return Cluster.read(self.demo.driver.cluster.pk)

    def _presentation(self, number: int) -> Presentation:
        return self.demo.playback.presentation_at(number)
