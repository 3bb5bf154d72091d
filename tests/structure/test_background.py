"""Code that runs in a browser gets its threads, pools and waits from `core.background`."""

import ast
import re

import pytest

from tests.support.machine import ROOT
from tests.support.seams.installed import INSTALLED_ONLY

BLOCKING = re.compile(
    r"time\.sleep|threading\.(Thread|Timer|Condition|Barrier|\w*Semaphore)|queue\.\w*Queue|_thread\.start\w+"
    r"|concurrent\.futures\.(\w+PoolExecutor|wait|as_completed)|asgiref\.sync\.async_to_sync"
)
EXCEPTIONS = {
    "core.lib.instance.instances",  # only `up` waits for its lock
    "core.simulator.periodic",  # WAKEUPS replaces its class
    "core.simulator.processes.timers",  # likewise
    "core.simulator.processes.supervisor",  # a panel imports a constant
}


def blocking_names(source):
    """Return the blocking names that the source calls or inherits from."""
    if not re.search(r"(import|from) (time|threading|_thread|queue|concurrent|asgiref)\b", source):
        return set()
    imported, used = {}, []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            imported |= {alias.asname or alias.name: prefix + alias.name for alias in node.names}
        used += [node.func] if isinstance(node, ast.Call) else getattr(node, "bases", [])
    parts = (ast.unparse(each).partition(".") for each in used)
    return set(filter(BLOCKING.fullmatch, (imported.get(first, first) + dot + rest for first, dot, rest in parts)))


@pytest.mark.quick
def test_only_the_installed_product_starts_threads_or_sleeps():
    modules = {".".join(path.relative_to(ROOT).with_suffix("").parts): path for path in ROOT.glob("core/**/*.py")}
    found = {name for name, path in modules.items() if blocking_names(path.read_text())}
    assert {name for name in found if not f"{name}.".startswith(INSTALLED_ONLY)} == EXCEPTIONS


@pytest.mark.parametrize(
    "source",
    [
        "import time\ntime.sleep(1)",
        "from time import sleep as pause\npause(1)",
        "import threading\nclass A(threading.Thread): pass",
        "from concurrent import futures\nfutures.ThreadPoolExecutor(1)",
    ],
)
def test_a_blocking_name_is_found(source):
    assert blocking_names(source)
