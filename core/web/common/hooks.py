"""The places where a package above the dashboard adds to it.

The `DASHBOARD_HOOKS` setting maps the name of each function here to the dotted path of its implementation, so the
dashboard imports no labs. An implementation is imported on first use.
"""

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager, nullcontext
from typing import Any

from django.conf import settings
from django.http import HttpRequest
from django.utils.module_loading import import_string

from core.models import Cluster, Enrollment, SavedCheckpoint


def before_reset(name: str) -> None:
    """Announce that the cluster `name` is about to be reset, while its history can still be read."""
    _hook("before_reset", lambda name: None)(name)


def on_restore(saved: SavedCheckpoint) -> None:
    """Announce a restore, in its transaction."""
    _hook("on_restore", lambda saved: None)(saved)


def checkpoint_title(title: str, cluster: Cluster) -> str:
    """Return the title of one of the cluster's checkpoints in the reader's language."""
    translated: str = _hook("checkpoint_title", lambda title, cluster: title)(title, cluster)
    return translated


def demo_scripts() -> Sequence[object]:
    """Return the built-in demo scripts."""
    scripts: Sequence[object] = _hook("demo_scripts", tuple)()
    return scripts


def exercise_fragment(cluster: Cluster) -> str:
    """Return the fragment of the link to the cluster's exercise or demo, or an empty string."""
    return str(_hook("exercise_fragment", lambda cluster: "")(cluster))


def holds_download(cluster: Cluster) -> bool:
    """Return whether it is too early for the cluster's student to download it."""
    return bool(_hook("holds_download", lambda cluster: False)(cluster))


def lab_progress(request: HttpRequest) -> object | None:
    """Return the visitor's progress along the learning path, for the home page."""
    progress: object | None = _hook("lab_progress", lambda request: None)(request)
    return progress


def student_home(enrollment: Enrollment, cluster: Cluster | None) -> str:
    """Return the URL that a student gets in place of the home page, or an empty string."""
    return str(_hook("student_home", lambda enrollment, cluster: "")(enrollment, cluster))


def request_team_comparison(cluster: Cluster) -> None:
    """Have the live drill complete the debrief of the team that has this cluster."""
    _hook("request_team_comparison", lambda cluster: None)(cluster)


def lab_page_watcher() -> Callable[[Any, int], AbstractContextManager[None]]:
    """Return the function that sends notices to a feed's consumer about a cluster, while its context is open."""
    return _hook("lab_page_watcher", lambda consumer, cluster_id: nullcontext())


def withheld_incidents(cluster: Cluster, found: Sequence[object]) -> Sequence[object]:
    """Return those of the incidents that would give away a later step of the cluster's lab."""
    if not found or not hasattr(cluster, "run"):
        return ()
    return tuple(_hook("withheld_incidents", lambda run, found: ())(cluster.run, found))


def expected_failures(cluster: Cluster) -> Any:
    """Return the `ExpectedFailures` of the cluster's lab, or None if it has no lab."""
    return _hook("expected_failures", lambda run: None)(cluster.run) if hasattr(cluster, "run") else None


def has_open_prediction(cluster: Cluster) -> bool:
    """Return whether the current step of the cluster's lab is a prediction without an answer."""
    return hasattr(cluster, "run") and bool(_hook("has_open_prediction", lambda run: False)(cluster.run))


def has_hidden_cause(cluster: Cluster) -> bool:
    """Return whether the current step of the cluster's lab has `hide_cause`, and is not passed."""
    return hasattr(cluster, "run") and bool(_hook("has_hidden_cause", lambda run: False)(cluster.run))


def assumptions_panel(cluster: Cluster) -> object | None:
    """Return the content of the assumptions panel, or None if the cluster was not imported or must not show it."""
    panel: object | None = _hook("assumptions_panel", lambda cluster: None)(cluster)
    return panel


def packed_input(manifests: object) -> bytes:
    """Return what a report stores of its `Manifests` to open them as a cluster. It has no values of Secrets."""
    packed: bytes = _hook("packed_input", lambda manifests: b"")(manifests)
    return packed


def _hook(name: str, default: Callable[..., Any]) -> Callable[..., Any]:
    path = settings.DASHBOARD_HOOKS.get(name)
    hook: Callable[..., Any] = import_string(path) if path else default
    return hook
