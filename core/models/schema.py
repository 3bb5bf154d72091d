"""Brings a database to the schema of this version, and compares the migrations that it has applied with ours."""

from typing import Any

from django.apps import apps
from django.core.management import call_command, load_command_class
from django.core.management.sql import emit_post_migrate_signal
from django.db import DEFAULT_DB_ALIAS, connection, connections, transaction
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from core.lib.instance.progress import Progress


def newer_migrations(alias: str = DEFAULT_DB_ALIAS) -> list[str]:
    """The applied migrations that this version does not know. It must not write to a database that has any."""
    loader = MigrationLoader(connections[alias])
    return sorted(
        ".".join(done)
        for done in loader.applied_migrations.keys() - loader.disk_migrations.keys()
        if done[0] in loader.migrated_apps
    )


def is_migrated() -> bool:
    """Whether `migrate` has nothing to do. It takes two seconds to find that out, because it rebuilds every model."""
    if _pending_count():
        return False
    # `migrate` creates the permissions last, so an interrupted run can lack them.
    permissions = apps.get_model("auth", "Permission").objects
    known = set(permissions.values_list("content_type__app_label", "content_type__model"))
    return all((model._meta.app_label, model._meta.model_name) in known for model in apps.get_models())


def update_schema(progress: Progress | None = None) -> None:
    """Apply the pending migrations, or create the schema directly if the database is a new SQLite file."""
    if connection.vendor == "sqlite" and not connection.introspection.table_names():
        create_schema()
    elif not is_migrated():
        _migrate(progress or Progress(str))


def _migrate(progress: Progress) -> None:
    def count(action: str, *_: object) -> None:
        if action == "apply_success":
            progress.advance(1)

    if pending := _pending_count():
        progress.step("applying migrations", pending)
    command: Any = load_command_class("django.core", "migrate")
    command.migration_progress_callback = count
    call_command(command, verbosity=0, interactive=False)


def _pending_count() -> int:
    loader = MigrationLoader(connections[DEFAULT_DB_ALIAS])
    return len(loader.disk_migrations.keys() - loader.applied_migrations.keys())


def create_schema() -> None:
    """Create the tables of an empty database from the models, and record every migration as applied.

    Replaying the migrations gives the same schema, but takes several seconds. So a migration may convert rows, but
    must not create any that a new database needs.
    """
    recorder = MigrationRecorder(connection)
    graph = MigrationLoader(None).graph
    in_order = dict.fromkeys(node for leaf in graph.leaf_nodes() for node in graph.forwards_plan(leaf))
    models: list[Any] = [recorder.Migration, *apps.get_models()]
    with connection.schema_editor() as editor:  # one transaction
        for model in models:
            if not model._meta.proxy:
                editor.create_model(model)
        recorder.migration_qs.bulk_create(recorder.Migration(app=app, name=name) for app, name in in_order)
    with transaction.atomic():
        emit_post_migrate_signal(verbosity=0, interactive=False, db=DEFAULT_DB_ALIAS)
