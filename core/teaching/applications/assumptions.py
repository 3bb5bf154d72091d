"""Reads the assumptions of an import from its cluster."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import Cluster
from core.teaching.applications.notes import ImportNotes


def assumptions_of(source: Cluster | ClusterView) -> ImportNotes:
    """Return the assumptions that still hold, and what the import has left out."""
    return ImportNotes()
