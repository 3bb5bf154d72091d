"""What axe-core finds on an open page: by WCAG 2.2 AA, and by what it calls best practice. No rule is off."""

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

RUN = """async ([within, more]) => {
  await document.fonts.ready;
  for (const animation of document.getAnimations()) {
    if (animation instanceof CSSTransition) animation.finish(); // halfway, text and background have similar colors
  }
  const rules = { 'target-size': { enabled: true } }; // what WCAG 2.2 added has to be asked for
  for (const id of more) rules[id] = { enabled: true };
  const { violations } = await axe.run(within || document, { rules, resultTypes: ['violations'], preload: false });
  return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.target}: ${node.failureSummary}`));
}"""
LABEL_IN_NAME = ("label-content-name-mismatch",)


def violations(page: Page, within: str = "", more_rules: tuple[str, ...] = ()) -> list[str]:
    """Of the page with its frames, or of what the selector `within` names."""
    for frame in page.frames:
        if not frame.evaluate("'axe' in window"):
            frame.evaluate(AXE_SCRIPT)
    return [" ".join(found.split()) for found in page.evaluate(RUN, [within, list(more_rules)])]
