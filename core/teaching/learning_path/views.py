"""The learning path with its search, and the page of one topic."""

from dataclasses import replace
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.lib.language import tr
from core.teaching.drills import jobs
from core.teaching.drills.curricula import WEIGHTS
from core.teaching.exams.views import list_context
from core.teaching.exercise_format.loading.registry import outage_names
from core.teaching.learning_path.overview import Overview, Row
from core.teaching.runs.progress import Tally
from core.teaching.topics.search import Query
from core.teaching.topics.topics import DRILL, INTRODUCTION, topic_named, topics


@ensure_csrf_cookie
@require_GET
def path_page(request: HttpRequest) -> HttpResponse:
    """Show every topic, or the items that match the query `q`."""
    overview, typed = Overview(request), request.GET.get("q", "").strip()
    query = Query(typed)
    outages = [Row(overview.progress.item(DRILL, name)) for name in outage_names()]
    context: dict[str, Any] = {
        "overview": overview,
        "typed": typed,
        "results": overview.search(query) if typed else [],
        "outages": [row for row in outages if not typed or row.matches(query)],
        "added": [row for row in overview.added if row.matches(query)],
        "curricula": list(WEIGHTS),
    }
    return render(request, "learn/path.html", context | list_context(request))


@ensure_csrf_cookie
@require_GET
def topic_page(request: HttpRequest, topic: str) -> HttpResponse:
    """Show the core and the further practice of a topic."""
    if (found := topic_named(topic)) is None:
        names = ", ".join(each.name for each in topics())
        raise Http404(tr("unknown topic {name!r}; choose from: {names}", name=topic, names=names))
    jobs.prepare()
    overview = Overview(request)
    shown = overview.topics[found.number - 1]
    practice = [item for item in shown.further.items if item.name != INTRODUCTION]  # the path shows it first
    shown = replace(shown, further=Tally(practice))
    by_number = {each.number: each for each in topics()}
    context = {
        "overview": overview,
        "topic": found,
        "shown": shown,
        "core": overview.rows(shown.core.items),
        "further": overview.rows(shown.further.items),
        "suggested": shown.core.first_open(),
        "previous": by_number.get(found.number - 1),
        "following": by_number.get(found.number + 1),
    }
    return render(request, "learn/topic.html", context)
