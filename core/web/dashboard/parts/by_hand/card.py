"""Builds the card of a role: its tabs, its open items and the other objects that you can change."""

from collections.abc import Sequence
from hashlib import blake2b
from typing import NamedTuple

from django.utils.translation import get_language

from core.analysis.by_hand import work_of
from core.analysis.by_hand.model import Work
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr
from core.models.team_roles import TeamRoles
from core.web.dashboard.inspect.role_words import WORDS, RoleWords
from core.web.dashboard.parts.by_hand.items import ItemList, page_of


class Tab(NamedTuple):
    """A role that a user has taken over, with the number of its open items. `teammates` have it instead of you."""

    role: ManualRole
    total: int
    teammates: str = ""

    @property
    def words(self) -> RoleWords:
        """The role's words."""
        return WORDS[self.role]


class WorkCard(NamedTuple):
    """All that the card shows. Unless the reader `may_act`, it has no choices and no `others`.

    In a live challenge, the reader may act only in the own roles of `team`.
    """

    role: ManualRole
    tabs: Sequence[Tab]
    open: ItemList
    others: ItemList
    may_act: bool
    team: TeamRoles | None = None

    @property
    def teammates(self) -> str:
        """The names of the students who have the role instead of the reader."""
        return self.team.teammates.get(self.role, "") if self.team else ""

    @property
    def words(self) -> RoleWords:
        """The role's words."""
        return WORDS[self.role]

    @property
    def title(self) -> str:
        """The heading, which addresses only a reader who can do the work."""
        if self.may_act:
            return tr(self.words.title)
        if self.teammates:
            return f"{tr(self.words.name)}: {self.teammates}"
        return tr("{role} by hand", role=tr(self.words.name))

    @property
    def version(self) -> str:
        """A text that changes whenever the card does. The page advances the timers itself."""
        return blake2b(repr((get_language(), self)).encode(), digest_size=8).hexdigest()


@isolating
def card_of(view: ClusterView, name: str, *, may_act: bool, team: TeamRoles | None = None) -> WorkCard | None:
    """Return the card of the role `name`, or else of the first one that is taken, if any."""
    works = [work_of(view, role) for role in view.manual_roles]
    if not works:
        return None
    shown = next((work for work in works if work.role == name), works[0])
    teammates = team.teammates if team else {}
    tabs = [Tab(work.role, len(work.items), teammates.get(work.role, "")) for work in works]
    return _card(view, shown, tabs, may_act, 1, team)


@isolating
def cards_of(
    view: ClusterView,
    *,
    may_act: bool,
    paged_role: str = "",
    page: int = 1,
    team: TeamRoles | None = None,
) -> list[WorkCard]:
    """Return a card without tabs for each role. `page` applies to that of `paged_role`."""
    pages = {role: page if role == paged_role else 1 for role in view.manual_roles}
    return [_card(view, work_of(view, role), (), may_act, pages[role], team) for role in pages]


def _card(
    view: ClusterView, work: Work, tabs: Sequence[Tab], may_act: bool, page: int, team: TeamRoles | None
) -> WorkCard:
    is_own = team is None or work.role in team.own
    may_act = may_act and is_own and not view.is_past
    open_items = page_of(view, f"open-{work.role}", work.items, page, may_act=may_act)
    changeable = work.others if may_act else ()
    others = page_of(view, f"others-{work.role}", changeable, page, may_act=may_act)
    return WorkCard(work.role, tabs, open_items, others, may_act, team)
