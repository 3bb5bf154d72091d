"""Moves through a demo as its presenter asks: forward, back, to any scene, and out of the script and back into it.

A move is stored as a request, and the process that has claimed the run makes it. So it survives a reload, a second
window and a restart. Each scene has a checkpoint. If a command was interrupted, its scene plays again from there.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.db.models.functions import Coalesce

from core.lib.language import noted
from core.models import DemoRun, SavedCheckpoint
from core.models.turns import turn
from core.simulator.engine.clock import wall_time
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.demos import detours
from core.teaching.demos.scenes import Interrupted, ScenePlayer
from core.teaching.demos.script import FIRST_SPEED, Script
from core.teaching.scripts.cluster_driver import ClusterDriver

CLAIM_SECONDS = 20.0  # without a sign of life, after which the process that has claimed the run counts as dead
NEXT, RETURN = "next", "return"  # any other request is the number of the scene whose end to show
STATE = ("kept", "since", "known")

NOT_KEPT = noted("the checkpoint before this scene no longer exists, so the cluster was not restored")
DETOUR = noted("Your detour in scene {number}")


class Playback(ScenePlayer):
    """One running demo. A move names the scene `at` that its page shows, and has no effect in another one."""

    def __init__(self, row: DemoRun, script: Script, driver: ClusterDriver, *, can_go_back: bool = True) -> None:
        super().__init__(row, script, driver)
        self.can_go_back = can_go_back

    def go_on(self, at: int) -> None:
        """Move to the next scene, unless this one is still running."""
        if not self.is_playing:
            self._request(NEXT, act=at, request="")

    def go_back(self, at: int) -> None:
        """Restore the end of the previous scene."""
        if at or self.can_return:
            self._request(str(max(at - 1, 0)), act=at)

    def skip(self, at: int) -> None:
        """Finish the scene at once."""
        self._request(str(at), act=at)

    def jump(self, scene: int) -> None:
        """Show the end of any scene."""
        if 0 <= scene < len(self.script.acts):
            self._request(str(scene))

    def return_to_script(self) -> None:
        """Undo the presenter's changes, and stay in the scene."""
        self._request(RETURN)

    def set_pausing(self, pauses: bool) -> None:
        """Choose whether scenes pause the clock, unless the script does."""
        if self.script.can_switch_pausing:
            self._rows().update(pauses=pauses)
            self.follow()

    def leave(self, *, resumes: bool = True) -> None:
        """Start a detour, which stops a running scene."""
        on_script = self._rows().filter(is_off_script=False)
        is_new = on_script.update(left_at=Coalesce("left_at", "act"), is_off_script=True)
        self.row.refresh_from_db(fields=["left_at", "is_off_script"])
        self.driver.stop_at(None)
        if is_new and resumes:
            self.driver.pace(min(max(self.script.speed_before(self.row.act + 1), 1), FIRST_SPEED))

    def follow(self) -> None:
        """Notice a detour, make the requested move, and play the scene until it has to wait."""
        self.row.refresh_from_db()
        if self.row.busy and abs(wall_time() - self.row.claimed) <= CLAIM_SECONDS:
            return
        with suppress(Interrupted):
            self._move(busy=True)
            with suppress(Interrupted):
                self._work()
            self._move(busy=False)
        self.row.refresh_from_db()

    def _rows(self) -> QuerySet[DemoRun]:
        return DemoRun.objects.filter(pk=self.row.pk)

    @contextmanager
    def _atomic(self) -> Iterator[None]:
        """A rollback also undoes the renewals of the claim."""
        claimed = self.row.claimed
        try:
            with turn(), transaction.atomic():
                yield
        except Exception:
            self.row.claimed = claimed
            raise

    def _request(self, move: str, **conditions: Any) -> None:
        self._rows().filter(**conditions).update(request=move)
        self.follow()

    def _work(self) -> None:
        if self.row.act == 0 and not self.record():
            self._resume(0)
            self._note(**self._save(), seen=detours.position(self.driver.cluster))
        if not self.record().get("running"):
            self._notice_detour()
        elif self.is_playing:
            self._keep_detour()
            if not self._restore(self.row.act):
                self._move(problem=NOT_KEPT)
        if request := self.row.request:
            before = self._checkpoint_ids()
            self._make_move(request)
            self._end_request(request)
            with turn():  # those of replayed scenes would otherwise displace the detours
                self.row.cluster.checkpoints.filter(pk__in=before - self._checkpoint_ids()).delete()
        if self.is_held and not self.pauses:
            self._resume(self.row.act + 1)
            self._note(held=None)
        self._advance()
        if not (self.action or self.is_about_to_hold or self.can_return or "end" in self.record()):
            end = self._save()
            if not self.can_return:
                self._note(end=end)

    def _checkpoint_ids(self) -> set[int]:
        states = (state for record in self.row.acts.values() for state in (record, record.get("end", {})))
        return {state["kept"] for state in states if "kept" in state}

    def _next(self) -> bool:
        self._notice_detour()
        return self.is_playing and super()._next()

    def _end_request(self, request: str) -> None:
        if self.row.request:
            self._rows().filter(request=request).update(request="")
            self.row.request = ""

    def _notice_detour(self, writes_since: list[int] | None = None) -> None:
        self.row.refresh_from_db(fields=["left_at", "is_off_script"])
        seen, held, cluster = self.record().get("seen"), self.record().get("held"), self.driver.cluster
        if not seen or not self.can_go_back or self.is_off_script:
            return
        has_write = detours.has_write(cluster, writes_since or seen, is_draining=self._may_drain())
        if (has_write and not self._may_write_from_node()) or detours.has_fault(cluster, seen, self.driver.login):
            self.leave()
        elif held and self.driver.now() > held:
            self.leave(resumes=False)

    def _make_move(self, request: str) -> None:
        scene, was_finished = self.row.act, self.action is None
        returns = self.can_return
        target = int(request) if request.isdecimal() else scene
        if returns or target < scene:
            self._keep_detour()
            self._restore_end(min(target, self.row.left_at or 0) if returns else target, is_exact=returns)
        if self.row.act < target or (self.is_playing and (was_finished or request not in (NEXT, RETURN))):
            self._play_ahead(target)
        if request == NEXT and not self.is_playing and scene + 1 < len(self.script.acts):
            is_unchanged = self.is_held and not self.can_return
            start = (is_unchanged and self.record().get("end")) or self._save()
            if self.can_return:
                self._make_move(request)
                return
            with self._atomic():
                self._begin_next(start)
                self._end_request(request)
        self._note(returned=returns, ahead=0)

    def _restore_end(self, scene: int, *, is_exact: bool) -> None:
        """Restore the end of a scene, or else the latest state before it. If `is_exact`, it has no detour."""
        for number in range(scene, -1, -1):
            later = self.record(number + 1) if number < self.row.act and not is_exact else {}
            if self._restore(number, later) or self._restore(number, self.record(number).get("end", {})):
                return
            if self._restore(number):
                return
        line = len(self.script.acts[scene].actions)
        has_changed = is_exact or any(each.actions for each in self.script.acts[scene + 1 : self.row.act + 1])
        self._move(act=scene, line=line, problem=NOT_KEPT if has_changed else "", left_at=None, is_off_script=False)
        self._note(seen=detours.position(self.driver.cluster), held=None)

    def _restore(self, scene: int, end: dict[str, Any] | None = None) -> bool:
        """Restore the start of a scene, or the state at its `end`. Return False if that checkpoint is gone."""
        record = self.record(scene)
        state = record if end is None else end
        saved = SavedCheckpoint.objects.filter(pk=state.get("kept", 0), cluster=self.row.cluster_id).first()
        if saved is None:
            return False
        changes = {name: state[name] for name in STATE[1:] if name in state}
        if end is None:
            changes["acts"] = self.row.acts | {str(scene): {name: record[name] for name in STATE if name in record}}
        is_later = end is not None and end != record.get("end")
        if self.row.left_at is not None and self.row.left_at >= scene + is_later:
            changes["left_at"] = None
        changes |= {"act": scene, "line": 0, "problem": ""}
        if end is not None:
            changes |= record.get("failure") or {"line": len(self.script.acts[scene].actions)}
        self._continue_from(checkpoints.opened(saved), **changes)
        return True

    def _continue_from(self, state: Checkpoint, **changes: Any) -> None:
        with self._atomic():
            self.driver.reset(state)
            self._move(**changes, waits=None, is_off_script=False)
            self._note(seen=detours.position(self.driver.cluster), held=None, running=[])
            if self.is_about_to_hold:
                self._hold()
            else:
                self._resume(self.row.act + bool(self.row.line))

    def _play_ahead(self, scene: int) -> None:
        """Play to the end of a scene in virtual time."""
        raise NotImplementedError

    def _save(self) -> dict[str, Any]:
        if not self.can_go_back:
            return {}
        state = self.driver.checkpoint()
        self._notice_detour()  # the state can have a change that came after the last check
        return self._keep(state, self.row)

    def _keep(self, state: Checkpoint, row: DemoRun) -> dict[str, Any]:
        title = f"{self.script.title}, {row.act + bool(row.line or row.act)}"
        saved = checkpoints.keep(self.row.cluster, SavedCheckpoint.Why.ASKED, title, found=state)
        return {"kept": saved.pk, "since": row.since, "known": row.known}

    def _keep_detour(self) -> None:
        if self.can_return:
            title = DETOUR.format(number=self.row.act + 1)
            checkpoints.keep(self.row.cluster, SavedCheckpoint.Why.ASKED, title, found=self.driver.checkpoint())
