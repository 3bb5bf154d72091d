"""Field ownership for server-side apply, as pure functions.

`metadata.managedFields` holds a set of field paths for each manager. An update transfers the changed fields to its
manager. An apply states the manager's full intent: a field that it no longer lists is removed unless another manager
owns it. Changing a field that another manager owns is a conflict, unless the apply is forced.

`paths.py` has path sets and their wire format, `typed.py` walks objects by their schema, and `managers.py` has the
rules. `created.py` caches their result for new objects.

Simplified for speed: built-in components are recorded only on objects that already have managed fields, and never in
`status`.

Reference: sigs.k8s.io/structured-merge-diff v6, apimachinery `pkg/util/managedfields`, KEP-555. Start with:
`managers.py`.
"""

from core.lib.apimachinery.fields.managers import Author, apply, update

__all__ = ["Author", "apply", "update"]
