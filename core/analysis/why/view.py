"""What a question reads: one cluster at one time, in the present or the past."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.cluster_view import Objects as Objects
from core.analysis.readmodel.cluster_view import Part as Part
from core.analysis.readmodel.cluster_view import Past as Past

View = ClusterView
