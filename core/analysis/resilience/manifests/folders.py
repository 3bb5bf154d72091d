"""Reads a folder, which can be a whole repository: its kustomizations, its charts, and the manifests beside them."""

import posixpath
import re
from collections import defaultdict
from dataclasses import replace
from itertools import islice

from core.analysis.resilience.manifests import charts, variants
from core.analysis.resilience.manifests.contents import SECOND_SUFFIX, SKIPPED, Contents, image_of
from core.analysis.resilience.manifests.kustomizations import Build, Builder, is_kustomization
from core.analysis.resilience.manifests.model import Document, bad_input
from core.analysis.resilience.manifests.parsing import Unrendered
from core.analysis.resilience.manifests.sources import Source
from core.analysis.resilience.results import Assumption
from core.lib.language import noted
from core.terminal.kits.folders import parents_of
from core.terminal.kubectl.cli.kustomize.loading import FILE_NAMES

ENTRIES_MAX = 20_000  # files of any type in a folder
KUSTOMIZATIONS_MAX = 50  # in a folder that has none at its top
CHARTS_MAX = 20
SUFFIXES = (".yaml", ".yml", ".json")
MANIFEST_WORDS = (b"apiVersion", b"kind", b"metadata")
OUTER_KEY = re.compile(rb"""^[^\w\n#]{0,5}(?:apiVersion|kind)["']? ?:""", re.MULTILINE)

TOO_MANY_FILES = noted("the folder has too many files; pass only the folder of the manifests")
OTHER_SUFFIX = noted("The file has a second extension, so it is skipped. To use the file, remove that extension.")
TEMPLATE = noted("This template is not deployed. Render it first, for example with helm template.")
VARIANT = noted("{name} defines the same application, and is used instead. To use this variant, choose only its files.")
NOT_NAMED = noted("The kustomization does not name this file, so it is skipped.")
NO_MANIFESTS = noted("The folder has no manifests, so it is skipped.")


class FolderReader:
    """Adds one folder to `contents`. Raises BadInput, OSError."""

    def __init__(self, source: Source, folder: str, contents: Contents) -> None:
        self.source = source
        self.folder = folder
        self.contents = contents
        self.paths = sorted(islice(source.walk(folder), ENTRIES_MAX + 1))
        self._found: dict[str, list[Document]] = defaultdict(list)  # by folder
        self._rendered: dict[str, Assumption] = {}  # by the folder of a chart

    def read(self) -> None:
        """A kustomization at the top decides alone which files count."""
        own = [posixpath.join(self.folder, name) for name in self.source.names(self.folder) if name in FILE_NAMES]
        kustomizations = own or list(filter(is_kustomization, self.paths))
        chart_folders = [] if own else charts.charts_among(self.paths)
        if len(self.paths) > ENTRIES_MAX or len(kustomizations) > KUSTOMIZATIONS_MAX or len(chart_folders) > CHARTS_MAX:
            raise bad_input(TOO_MANY_FILES, self.source.label(self.folder))
        self._add_kustomizations(kustomizations)
        for folder in chart_folders:
            self.contents.check_time()
            with self.contents.listing_problems():
                self._add_chart(folder)
        self._add_files(kustomizations, chart_folders)
        replaced = variants.replaced_folders(self._found)
        self.contents.notes += [note for folder, note in self._rendered.items() if folder not in replaced]
        for folder, documents in self._found.items():
            if folder in replaced:
                self._note_variant(folder, replaced[folder])
            else:
                self.contents.documents += documents

    def _add_kustomizations(self, paths: list[str]) -> None:
        """Build those that no other one includes. Of the overlays that share a base, build one."""
        builder = Builder(self.source, self.contents)
        builds = []
        for path in paths:
            self.contents.check_time()
            with self.contents.listing_problems():
                builds.append(builder.load(path))
        included = {path for build in builds for path in build.files if path != build.path}
        roots = [each for each in builds if each.path not in included and each.root.fields.get("kind") != "Component"]
        chosen: list[Build] = []
        for build in sorted(roots, key=lambda each: not variants.is_local(each.folder)):
            if rival := next((other for other in chosen if other.files.keys() & build.files.keys()), None):
                self._note_variant(build.folder, rival.folder)
                continue
            self.contents.check_time()
            with self.contents.listing_problems():
                self._found[build.folder] += build.documents(self.contents.parser)
                chosen.append(build)

    def _add_chart(self, folder: str) -> None:
        """The lines of a chart's objects are those of Helm's output, so the command is their file."""
        command = f"helm template {self._label(folder)}"
        file = self.source.label(posixpath.join(folder, charts.METADATA))
        if not charts.has_helm():
            self.contents.untested.append(Assumption(charts.NO_HELM.format(verbatim=command), file, 1))
            return
        release, text = charts.render(self.source, folder, self.paths)
        self._rendered[folder] = Assumption(charts.RENDERED.format(name=release), file, 1)
        self._found[folder] += self.contents.parser.parse(command, text)

    def _add_files(self, kustomizations: list[str], chart_folders: list[str]) -> None:
        in_kustomization = tuple(posixpath.join(posixpath.dirname(path), "") for path in kustomizations)
        chart_parts = (*(f"{name}/" for name in charts.OWN_FOLDERS), charts.METADATA, charts.VALUES)
        in_chart = tuple(posixpath.join(folder, part) for folder in chart_folders for part in chart_parts)
        others = []
        for path in self.paths:
            file = self.source.label(path)
            is_named = path.startswith(in_kustomization) and file in self.contents.files
            if not image_of(path) and (is_named or path.startswith(in_chart)):
                continue
            if not (image_of(path) or self._may_be_manifest(path)):
                others.append(path)
            elif path.startswith(in_kustomization) and not image_of(path):
                self.contents.skipped.append(Assumption(NOT_NAMED, file))
            else:
                with self.contents.listing_problems():
                    self._add_file(path)
        self._list_skipped(others)

    def _may_be_manifest(self, path: str) -> bool:
        """Other files are not parsed, so their errors and sizes do not matter."""
        if not path.lower().endswith(SUFFIXES):
            return False
        letters = self.source.read(path).replace(b"\0", b"")  # also of UTF-16
        words = [word for word in MANIFEST_WORDS if re.search(word + rb"""["']? ?:""", letters)]
        return len(words) >= 2 and (b"apiVersion" in words or bool(OUTER_KEY.search(letters)))

    def _add_file(self, path: str) -> None:
        """A playbook or a workflow can quote a manifest. Its errors are none of the application."""
        file, content = self.source.label(path), self.source.read(path)
        problems = self.contents.parser.invalid
        count = len(problems)
        try:
            documents = self.contents.parse(file, content)
        except Unrendered as error:
            self.contents.untested.append(replace(error.problems[0], text=TEMPLATE))
            return
        self._found[posixpath.dirname(path)] += documents
        only_quotes = b"\0" not in content and not (documents or OUTER_KEY.search(content) or path.endswith(".json"))
        if only_quotes and problems[count:]:
            del problems[count:]
            self.contents.skipped.append(Assumption(SKIPPED, file))

    def _list_skipped(self, paths: list[str]) -> None:
        """A folder that has only such files, such as the source code, gets one entry."""
        useful = {parent for path in set(self.paths).difference(paths) for parent in parents_of(path)}
        notes = []
        for path in paths:
            below = [each for each in parents_of(path) if len(each) > len(self.folder) and each not in useful]
            if SECOND_SUFFIX.search(posixpath.basename(path)) and not (below and useful):
                self.contents.notes.append(Assumption(OTHER_SUFFIX, self.source.label(path)))
            elif below:
                notes.append(Assumption(NO_MANIFESTS, f"{self.source.label(below[-1])}/"))
            else:
                notes.append(Assumption(SKIPPED, self.source.label(path)))
        self.contents.skipped += dict.fromkeys(notes)

    def _note_variant(self, folder: str, used: str) -> None:
        self.contents.notes.append(Assumption(VARIANT.format(name=f"{self._label(used)}/"), f"{self._label(folder)}/"))

    def _label(self, folder: str) -> str:
        return self.source.label(folder) or "."
