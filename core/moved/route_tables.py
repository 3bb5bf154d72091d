"""The tables of route names that earlier releases had, derived from the routes' policies. No guard reads them."""

from importlib import import_module

from django.conf import settings

from core.web.common.access.staff import StaffRole
from core.web.common.body_limits import DEFAULT
from core.web.common.policies import declared

import_module(settings.ROOT_URLCONF)
import_module("core.web.dashboard.routing")
_routes = [(str(name), policy) for (name, _), policy in declared.items()]

BY_ROUTE = {name: policy.permission for name, policy in _routes}
BY_METHOD = {(method, name): needed for name, policy in _routes for method, needed in policy.by_method.items()}
TOPICS = {name: policy.help_page for name, policy in _routes if policy.help_page}
BODY_LIMITS = {name: policy.body_limit for name, policy in _routes if policy.body_limit != DEFAULT}
REPORTS = tuple(name for name in BY_ROUTE if name.startswith("report"))
RESETS = frozenset(name for name, policy in _routes if policy.moves_clock and name.endswith("reset"))
COSTLY = frozenset(name for name, policy in _routes if policy.is_costly)
TERMINALS = frozenset(name for name, policy in _routes if policy.is_terminal)
POLLED = frozenset(name for name, policy in _routes if policy.is_polled)
PANELS = frozenset(name for name, policy in _routes if policy.closed_in_pause)
DOWNLOADS = frozenset(name for name, policy in _routes if policy.reveals_seed)
CLOSED_ROUTES = frozenset(name for name, policy in _routes if policy.closed_in_drill)
BUTTON_ROUTES = frozenset(name for name, policy in _routes if policy.closed_in_exam)
ASSISTANTS_READ = frozenset(
    name for name, policy in _routes if policy.read_role == StaffRole.ASSISTANT < policy.write_role
)
ASSISTANTS_WRITE = frozenset(name for name, policy in _routes if policy.write_role == StaffRole.ASSISTANT)
OWNERS_WRITE = frozenset(name for name, policy in _routes if policy.write_role == StaffRole.OWNER)
