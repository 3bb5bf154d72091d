"""Proposes the correction of a mistake. docs/reference/incidents.md lists the rules.

A healthy copy does not prove that an edit is right: any Secret satisfies a mount. So each rule yields every edit that is
plausible for a broken reference, and an edit is proposed only if it has no alternative.

An edit that an explanation names comes first. Its rule is in `core.analysis.why.corrections`, and not here.

Start with: `table.py`.
"""

from core.analysis.incidents.fixes.proposals.table import propose_edit, proposed_edits

__all__ = ["propose_edit", "proposed_edits"]
