"""When a control loop retries a failed key. The loop journals that only while a dashboard is open."""

from collections.abc import Iterator

from core.analysis.why.answer import Next
from core.analysis.why.view import View
from core.journal.events import Reconciled
from core.lib.language import tr


def retry(view: View, loop: str, key: str) -> Iterator[Next]:
    """Its next try at `key`, if its last one failed."""
    for past in view.journal(Reconciled, most=1, loop=loop, key=key):
        if past.event.retry_after and past.event.retry_after > past.age:
            yield Next(
                tr("the {loop} controller retries", loop=loop),
                past.event.retry_after - past.age,
                f"controller/{loop}",
            )
