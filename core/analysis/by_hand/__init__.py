"""Lets a user do a control loop's job by hand: its open work, its requests, and its advice.

`roles.py` has the table of roles. Each role has one module, in which `work` turns the loop's gaps
into items, and `PLANNERS` turns each verb into requests. `sending.py` previews and sends them.

Start with: `model.py`.
"""

from core.analysis.by_hand.model import BadAction
from core.analysis.by_hand.parsing import parse_action
from core.analysis.by_hand.roles import role_of, work_of
from core.analysis.by_hand.sending import perform, preview

__all__ = ["BadAction", "parse_action", "perform", "preview", "role_of", "work_of"]
