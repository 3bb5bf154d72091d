"""Validates what the pages of a challenge send."""

from django.http import QueryDict

from core.lib.kube.manual_roles import ManualRole
from core.lib.language import tr
from core.teaching.challenges.starting import SEED_MAX, random_seed
from core.teaching.labs.forms import parse_index
from core.web.common.errors import BadRequest


def read_seed(fields: QueryDict) -> int:
    """Return the field `seed`, or a random seed if it is empty. Raises BadRequest."""
    if not (text := fields.get("seed", "").strip()):
        return random_seed()
    seed = parse_index(text)
    if seed is None or not 1 <= seed <= SEED_MAX:
        raise BadRequest(tr("the seed must be a number from 1 to {most}", most=SEED_MAX))
    return seed


def read_roles(fields: QueryDict) -> list[ManualRole]:
    """Return the values of the field `role`. Raises BadRequest."""
    names = fields.getlist("role")
    if not names or not set(names) <= set(ManualRole):
        raise BadRequest(tr("choose one or more of the four jobs"))
    return [ManualRole(name) for name in names]
