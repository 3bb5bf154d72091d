"""What is declared is used: a name that only its tests know is deleted, and comes back from the history when needed."""

import ast
import re
from dataclasses import astuple

from core.linux.programs.registry import PROGRAMS
from core.simulator.engine.host_calls.registry import HANDLERS
from core.teaching.kinds import kinds, paths_of
from core.teaching.upgrade.steps import ORDER as UPGRADE_STEPS
from tests.support.structure.code import ROOT, statements

LAZY = (ROOT / "core/web/dashboard/inspect/registry.py", ROOT / "core/web/dashboard/routing.py")
LAZY_IMPORT = re.compile(r'(?:_lazy|lazy_consumer)\("(.+?)"\)')

FORMATS = {str(path.relative_to(ROOT)) for path in ROOT.glob("cluster_viz/locale/*/formats.py")}
BY_OTHERS = {
    "cluster_viz/settings.py",
    "core/apps.py",
    *FORMATS,
}
"""Files whose names Django looks for."""

ENTRIES = {
    "core/admin.py",  # Django imports this and the next
    "core/apps.py",
    "core/teaching/game_days/own_application/measuring.py",  # a job of the report server
    "core/web/common/access/sessions.py",  # SESSION_ENGINE
    "core/browser/background.py",  # BACKGROUND
    "core/simulator/processes/redis_clients.py",  # WAKEUPS
    "core/web/common/messages.py",  # MESSAGE_STORAGE
    "core/web/dashboard/live_drill_clock.py",  # MIDDLEWARE
    "core/teaching/classes/student_work/notices/watcher.py",  # DASHBOARD_HOOKS
    *(f"core/browser/substitutes/{name}.py" for name in ("isal", "jsonschema_rs", "orjson", "regex")),  # on sys.path
    "core/kubernetes/apiserver/http/signing.py",  # CLUSTER_AUTHORITY
    "core/browser/keys/openssl.py",  # the table of substitutes names it
    "core/browser/urls.py",
    "core/browser/warm_up.py",  # the build runs it under Pyodide
    "core/web/dashboard/urls.py",
    "core/teaching/classes/urls.py",
    "core/teaching/classes/live_drills/upkeep.py",  # named in the table of periodic jobs
    "core/teaching/classes/waivers/job.py",
    "core/teaching/campus/urls.py",
    "core/teaching/campus/tasks.py",  # Celery discovers it
    "core/teaching/campus/templatetags.py",  # named in the settings
    "core/teaching/urls.py",
    "core/teaching/material/urls.py",
    "core/teaching/material/editor/urls.py",
    "core/web/reports/urls.py",
    "core/teaching/history_scripts/demo_job.py",
    "cluster_viz/__main__.py",
    "cluster_viz/asgi.py",
    "cluster_viz/beat.py",
    "core/db/postgresql/base.py",
    "cluster_viz/urls.py",
    "tools/docs/__main__.py",
    "tools/docs/messages.py",
    "tools/site/__main__.py",
    *FORMATS,
    "core/teaching/checkpoint_titles.py",  # this and the next five are named in the settings
    "core/teaching/labs/withheld_incidents.py",
    "core/web/dashboard/templatetags/addresses.py",
    "core/web/dashboard/templatetags/extensions.py",
    "core/web/dashboard/templatetags/glossary.py",
    "core/web/dashboard/templatetags/translation.py",
}
"""Files that Django, a server or Python begin with."""

NOT_READ = {
    # the build calls them in another process
    "core/browser/proofs.py: first_problem",
    "core/browser/warm_up.py: parse_exercise",
    "core/browser/warm_up.py: print_empty_database",
    *(f"{path}: urlpatterns" for path in ENTRIES if path.endswith("urls.py")),  # Django looks for this name
    *(f"{path.replace('.', '/')}.py: urlpatterns" for path in paths_of("urls").values()),
    "core/browser/settings.py: ROOT_URLCONF",
    "core/teaching/applications/views/urls.py: urlpatterns",
    "core/teaching/links/urls.py: urlpatterns",
    *(f"core/teaching/classes/live_drills/{name}/urls.py: urlpatterns" for name in ("console", "debrief", "faults")),
    *(
        f"core/teaching/classes/{name}/urls.py: urlpatterns"
        for name in ("live_drills/challenge", "live_drills/students", "watching")
    ),
    "core/lib/apimachinery/gotypes.py: PRESENT",  # a sign of a file format, named with those that the code compares
}

DOTTED_PATH = re.compile(r"\b(?:bench|core|cluster_viz)(?:\.\w+)*[.:](\w+)")
TEMPLATE_CODE = re.compile(r"{[{%].*?[%}]}")


def declared(tree):
    """Yield the top-level names of a module. A decorator may register what it decorates, so those are left out."""
    for node in tree.body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef | ast.AsyncFunctionDef) and not node.decorator_list:
            yield node.name
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            yield from (name.id for target in targets for name in ast.walk(target) if isinstance(name, ast.Name))


def references(nodes):
    """Return the names that a module's code reads, and those of them that can belong to another module."""
    read, foreign, imports = set(), set(), {}
    for node in nodes:
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load):
            read.add(node.id)
        elif isinstance(node, ast.Attribute):
            foreign.add(node.attr)
        elif isinstance(node, ast.ImportFrom):
            imports |= {alias.asname or alias.name: alias.name for alias in node.names}
        elif isinstance(node, ast.Constant) and (path := DOTTED_PATH.fullmatch(str(node.value))):
            foreign.add(path[1])
    return read, foreign | {name for alias, name in imports.items() if alias in read}


def imported(tree):
    """The modules and names that a file imports, each with its whole path."""
    for node in statements(tree):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield node.module
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def unused(modules, used_elsewhere=frozenset()):
    """Return `file: name` for each top-level name that no code reads. Comments, docstrings and re-exports do not count."""
    shared = used_elsewhere.union(*(module.foreign_names for module in modules.values()))
    return {
        f"{file}: {name}"
        for file, module in modules.items()
        if file not in BY_OTHERS and "/migrations/" not in file
        for name in module.declared_names
        if name not in shared and name not in module.read_names and not name.startswith("__")
    }


def names_used_outside_python():
    """Return the names that a template, pyproject.toml or a table of dotted paths uses."""
    tags = (tag for path in (ROOT / "templates").rglob("*.html") for tag in TEMPLATE_CODE.findall(path.read_text()))
    filters = {name for tag in tags for name in re.findall(r"(?:\||{% )(\w+)", tag)}
    registered = DOTTED_PATH.findall(
        " ".join([(ROOT / "pyproject.toml").read_text(), *PROGRAMS.values(), *HANDLERS.values()])
    )
    return frozenset({*filters, *registered})


def modules_named_in_tables():
    """Return the modules that the program imports by name, when it needs them."""
    known = {target.partition(":")[0] for target in (*PROGRAMS.values(), *HANDLERS.values())}
    lazy = (path for file in LAZY for path in LAZY_IMPORT.findall(file.read_text()))
    known |= {path.rpartition(".")[0] for path in lazy}
    known |= {f"core.teaching.upgrade.{name}" for name in UPGRADE_STEPS}
    parts = {path for kind in kinds().values() for path in astuple(kind)}
    return known | parts | {path.rpartition(".")[0] for path in parts}
