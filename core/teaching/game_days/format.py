"""What the lab loader needs to know about game days."""

from collections.abc import Mapping
from typing import ClassVar

from core.teaching.catalog import CATALOG
from core.teaching.exercise_format.loading.format import Format
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.step import Experiment


class GameDayFormat(Format):
    """A lab with an experiment step or a resilience step."""

    steps = (Experiment, Resilience)
    texts: ClassVar[Mapping[type, tuple[str, ...]]] = {Experiment: ("rules", "wants"), Resilience: ("rules",)}
    catalog = CATALOG / "game_days"
