"""Whether a database was written by a newer version of the program."""

from django.db import DEFAULT_DB_ALIAS, connections
from django.db.migrations.loader import MigrationLoader


def newer_migrations(alias: str = DEFAULT_DB_ALIAS) -> list[str]:
    """The applied migrations that this version does not know. It must not write to a database that has any."""
    loader = MigrationLoader(connections[alias])
    return sorted(
        ".".join(done)
        for done in loader.applied_migrations.keys() - loader.disk_migrations.keys()
        if done[0] in loader.migrated_apps
    )
