"""The home page: a live cluster, the ways to learn and teach, all clusters, the examples, and the forms for a new one."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_http_methods

from core.lib.kube.addons import ADDONS
from core.lib.kube.cluster_options import OPTION_HELP
from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.etcd_status import SIZES
from core.web.common import hooks
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import Visitor, visitor_of
from core.web.common.body_limits import APPLICATION_MAX, CLUSTER_FILE, MANIFEST, MIB
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest
from core.web.common.uploads import FILES_MAX
from core.web.dashboard import gallery
from core.web.dashboard.actions import CLUSTER_DEFAULTS, create_cluster
from core.web.dashboard.inspect.etcd.words import survives
from core.web.dashboard.portable_links import remember_fragment
from core.web.dashboard.views.cards import card_of
from core.web.dashboard.views.live_cluster import live_cluster

OWN_NAME = "lab"
UPLOAD_LIMITS = {
    "bytes": APPLICATION_MAX,
    "cluster_bytes": CLUSTER_FILE.size,
    "text": MANIFEST.size - MIB,  # leaves room for the other fields
    "files": FILES_MAX,
}
EXPERT_SETTINGS = [name for name in CLUSTER_DEFAULTS if name not in ("name", "workers")]


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def home(request: HtmxHttpRequest) -> HttpResponse:
    """The page; its form and its gallery come back here."""
    if request.method == "POST":
        return begin(request)
    if request.htmx:
        return cards(request)
    return page(request, default_fields())


def default_fields() -> dict[str, Any]:
    """Return what the form for a new cluster shows at first."""
    return CLUSTER_DEFAULTS | {"workers": "", "name": gallery.free_name(OWN_NAME)}


def begin(request: HttpRequest) -> HttpResponse:
    """Make the cluster that was asked for, and open it; the page shows why that fails."""
    values: dict[str, Any] = {name: request.POST.get(name, "") for name in CLUSTER_DEFAULTS}
    values["without"] = request.POST.getlist("without")
    slug = request.POST.get("start", gallery.BLANK)
    try:
        if "start" in request.POST:
            cluster = gallery.begin_with_free_name(gallery.start_named(slug), slug)
            remember_fragment(request, cluster, f"start={slug}")
        else:
            cluster = create_cluster({name: value for name, value in values.items() if value or name != "workers"})
    except (gallery.UnknownStart, BadRequest, clusters.BadCluster) as error:
        if "start" in request.POST:
            return page(request, default_fields(), str(error), form="example")
        return page(request, values, str(error), form="create")
    return redirect(f"{reverse('stage', args=[cluster.name])}?start={slug}")


def page(
    request: HttpRequest, values: dict[str, Any], problem: str = "", form: str = "", pasted: str = ""
) -> HttpResponse:
    """Return the home page. `values` and `pasted` fill its fields, and `problem` is the error of `form`."""
    context = {
        **shown(visitor_of(request)),
        "values": {name: str(value) for name, value in values.items()},
        "has_expert_settings": any(str(values[name]) != str(CLUSTER_DEFAULTS[name]) for name in EXPERT_SETTINGS),
        "problem": problem,
        "failed_form": form,
        "pasted": pasted,
        "has_refused_files": form == "open" and bool(request.FILES or not pasted),
        "has_refused_text": bool(pasted) and not request.FILES,
        "upload": UPLOAD_LIMITS,
        "progress": hooks.lab_progress(request),
        "can_teach": Permission.TEACH in visitor_of(request).rights(),
        "name_pattern": clusters.NAME_PATTERN,
        "name_max": clusters.NAME_MAX,
        "workers_max": clusters.WORKERS[1],
        "profiles": Cluster.Profile.choices,
        "addons": [(addon, addon in values["without"]) for addon in ADDONS],
        "options": [(name, *texts, values[name]) for name, texts in OPTION_HELP.items()],
        "layouts": Cluster.Layout.choices,
        "starts": gallery.all_starts(),
        "sizes": [(str(size.members), survives(size)) for size in SIZES],
    }
    return render(request, "dashboard/home.html", context, status=400 if problem else 200)


def cards(request: HttpRequest) -> HttpResponse:
    """The cards and the live cluster, as htmx puts them into the page."""
    return render(request, "dashboard/home_update.html", shown(visitor_of(request)))


def shown(visitor: Visitor) -> dict[str, Any]:
    """Return a card for each cluster that the visitor may open. Those of classes are only counted.

    The clusters of drafts open from their editor, so they have no card.
    A member also gets the names and owners of other members' clusters.
    """
    everything = visitor.clusters().filter(draft=None, tried_draft=None).select_related("challenge_run")
    own = [cluster for cluster in everything if not cluster.guest]
    of_members = Cluster.objects.filter(owner__is_staff=False, instructors=None, forked_in=None)
    others = () if visitor.is_host else of_members.exclude(pk__in=[one.pk for one in own])
    with_runs = Cluster.objects.exclude(run=None, showing=None, challenge_run=None)
    guided = set(with_runs.values_list("pk", flat=True))
    unguided = [(card_of(cluster), visitor.whose(cluster)) for cluster in own if cluster.pk not in guided]
    return {
        "live": live_cluster(card for card, whose in unguided if not whose),
        "cards": unguided,
        "guided_cards": [(card_of(cluster), visitor.whose(cluster)) for cluster in own if cluster.pk in guided],
        "guests": len(everything) - len(own),
        "others": [(cluster.name, visitor.whose(cluster)) for cluster in others],
    }
