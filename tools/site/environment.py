"""Sets Django up without the user's data, database, Redis or other settings."""

import os
import tempfile

import django


def set_up_django(scratch: str) -> None:
    """Use a new data folder below `scratch`, which the caller deletes."""
    for name in list(os.environ):
        if name.startswith("CLUSTER_VIZ_") or name in ("DATABASE_URL", "REDIS_URL"):
            del os.environ[name]
    os.environ["CLUSTER_VIZ_DATA"] = tempfile.mkdtemp(dir=scratch)
    os.environ["DJANGO_SETTINGS_MODULE"] = "cluster_viz.settings"
    django.setup()


def set_up_worker(scratch: str) -> None:
    """Also create a database. Each worker has its own, because SQLite allows only one writer."""
    set_up_django(scratch)
    from core.models.schema import update_schema

    update_schema()
