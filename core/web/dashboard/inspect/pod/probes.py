"""The latest checks of a Pod's probes, with one mark for each."""

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.rules.probes import checks_of
from core.kubernetes.kubelet.prober import PERIOD, Check
from core.lib.language import tr, trc, trn
from core.web.dashboard.inspect.widgets.strips import Piece, Strip, strip
from core.web.dashboard.templatetags.formatting import ago

LOOKS_SHOWN = 30
MARK = 0.8  # of its place, so that they stand apart


def probes(sync: SyncContext | None) -> tuple[Strip, ...]:
    """A strip for each probe of each container that runs."""
    if sync is None:
        return ()
    return tuple(
        _strip(
            trc("a probe", "{kind} probe of {container}", kind=kind, container=info.name),
            looked,
            info.spec[f"{kind}Probe"].get("periodSeconds", PERIOD),
            sync.now,
        )
        for info in sync.containers
        for kind, looked in checks_of(sync, info, LOOKS_SHOWN).items()
    )


def _strip(name: str, looked: list[Check], period: float, now: float) -> Strip:
    marks = (
        Piece(at, at + MARK, "ok" if one.has_succeeded else "bad", _result_text(one, now))
        for at, one in enumerate(looked, LOOKS_SHOWN - len(looked))
    )
    return strip(name, marks, 0.0, LOOKS_SHOWN)._replace(description=description(looked, period, now))


def _result_text(check: Check, now: float) -> str:
    when = ago(now - check.at)
    if check.is_discarded:
        return tr("could not run {ago}", ago=when)
    return tr("succeeded {ago}", ago=when) if check.has_succeeded else tr("failed {ago}", ago=when)


def description(looked: list[Check], period: float, now: float) -> str:
    """The same in words."""
    failed = [one for one in looked if not one.has_succeeded]
    every = tr("runs every {seconds:g} s", seconds=period)
    if not looked:
        return tr("{every}; no results yet", every=every)
    if not failed:
        return trn(
            "{every}; the first check succeeded", "{every}; the last {count} checks succeeded", len(looked), every=every
        )
    if all(one.is_discarded for one in failed):
        return tr(
            "{every}; {failed} of the last {looks} checks could not run, so the kubelet ignored them",
            every=every,
            failed=len(failed),
            looks=len(looked),
        )
    return tr(
        "{every}; {failed} of the last {looks} checks failed, most recently {ago}",
        every=every,
        failed=len(failed),
        looks=len(looked),
        ago=ago(now - failed[-1].at),
    )
