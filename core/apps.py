"""What Django must know of `core`."""

from django.apps import AppConfig
from django.db.models.signals import post_delete


class CoreConfig(AppConfig):
    """The only Django app: all models are its."""

    name = "core"
    default_auto_field = "django.db.models.BigAutoField"
    verbose_name = "Cluster"

    def ready(self) -> None:
        """Deleting a cluster returns its disk space, whichever code deletes it."""
        from core.models.space import reclaim_after_delete

        post_delete.connect(reclaim_after_delete, sender="core.Cluster")
