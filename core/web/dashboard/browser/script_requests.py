"""Sends the requests that the scripts of a front end probably send from the browser to its API.

Usually a front end's stand-in calls the API itself. A NetworkPolicy can rightly forbid that, because the real requests
come through the Ingress. The page still needs the API.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inference.application import BACK_END, FRONT_END
from core.analysis.references.stand_in_calls import stand_ins_of
from core.lib.kube.objects import Key
from core.lib.kube.page_addresses import PageAddress
from core.lib.kube.pods import workload_of
from core.linux.network.objects import POLICIES
from core.web.dashboard.browser.entry_points import Kind, entry_points
from core.web.dashboard.browser.loading import Load


def with_script_requests(view: ClusterView, page: Load, load: Callable[[PageAddress], Load]) -> Load:
    """Return `page`, or the first failure of its API under the page's address. Raises ApiError."""
    if page.has_failed or not _is_isolated_front_end(view, page.pod):
        return page
    for address in _api_addresses(view, page.address):
        if (request := load(address)).has_failed:
            return replace(request, address=page.address, script_path=address.target)
    return page


def _is_isolated_front_end(view: ClusterView, pod_key: str) -> bool:
    key = Key.parse(pod_key) if pod_key else None
    pod = view.objects.get("pods", *key) if key else None
    if not (key and pod and view.objects.all(POLICIES, key.namespace)):
        return False
    stand_ins = stand_ins_of(view, pod).values()
    is_front_end = FRONT_END.search(workload_of(pod).rpartition("/")[2]) is not None
    return is_front_end and bool(stand_ins) and not any(each.calls for each in stand_ins)


def _api_addresses(view: ClusterView, page: PageAddress) -> Iterator[PageAddress]:
    """Yield the paths of an API that users request at the same Ingress and host."""
    for entry in entry_points(view.objects):
        is_beside = entry.kind is Kind.INGRESS and entry.address.host == page.host and entry.address != page
        if is_beside and entry.has_users and BACK_END.search(entry.address.target):
            yield entry.address
