"""The stored progress of a demo, as its page shows it. `DemoRun.acts` has a record for each scene:

kept, since, known   the checkpoint, the script's last change and the values of `let` before the scene
end                  the same three after the scene, unless it failed or the presenter changed the cluster
said                 `outputs`: each finished line with its output
failure              the index of the line that stopped the scene, and why
running              the command that has started but not finished, with its output so far
files, shell         the workstation after the scene, if it has changed
seen                 the position after which a person's change is not the script's
held                 the time at which the scene paused the clock
warnings             the line and the message of each unexpected result that did not stop the scene
returned, ahead      whether a detour has just ended, and how many scenes a jump has played
"""

from typing import Any

from core.journal.events import SERVER_ONLY_KINDS
from core.lib.language import tr, translate_noted
from core.models import Cluster, DemoRun, JournalEntry
from core.simulator.engine.injection.dispatch import VERBS
from core.teaching.demos import detours
from core.teaching.demos.script import DemoScene, Script
from core.teaching.parsing.presentation import Presentation
from core.teaching.scripts.actions import ScriptAction
from core.teaching.scripts.manual_roles import ROLE_COMMANDS

SIMULATOR_ACTIONS = frozenset({*VERBS, *ROLE_COMMANDS})


class RunState:
    """Reads one run of a script."""

    def __init__(self, row: DemoRun, script: Script) -> None:
        self.row = row
        self.script = script

    @property
    def is_outdated(self) -> bool:
        """Whether the script has changed since the run began, so that its scenes no longer fit the cluster."""
        return self.row.edition not in ("", self.script.edition) or self.row.act >= len(self.script.acts)

    @property
    def act(self) -> DemoScene:
        """The current scene."""
        return self.script.acts[self.row.act]

    @property
    def action(self) -> ScriptAction | None:
        """The next action of the scene, or None if the scene has finished."""
        return self.act.actions[self.row.line] if self.row.line < len(self.act.actions) else None

    @property
    def is_off_script(self) -> bool:
        """Whether the presenter has changed the cluster, so that the caption may be false."""
        return self.row.is_off_script

    @property
    def can_return(self) -> bool:
        """Whether the cluster has changes by the presenter."""
        return self.row.left_at is not None

    @property
    def has_returned(self) -> bool:
        """Whether the presenter's last move has ended a detour."""
        return bool(self.record().get("returned"))

    @property
    def is_playing(self) -> bool:
        """Whether the scene has an action to run."""
        return self.action is not None and not (self.row.problem or self.is_off_script)

    @property
    def is_waiting(self) -> bool:
        """Whether a scene or a move is under way, so that the page should poll."""
        return self.is_playing or self.row.busy or bool(self.row.request)

    @property
    def progress(self) -> tuple[int, int] | None:
        """The scenes that a jump has played, and the scenes that it has to play."""
        count = int(self.row.request) - self.row.act + 1 if self.row.request.isdecimal() else 0
        return (self.record().get("ahead", 0), count) if count > 0 else None

    @property
    def pauses(self) -> bool:
        """Whether finished scenes pause the clock."""
        return self.script.pauses_scenes if self.row.pauses is None else self.row.pauses

    def holds(self, scene: int) -> bool:
        """Return whether a scene pauses the clock when it ends."""
        return self.pauses and not self.script.ends_running(scene)

    @property
    def is_held(self) -> bool:
        """Whether the scene has paused the clock. It does so once, so the presenter can resume it."""
        return bool(self.record().get("held")) and not self.is_off_script

    @property
    def is_about_to_hold(self) -> bool:
        """Whether the scene has finished but has yet to pause the clock, so that the page should poll."""
        return self.action is None and not (self.is_held or self.is_off_script) and self.holds(self.row.act)

    @property
    def problem(self) -> str:
        """Why the scene has stopped, for an audience. `row.problem` has the details, which can quote an expression."""
        if not self.row.problem or self.action is None:
            return translate_noted(self.row.problem)
        place = {"scene": self.row.act + 1, "line": self.action.line}
        if self.action.word == "within":
            limit = self.action.argument.split()[0]
            return tr(
                "Scene {scene} did not reach the expected state within {limit} (line {line}).", limit=limit, **place
            )
        return tr("Scene {scene} has stopped, because line {line} of the script failed.", **place)

    @property
    def warning(self) -> str:
        """Names a line whose result the script did not expect."""
        lines = [line for line, _ in self.record().get("warnings", ())]
        return tr("The result of line {line} differs from the script.", line=lines[0]) if lines else ""

    @property
    def commands(self) -> list[tuple[str, str, bool]]:
        """The commands that the audience sees, each with its output and whether only the simulator has it."""
        results = zip(self.act.actions, [*self.outputs, *self.record().get("running", ())], strict=False)
        return [
            (line.removeprefix("$ "), output, each.word in SIMULATOR_ACTIONS)
            for each, (line, output) in results
            if each.turns
        ]

    @property
    def presentation(self) -> Presentation:
        """How the page shows the scene. During a detour, it shows the whole cluster."""
        scripted = self.presentation_at(self.row.act)
        if not self.is_off_script:
            return scripted
        return Presentation(level=detours.level(self.row.cluster, self.record().get("seen", [0, 0]), scripted.level))

    def presentation_at(self, scene: int) -> Presentation:
        """Return how the page shows a scene, as far as the demo has played."""
        touched = {number: self.record(number).get("touched", ()) for number in range(self.row.act + 1)}
        return self.script.presentation(scene, self.row.known, touched)

    @property
    def outputs(self) -> list[list[str]]:
        """The commands that have run in this scene, each with its output."""
        return list(self.record().get("said", []))

    @property
    def caption(self) -> str:
        """The caption of the last finished scene."""
        last = self.row.act if self.action is None else self.row.act - 1
        return self.script.acts[last].say(self.row.known, self.script.translations) if last >= 0 else ""

    def end(self) -> int:
        """Return the newest journal entry, which the diagram must play before the caption appears.

        Return 0 if the presenter has paused the clock, because the diagram plays nothing then.
        """
        cluster = Cluster.read(self.row.cluster_id)
        entries = JournalEntry.objects.filter(cluster=cluster).exclude(kind__in=SERVER_ONLY_KINDS)
        newest = entries.order_by("-seq").values_list("seq", flat=True).first()
        return 0 if (cluster.paused and not self.is_held) or newest is None else newest

    def record(self, scene: int | None = None) -> dict[str, Any]:
        """Return the record of a scene, by default of the current one."""
        found: dict[str, Any] = self.row.acts.get(str(self.row.act if scene is None else scene), {})
        return found
