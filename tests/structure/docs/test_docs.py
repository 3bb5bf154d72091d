"""The links, commands, paths and labels that the manual names all exist."""

import re
import subprocess

import pytest
from django.core.management import get_commands, load_command_class

from bench.budgets import BUDGETS, Budget
from core.lib.instance.paths import SCRIPT_PATH
from core.lib.releases import CURRENT_RELEASE
from core.web.dashboard.manual.rendering import anchor_of
from tests.support.machine import ROOT
from tests.support.world import World
from tools.docs.packages import as_table

pytestmark = pytest.mark.quick

README = (ROOT / "README.md").read_text()
DOCUMENTS = [*sorted(ROOT.glob("*.md")), ROOT / "static/js/README.md", *sorted((ROOT / "docs").rglob("*.md"))]
GUIDE = sorted((ROOT / "docs").glob("*.md"))
VERSION_WORDS = (["--version"], [CURRENT_RELEASE])  # the flag, and its output


def test_the_map_has_every_package_once():
    folders = ("", "teaching", "web", "analysis", "terminal", "simulator", "kubernetes", "linux", "lib")
    packages = [path.parent for folder in folders for path in (ROOT / "core" / folder).glob("*/__init__.py")]
    listed = ["core/migrations", *re.findall(r"^\| \**`(\S+)`", as_table(), re.MULTILINE)]
    assert sorted(ROOT / name for name in listed) == sorted(packages)


@pytest.mark.parametrize("path", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_only_the_table_of_releases_names_their_commits(path):
    notes = (ROOT / "docs" / "upgrading.md").read_text()
    commits = re.findall(r"^\| [^|]+ \| ([0-9a-f]{7,}) \|", notes, re.MULTILINE)
    assert commits
    expected = 1 if path.name == "upgrading.md" else 0
    assert {path.read_text().count(commit) for commit in commits} == {expected}


@pytest.mark.parametrize("path", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_links_lead_somewhere(path):
    for target, anchor in re.findall(r"\]\((?!http)([^)#]*)#?([^)]*)\)", CODE.sub("", path.read_text())):
        linked = path.parent / target if target else path
        assert linked.exists(), f"{path.name} links to {target}"
        assert not anchor or anchor in anchors_of(linked), f"{path.name} links to {target}#{anchor}"


@pytest.mark.parametrize("path", GUIDE, ids=lambda path: path.name)
def test_each_section_of_the_guide_has_its_own_anchor(path):
    anchors = [anchor_of(heading) for heading in re.findall(r"^##+ (.+)$", path.read_text(), re.MULTILINE)]
    assert {anchor for anchor in anchors if anchors.count(anchor) > 1} == set()


def anchors_of(path):
    headings = re.findall(r"^#+ (.+)$", path.read_text(), re.MULTILINE)
    return set(map(anchor_of, headings))


def test_readme_lists_every_page_of_the_guide():
    listed = set(re.findall(r"^\| \[[^]]+\]\(docs/([\w-]+\.md)\)", README, re.MULTILINE))
    assert listed == {path.name for path in GUIDE}


@pytest.mark.parametrize("folder", ["reference", "internals", "decisions"])
def test_an_index_lists_every_page_of_its_folder(folder):
    index = ROOT / "docs" / folder / "index.md"
    listed = re.findall(r"^[|-] \[[^]]+\]\(([\w-]+\.md)\)", index.read_text(), re.MULTILINE)
    assert sorted([*listed, index.name]) == sorted(path.name for path in index.parent.glob("*.md"))


def test_the_readme_is_short_enough_to_read():
    """The manual has no such limit, which would force a cut elsewhere for each new sentence."""
    assert len(README.split()) <= 750


def test_only_the_release_notes_and_the_upgrade_page_name_a_release():
    notes = ROOT / "docs" / "upgrading.md"
    names = re.findall(r"^\| ([^|]+) \| [0-9a-f]{7,} \|", notes.read_text(), re.MULTILINE)
    release = re.compile(rf"(?<![\w.])({'|'.join(map(re.escape, names))})\b")
    allowed = {notes, ROOT / "CHANGELOG.md"}
    allowed.add(ROOT / "docs/reference/accuracy.md")  # a blind result describes one release
    found = {path: release.findall(CODE.sub("", path.read_text())) for path in DOCUMENTS if path not in allowed}
    assert {path: named for path, named in found.items() if named} == {}


def test_troubleshooting_quotes_messages_that_exist():
    page = (ROOT / "docs" / "troubleshooting.md").read_text()
    symptoms = " ".join(re.findall(r"^\| ([^|]+) \|", page, re.MULTILINE))
    messages = re.findall(r"`([^`]+)`", symptoms)
    source = "".join(path.read_text() for names in ("core/**/*.py", "templates/**/*.html") for path in ROOT.glob(names))
    assert messages
    assert [message for message in messages if message not in source] == []


def test_every_subcommand_and_variable_is_documented():
    page, hosting = ((ROOT / "docs" / "reference" / name).read_text() for name in ("cli.md", "deployment.md"))
    assert {name for name, app in get_commands().items() if app == "core" and f"`{name}`" not in page} == set()
    source = "".join(
        path.read_text() for top in ("cluster_viz", "core/lib/instance") for path in (ROOT / top).glob("*.py")
    )
    variables = set(re.findall(r"CLUSTER_VIZ_[A-Z_]+", source)) - {SCRIPT_PATH}
    assert {name for name in variables if f"| `{name}` |" not in page + hosting} == set()


def test_make_help_fits_one_screen_and_the_manual_names_the_other_targets():
    declared = " ".join(re.findall(r"^\.PHONY: (.+)$", (ROOT / "Makefile").read_text(), re.MULTILINE)).split()
    lines = subprocess.check_output(["make", "--no-print-directory", "help"], cwd=ROOT, text=True).splitlines()
    assert len(lines) < 24
    assert max(map(len, lines)) <= 80

    listed = {line.split()[0] for line in lines if line.startswith(" ")}
    documented = {target for path in DOCUMENTS for target in re.findall(r"`make ([a-z-]+)", path.read_text())}
    only_for_other_targets = {"node", "test-rest"}
    assert set(declared) - listed - documented == only_for_other_targets


CODE = re.compile(r"^```[a-z]*\n(.*?)^```$|`([^`\n]+)`", re.MULTILINE | re.DOTALL)


def commands(path):
    """Return the lines of a document's code blocks and inline code, without comments, redirections and placeholders."""
    text = re.sub(r"<!-- commands:.*<!-- end of commands -->", "", path.read_text(), flags=re.DOTALL)  # synopses
    lines = [line for block, inline in CODE.findall(text) for line in (block or inline).splitlines()]
    lines = [re.sub(r'"[^"]*"| > \S+', "", line.partition("#")[0]) for line in lines]
    return [line.split() for line in lines if "…" not in line and "NAME" not in line]


@pytest.mark.parametrize("path", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_commands_in_documents_are_there(path):
    targets = set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))
    for words in commands(path):
        if words[:1] == ["make"]:
            assert {word for word in words[1:] if "=" not in word} <= targets, words
        if len(words) > 1 and words[0].endswith(("manage.py", "cluster-viz")) and words[1:] not in VERSION_WORDS:
            command = load_command_class(get_commands()[words[1]], words[1])
            if len(words) > 2:
                command.create_parser("manage.py", words[1]).parse_args(words[2:])


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("path", sorted((ROOT / "docs" / "examples").glob("*.yaml")), ids=lambda path: path.name)
def test_examples_can_be_applied(path):
    World(workers=0).apply(path)


def test_each_decision_has_its_own_number():
    """A deleted decision leaves a gap, because pages and docstrings cite the others by number."""
    numbers = [int(path.name[:4]) for path in sorted((ROOT / "docs" / "decisions").glob("[0-9]*.md"))]
    assert numbers == sorted(set(numbers))


@pytest.mark.parametrize("path", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_source_files_and_tests_that_a_document_names_exist(path):
    text = path.read_text()
    named = set(re.findall(r"`((?:tests|core|static|templates|cluster_viz)/[\w./:-]+)`", text))
    created = set(re.findall(r"Create\s`([^`]+)`:", text))  # by a recipe
    for each in named - created - {"cluster_viz/docs"}:  # only the wheel has that folder
        file, _, name = each.partition("::")
        assert (ROOT / file).exists(), file
        assert not name or re.search(rf"^\s*(async )?def {name}\b", (ROOT / file).read_text(), re.MULTILINE), each


def test_labels_in_italics_are_in_the_user_interface():
    sources = (
        ("templates", "*.html"),
        ("static/js", "*.js"),
        ("core/web/dashboard", "*.py"),
        ("core/web/common", "*.py"),
        ("core/analysis/incidents/impact", "*.py"),
        ("core/analysis/by_hand", "*.py"),
    )
    sources += (("core/web/dashboard/gallery", "*.yaml"),)
    interface = "".join(path.read_text() for folder, names in sources for path in (ROOT / folder).rglob(names))
    tasks = ("first-failure", "own-kubectl", "first-demo", "first-class", "first-live-drill")
    guide = ("classroom", "dashboard", "deployment", "faults", "grades", "time-travel", "troubleshooting", "why")
    reference = ("classes", "concepts", "dashboard", "differences", "faults", "performance", "time-travel")
    for page in (*tasks, *guide, "by-hand", *(f"reference/{name}" for name in reference)):
        prose = CODE.sub("", (ROOT / "docs" / f"{page}.md").read_text())
        labels = {" ".join(label.split()) for label in re.findall(r"(?<!\*)\*(\w[^*]*)\*(?!\*)", prose)}
        assert labels
        assert {label for label in labels if label not in interface} == set(), page


def performance_rows():
    page = (ROOT / "docs" / "reference" / "performance.md").read_text()
    return [line.replace(",", "").strip("| ").split(" | ") for line in page.splitlines() if line.startswith("| ")]


def meets(cell, budget):
    return all(budget.is_met(float(value)) for value in cell.split("–"))


def test_figures_have_the_benchmarks_budgets_and_meet_them():
    rows = [row for row in performance_rows() if any(cell.startswith(("≤", "≥")) for cell in row)]
    assert rows
    for name, _, value, limit in rows:
        sign, bound = limit.split()
        budget = Budget(high=float(bound)) if sign == "≤" else Budget(low=float(bound))
        if name.startswith("`"):
            assert budget == BUDGETS[name.strip("`")]
        assert meets(value, budget), name


def test_each_class_meets_its_budgets():
    rows = [row for row in performance_rows() if re.match(r"Budget|\d+ (such )?students", row[0])]
    assert any(row[0] != "Budget" for row in rows)
    for row in rows:
        if row[0] == "Budget":
            bounds = row
            continue
        for value, bound in zip(row[1:-1], bounds[1:], strict=True):
            assert meets(value, Budget(high=float(bound))), row
