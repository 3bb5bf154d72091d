"""Builds the messages for an evicted Pod's Event and status.

Upstream: kubelet `eviction/helpers.go` (evictionMessage).
"""

from core.kubernetes.kubelet.eviction.ranking import Candidate, used_of
from core.kubernetes.kubelet.eviction.thresholds import PIDS, STORAGE, MetThreshold
from core.lib.kube.pods import containers_of, resources_of, serving_containers
from core.lib.kube.quantities import whole, write, write_size

LOW = "The node was low on resource: {resource}. Threshold quantity: {least}, available: {available}. "
LARGER = "Container {name} was using {used}, request is {request}, has larger consumption of {resource}. "
VOLUME_OVER_LIMIT = 'Usage of EmptyDir volume "{name}" exceeds the limit "{limit}". '
OVER_LIMIT = 'Container {name} exceeded its local ephemeral storage limit "{limit}". '
POD_OVER_LIMIT = "Pod ephemeral local storage usage exceeds the total limit of containers {limit}. "


def eviction_message(met: MetThreshold, candidate: Candidate) -> str:
    """Return the message of a node-pressure eviction, which names the containers that exceeded their requests."""
    resource, (least, available) = met.threshold.resource, met.quantities
    text = LOW.format(resource=resource, least=least, available=available)
    for container in containers_of(candidate.pod["spec"]):
        usage = candidate.containers.get(container["name"])
        request = ((container.get("resources") or {}).get("requests") or {}).get(resource, "0")
        if usage is not None and resource != PIDS and used_of(usage, resource) > whole(request):
            used = write_size(used_of(usage, resource))
            text += LARGER.format(name=container["name"], used=used, request=request, resource=resource)
    return text


def exceeded_limit(candidate: Candidate) -> str:
    """Return the eviction message if a Pod exceeds an emptyDir or ephemeral-storage limit, or else an empty string."""
    spec, sizes = candidate.pod["spec"], {key.rpartition("/")[2]: size for key, size in candidate.volumes.items()}
    for volume in spec.get("volumes") or ():
        most = (volume.get("emptyDir") or {}).get("sizeLimit")
        if most is not None and 0 < whole(most) < sizes.get(volume["name"], 0):
            return VOLUME_OVER_LIMIT.format(name=volume["name"], limit=most)
    limit = resources_of(spec, "limits").get(STORAGE)
    if limit is None:
        return ""
    if candidate.uses(STORAGE) > limit:
        return POD_OVER_LIMIT.format(limit=write_size(limit) if limit >= 1024 else write(limit))
    for container in serving_containers(spec):
        usage = candidate.containers.get(container["name"])
        own = ((container.get("resources") or {}).get("limits") or {}).get(STORAGE)
        if usage is not None and own is not None and usage.disk_bytes > whole(own):
            return OVER_LIMIT.format(name=container["name"], limit=own)
    return ""
