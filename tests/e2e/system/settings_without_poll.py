"""Settings for a web process whose feed reads only when another process announces a commit."""

from django.db.backends.signals import connection_created

from cluster_viz.settings import *  # noqa: F403


def turn_off_poll(**_):
    from core.web.dashboard.feed.reader import FeedReader
    from core.web.dashboard.feed.scribe import Scribe

    FeedReader.is_poll_due = lambda *_: False
    Scribe.is_due = lambda *_: False  # its own regular writes would wake the feed too


connection_created.connect(turn_off_poll)
