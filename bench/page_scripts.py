"""Reads how a lab page behaves from the scripts that an instance serves, so that the benchmark also fits older trees."""

import re
from contextlib import closing
from dataclasses import dataclass
from functools import cache

from bench.connection import Connection


@dataclass(frozen=True, slots=True)
class PageScripts:
    """`max_ages` has the seconds after which a part is polled despite notices."""

    feed_options: tuple[str, ...]
    step_fallback: float
    max_ages: dict[str, float]
    has_application_view: bool


@cache
def read_scripts(url: str, folder: str) -> PageScripts:
    """Read the scripts in `folder`, which is the served path of static/js."""
    with closing(Connection(url, {})) as connection:

        def source(name: str) -> str:
            return connection.request("GET", f"{folder}/{name}").body.decode()

        # A student's page is not projected.
        options = tuple(re.findall(r"&(?!projected)(\w+)=1", source("socket.js")))
        ages = _constant(source("notices/freshness.js"), "MAX_AGE") if "notices" in options else ""
        return PageScripts(
            feed_options=options,
            step_fallback=int(_constant(source("asking.js"), "FALLBACK")) / 1000,
            max_ages={part: int(age) / 1000 for part, age in re.findall(r"(\w+): ([\d_]+)", ages)},
            has_application_view="application/view.js" in source("stage-page.js"),
        )


def _constant(script: str, name: str) -> str:
    (value,) = re.findall(rf"const {name} = (.*?);", script)
    return str(value)
