"""Makes Django record each migration in the migration's own transaction.

If indexes or foreign keys are still deferred at its end, Django records a migration only after the commit. After a kill
in between, every start would apply the migration again, and fail.
"""

from typing import Any

from django.db.migrations import Migration
from django.db.migrations.operations.base import Operation


class RunDeferredSql(Operation):
    """The last operation of a migration."""

    def state_forwards(self, app_label: str, state: Any) -> None:
        """Change no model."""

    def database_forwards(self, app_label: str, schema_editor: Any, from_state: Any, to_state: Any) -> None:
        """Execute the statements that Django has deferred."""
        while schema_editor.deferred_sql:
            schema_editor.execute(schema_editor.deferred_sql.pop(0), None)


def record_in_transaction(plan: list[tuple[Migration, bool]]) -> None:
    """Append the operation to each migration that `migrate` is about to apply."""
    for migration, is_backward in plan:
        if not is_backward:
            migration.operations = [*migration.operations, RunDeferredSql()]
