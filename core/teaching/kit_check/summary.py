"""The verdicts of a report as text, for the command and for the download. Pure."""

from collections.abc import Iterator

from core.lib.language import marked, tr
from core.teaching.kit_check.findings import PageVerdict, Report, Verdict

STAND_INS = marked("Stand-in images, by the number of pages that use them")
PAGE_STAND_INS = marked("Stand-in images:")
ALSO_FAILS = marked("also fails on Kubernetes")
ONLY_IMITATES = marked(
    "A stand-in does not run the image's software. An entry in kit.toml only imitates responses and logs, "
    "so it cannot replace an application that a lesson explores."
)


def summary_lines(report: Report) -> Iterator[str]:
    """Yield the pages of each verdict with their obstacles, then the stand-ins and the skipped files."""
    for title, pages in report.pages_by_verdict:
        yield f"{tr(title)} ({len(pages)})"
        for page in pages:
            yield from _page_lines(page)
        yield ""
    if stand_ins := report.stand_ins:
        yield tr(STAND_INS)
        yield from (f"{count:6}  {name}" for name, count in stand_ins)
        yield ""
    if report.suggests_descriptions:
        yield tr(ONLY_IMITATES)
        yield ""
    for title, paths in report.skipped.items():
        yield f"{tr(title)} ({len(paths)})"
        yield from (f"  {path}" for path in paths)
        yield ""


def _page_lines(page: PageVerdict) -> Iterator[str]:
    yield f"  {page.path}" + "".join(f" ({tr(note)})" for note in page.notes)
    cannot_work = page.verdict == Verdict.CANNOT_WORK
    for obstacle in page.obstacles:
        note = f" ({tr(ALSO_FAILS)})" if cannot_work and obstacle.problem.fails_on_kubernetes else ""
        yield f"    {obstacle.problem.entry or obstacle}{note}"
    if page.stand_ins:
        yield f"    {tr(PAGE_STAND_INS)} {', '.join(page.stand_ins)}"
