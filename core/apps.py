"""What Django must know of `core`."""

from functools import partial
from typing import Any

from django.apps import AppConfig
from django.conf import settings
from django.db import transaction
from django.db.models import Model
from django.db.models.signals import post_delete, pre_delete, pre_migrate, pre_save

from core.lib.kube.unreadable import guard
from core.lib.kubeadm import keys
from core.simulator.engine.hooks import KitFiles, hooks


class CoreConfig(AppConfig):
    """The only Django app: all models are its."""

    name = "core"
    default_auto_field = "django.db.models.BigAutoField"
    verbose_name = "Cluster"

    def ready(self) -> None:
        """Register the engine's hooks, and the receivers that clean up after a deletion and announce changes."""
        from core.models.changes import connect_signals
        from core.models.space import reclaim_after_delete

        post_delete.connect(reclaim_after_delete, sender="core.Cluster")
        pre_save.connect(_revoke_on_leaving, sender="core.TeamMember")
        pre_delete.connect(_revoke_on_leaving, sender="core.TeamMember")
        post_delete.connect(_delete_outputs, sender="core.Enrollment")
        pre_delete.connect(_delete_draft_clusters, sender="core.ExerciseDraft")
        pre_migrate.connect(_record_in_transaction, sender=self)
        connect_signals()
        keys.use(settings.KEYS)
        guard.is_strict = settings.STRICT
        hooks.find_kit = _find_kit
        hooks.read_fault_records = _read_fault_records
        hooks.host_calls["kubectl/step"] = _step_kubectl


# Most processes never call these, so each imports its package on first use.


def _revoke_on_leaving(instance: Any, signal: object, raw: bool = False, **arguments: object) -> None:
    from core.simulator.engine.lifecycle.revocation import revoke_on_leaving

    if instance.pk is not None and not raw:
        revoke_on_leaving(instance, is_deleted=signal is pre_delete)


def _record_in_transaction(plan: Any = (), **arguments: object) -> None:
    from core.models.migration_records import record_in_transaction

    record_in_transaction(plan)


def _delete_outputs(instance: Model, **arguments: object) -> None:
    from core.terminal.workstation.watched_output import delete_outputs

    transaction.on_commit(partial(delete_outputs, instance.pk))


def _delete_draft_clusters(instance: Any, **arguments: object) -> None:
    from core.teaching.material.draft_clusters import delete_clusters

    transaction.on_commit(partial(delete_clusters, [instance.cluster_id, instance.trial_cluster_id]))


def _find_kit(digest: str) -> KitFiles | None:
    from core.terminal.kits.storage import find

    return find(digest)


def _step_kubectl(*args: Any, **arguments: Any) -> Any:
    from core.terminal.kubectl.in_pod.host_call import step

    return step(*args, **arguments)


def _read_fault_records(cluster: Any, now: float) -> Any:
    from core.analysis.incidents.fault_records import read

    return read(cluster, now)
