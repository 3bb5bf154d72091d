"""Records what the Browser pane shows at an address, as a panel."""

from functools import partial

from django.template.loader import render_to_string

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.page_addresses import parse_address
from core.lib.language import language
from core.simulator.engine.loop.host import Host
from core.web.dashboard.browser import transport
from core.web.dashboard.browser.loading import load_page
from core.web.dashboard.browser.results import result_of


def page_html(view: ClusterView, host: Host, address: str, seed: int) -> str:
    """Load an address in a cluster that runs inline. Empty if it is invalid. The caller has to mask confidential values."""
    if (page := parse_address(address)) is None:
        return ""
    load = load_page(page, view.objects, partial(transport.inline, host), seed=seed, language=language())
    return render_to_string("dashboard/browser/exported.html", {"result": result_of(view, load)})
