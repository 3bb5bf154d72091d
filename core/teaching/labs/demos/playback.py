"""Plays a demo script: tracks the current scene and action, and moves forward and back.

Progress is stored after every action, so it survives a reload, a second window and a server restart. Several pages can
follow one demo; a page claims the next action in the database row before it runs it. A scene with actions starts with a
checkpoint, which going back restores. If the script pauses its scenes, a finished scene holds: the clock pauses, so that
its caption stays true.
"""

from dataclasses import asdict
from typing import Any

import orjson
from django.db import transaction

from core.journal.events import UNTOLD
from core.lib.kube.errors import ApiError
from core.lib.language import noted
from core.models import Cluster, DemoRun, JournalEntry, SavedCheckpoint
from core.models.labs import COMPLETED
from core.models.turns import turn
from core.simulator.engine.clock import wall_time
from core.simulator.engine.history import checkpoints, forks
from core.teaching.labs.cel_context import Mark, mark
from core.teaching.labs.demos.script import DemoScene, Script
from core.teaching.labs.expressions import BadExpression
from core.teaching.labs.runner.actions import ActionContext, ActionFailed, ActionPending, ScriptAction, filled
from core.teaching.labs.runner.cluster_driver import ClusterDriver, Declined
from core.terminal.workstation.task_files import decode_files, encode_files

CLAIM_SECONDS = 20.0  # after which a page repeats an action, because the process that claimed it may have died
REPEATS_MAX = 3  # of outdated actions in one scene, because a chaos experiment can change the cluster all the time

WENT_THROUGH = noted("this command was expected to fail, but it succeeded: {typed}")
NOT_STORABLE = noted("`let` cannot store this value; convert it with string()")
NOT_KEPT = noted("the checkpoint before this scene no longer exists, so the cluster was not restored")


class Playback:
    """One running demo. `driver` applies its actions to the cluster."""

    def __init__(self, row: DemoRun, script: Script, driver: ClusterDriver, *, can_go_back: bool = True) -> None:
        self.can_go_back = can_go_back
        self.row = row
        self.script = script
        self.driver = driver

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
    def is_waiting(self) -> bool:
        """Whether the scene is still running, so that the page should poll."""
        return self.action is not None and not self.row.problem

    @property
    def is_held(self) -> bool:
        """Whether the scene has paused the clock. It does so once, so the presenter can resume it."""
        return bool(self._record().get("held"))

    @property
    def is_about_to_hold(self) -> bool:
        """Whether the scene has finished but has yet to pause the clock, so that the page should poll."""
        return self.action is None and not self.is_held and self.script.hold_delay(self.row.act) is not None

    @property
    def said(self) -> list[list[str]]:
        """The commands that have run in this scene, each with its output."""
        return list(self._record().get("said", []))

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
        told = JournalEntry.objects.filter(cluster=cluster).exclude(kind__in=UNTOLD)
        newest = told.order_by("-seq").values_list("seq", flat=True).first()
        return 0 if (cluster.paused and not self.is_held) or newest is None else newest

    def follow(self) -> None:
        """Run the scene's actions until one has to wait."""
        if self.row.busy and abs(wall_time() - self.row.claimed) > CLAIM_SECONDS:
            self._release_claim()
        while self.is_waiting and not self.row.busy and self._next():
            pass
        if self.is_about_to_hold and not self.row.busy:
            delay = self.script.hold_delay(self.row.act)
            if not delay or self.driver.now() >= self._since().time + delay:
                self._hold()

    def go_on(self, at: int, *, skips: bool = False) -> None:
        """Move from scene `at` to the next. Leaving a scene that is still running requires `skips`."""
        is_done = skips or not self.is_waiting
        if at != self.row.act or not is_done or at + 1 >= len(self.script.acts):
            return
        if not self._claim():
            return
        scene, record = self.script.acts[at + 1], {}
        if scene.actions and self.can_go_back:
            kept = checkpoints.keep(self.row.cluster, SavedCheckpoint.Why.ASKED, f"{self.script.title}, {at + 1}")
            record = {"kept": kept.pk, "since": self.row.since}
        records = {**self.row.acts, str(at + 1): record}
        if scene is self.script.acts[-1]:
            records[COMPLETED] = {}
        if scene.needs_clock and self.script.hold_delay(at) is not None:
            self._resume(at + 1)
        if self._move(act=at + 1, line=0, busy=False, waits=None, problem="", acts=records):
            self.follow()

    def go_back(self, at: int) -> None:
        """Move from scene `at` to the previous one, and restore the cluster to the end of that scene."""
        if at != self.row.act or not at or not self._claim():
            return
        record, problem = self._record(), ""
        kept = SavedCheckpoint.objects.filter(pk=record.get("kept", 0)).first()
        if kept is not None:
            forks.reset(self.row.cluster, checkpoints.opened(kept), by=self.driver.login)
        elif "kept" in record:
            problem = NOT_KEPT
        since = record.get("since", self.row.since)
        before = len(self.script.acts[at - 1].actions)
        self._move(act=at - 1, line=before, busy=False, waits=None, problem=problem, since=since)
        if self.script.hold_delay(at - 1) is not None:
            self._hold()
        elif record.get("held"):
            self._resume(at)

    def _hold(self) -> None:
        if self._note(**{**self._record(), "held": True}):
            self.driver.pace(0)

    def _resume(self, scene: int) -> None:
        """Give the clock the speed that it has at the start of `scene`."""
        speed = self.script.speed_before(scene)
        self.driver.pace(Cluster.read(self.row.cluster_id).speed if speed is None else speed)

    def _next(self) -> bool:
        """Try the next action, and return whether it has finished."""
        action, now, since = self.action, self.driver.now(), self._since()
        assert action is not None, "who goes on has something to do"
        if action.turns:
            since = mark(self.driver.look())
            if not self._claim():
                return False
        context = ActionContext(self.driver, since, dict(self.row.known), now - (self.row.waits or now))
        context.files = decode_files(self._files())
        problem = ""
        try:
            said = action.do(context)
            _check_storable(context.known)
            if action.is_to_fail:
                problem = WENT_THROUGH.format(typed=action.typed)
        except ActionPending:
            if self.row.waits is None:
                self._move(waits=now)
            return False
        except Declined as error:
            said, problem = str(error), "" if action.expects(error) else str(error)
        except (ActionFailed, BadExpression, ApiError) as error:
            said, problem = "", str(error)
        return self._conclude(action, context, said.rstrip("\n"), problem)

    def _conclude(self, action: ScriptAction, context: ActionContext, said: str, problem: str) -> bool:
        """Store the result of an action. A failed or outdated action remains the current one."""
        changes: dict[str, Any] = {
            "busy": False,
            "problem": problem,
            "known": self.row.known if problem else context.known,
            "since": asdict(context.since),
        }
        if not problem:
            changes |= {"line": self.row.line + 1, "waits": None}
        record = {**self._record(), "said": [*self.said, [filled(action.typed, context.known), said]]}
        if (files := encode_files(context.files)) != self._files():
            record["files"] = files
        with turn(), transaction.atomic():
            repeats = record.get("repeats", 0)
            if self.driver.is_result_outdated() and repeats < REPEATS_MAX:  # always locks the cluster before the row
                if self._note(**self._record() | {"repeats": repeats + 1}):
                    self._move(busy=False)
                return False
            if not self._move(**changes, acts={**self.row.acts, str(self.row.act): record}):
                return False
            self.driver.commit()
        return not problem

    def _claim(self) -> bool:
        return self._move(busy=True, claimed=wall_time())

    def _release_claim(self) -> None:
        """Release the claim that this page has read, but not a newer one from another page."""
        DemoRun.objects.filter(pk=self.row.pk, claimed=self.row.claimed).update(busy=False)
        self.row.refresh_from_db()

    def _files(self) -> dict[str, str]:
        """Return the workstation's home directory. Each scene that changes it stores a copy."""
        records = (self.row.acts.get(str(scene), {}) for scene in range(self.row.act, -1, -1))
        return next((record["files"] for record in records if "files" in record), {})

    def _since(self) -> Mark:
        """Return the position of the script's last change, or the current position if it has made none."""
        if not self.row.since:
            self._move(since=asdict(mark(self.driver.look())))
        return Mark(**self.row.since)

    def _record(self) -> dict[str, Any]:
        found: dict[str, Any] = self.row.acts.get(str(self.row.act), {})
        return found

    def _note(self, **record: Any) -> bool:
        return self._move(acts={**self.row.acts, str(self.row.act): record})

    def _move(self, **changes: Any) -> bool:
        """Update the row unless another page changed it first; in that case, reload it and return False."""
        known = DemoRun.objects.filter(pk=self.row.pk, act=self.row.act, line=self.row.line, busy=self.row.busy)
        is_ours = known.update(**changes) == 1
        if is_ours:
            for name, value in changes.items():
                setattr(self.row, name, value)
        else:
            self.row.refresh_from_db()
        return is_ours


def _check_storable(known: dict[str, Any]) -> None:
    try:
        orjson.dumps(known)
    except TypeError:
        raise ActionFailed(NOT_STORABLE) from None
