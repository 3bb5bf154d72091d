"""Ends access to clusters from outside the browser. A student who still belongs there can get new credentials.

Teammates share one Kubernetes user, so all credentials of a team's cluster end when one student leaves the team.
"""

from django.db import transaction
from django.db.models import QuerySet

from core.models import ApiToken, Cluster, TeamMember
from core.models.turns import turn
from core.simulator.engine.clock import WallClock


def revoke_credentials(clusters: QuerySet[Cluster]) -> None:
    """Make the API port refuse the kubeconfigs, tokens and certificates that these clusters have issued so far."""
    if cluster_ids := set(clusters.values_list("pk", flat=True)):
        with turn(), transaction.atomic():
            Cluster.note(cluster_ids, credentials_revoked=WallClock().wall())
            ApiToken.objects.filter(cluster__in=cluster_ids).delete()


def revoke_on_leaving(member: TeamMember, *, is_deleted: bool) -> None:
    """Revoke the credentials of the team that a student leaves. Call it before the row is saved or deleted."""
    stored = Cluster.objects.filter(team__members=member.pk)
    revoke_credentials(stored if is_deleted else stored.exclude(team=member.team_id))
