"""Selects a matrix by its name, unless an exercise hides it."""

from hashlib import sha256

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.kubernetes.apiserver.access.authorization import SOURCES
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.steps import TooComplex
from core.lib.language import language, tr
from core.linux.network.objects import POLICIES
from core.web.dashboard.matrices.connections import connection_matrix
from core.web.dashboard.matrices.model import Filters, Matrix
from core.web.dashboard.matrices.permissions import permission_matrix

MATRICES = {"connections": connection_matrix, "permissions": permission_matrix}
INPUTS = {"connections": (POLICIES, INGRESSES, "namespaces", "pods"), "permissions": (*SOURCES, "serviceaccounts")}


def version_of(view: ClusterView, name: str) -> str:
    """Return an entity tag that changes whenever the matrix can. An open page polls, and seldom finds a change."""
    objects = (obj["metadata"] for resource in INPUTS[name] for obj in view.objects.all(resource))
    versions = [(each.get("uid"), each.get("resourceVersion")) for each in objects]
    inputs = (view.cluster.pk, language(), EXPLANATIONS in view.hidden, versions)
    return f'"{sha256(repr(inputs).encode()).hexdigest()}"'


def matrix_of(view: ClusterView, name: str, filters: Filters) -> Matrix:
    """Return a matrix, or only a note that explains why it cannot open. No matrix shows the state of a component."""
    if EXPLANATIONS in view.hidden:
        return Matrix(note=tr("This matrix could reveal the solution, so it stays hidden until the debrief."))
    try:
        return MATRICES[name](view, filters)
    except TooComplex:
        return Matrix(note=tr("This cluster has too many rules to show as a matrix."))
