"""How somebody touches a page: with a mouse, a finger, or the keyboard alone. A player does not know which."""

from typing import ClassVar

from playwright.sync_api import Locator, Page, Position

from tests.support.web.dashboard.menus import revealed

STOPS_MAX = 400

IS_PROMPT = """(screen) => {
  const written = [...screen.children].map((row) => row.textContent.trim()).filter(Boolean);
  return /^~\\S*\\$$/.test(written.at(-1));
}"""

SEEN = """(goal) => {
  const here = document.activeElement;
  const style = getComputedStyle(here);
  const isOutlined = style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0;
  const isMarked = here === document.body || isOutlined || here.closest('.xterm, .cm-editor, [data-code]') !== null;
  const isAhead = here === document.body || Boolean(here.compareDocumentPosition(goal) & Node.DOCUMENT_POSITION_FOLLOWING);
  return { isThere: here === goal, isMarked, isAhead, what: here.outerHTML.slice(0, 200) };
}"""
"""Where the focus is: at the goal, to be seen, and whether the goal comes after it."""

TOWARDS = """async (goal) => {
  const { DIRECTIONS, nearest } = await import(new URL('keys.js', document.querySelector('[src$="stage-page.js"]').src));
  const spots = [...document.querySelectorAll('#picture .hit')].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2, element };
  });
  const firstKeys = new Map([[spots.find(({ element }) => element === document.activeElement), '']]);
  for (const [here, firstKey] of firstKeys) {
    if (here.element === goal) return firstKey;
    for (const [key, direction] of Object.entries(DIRECTIONS)) {
      const next = nearest(here, spots, direction);
      if (next && !firstKeys.has(next)) firstKeys.set(next, firstKey || key);
    }
  }
  throw new Error(`no arrow key leads to ${goal.ariaLabel}`);
}"""
"""The first arrow key of the shortest way to the goal."""


class Mouse:
    """At a desk."""

    context: ClassVar[dict[str, object]] = {"viewport": {"width": 1280, "height": 800}}

    def __init__(self, page: Page) -> None:
        self.page = page

    def press(self, what: Locator, at: Position | None = None) -> None:
        """In its middle, or `at` a place in it."""
        what.click(position=at)

    def choose(self, radio: Locator) -> None:
        self.press(radio.locator("xpath=.."))  # its words are larger than it

    def pick(self, select: Locator, value: str) -> None:
        select.select_option(value)

    def write(self, field: Locator, text: str) -> None:
        self.press(field)
        field.fill(text)

    def show(self, pane: str) -> None:
        """Bring back a pane that is collapsed, or that is another tab."""
        button = self.page.locator(f'#pane-bar [data-pane-open="{pane}"]')
        if button.get_attribute("aria-pressed") == "false":
            item = self.page.locator(f'#menu [data-pane-toggle="{pane}"]')
            self.press(button if button.is_visible() else revealed(item, self.press))

    def open_terminal(self) -> None:
        self.show("terminal")
        self.page.locator("#shell .xterm:visible textarea").focus()  # a click could hit a link in the output

    def leave_terminal(self) -> None:
        if not self.page.locator('body[data-hidden-controls~="terminal"]').count():
            self.press(self.page.get_by_role("button", name="Close the terminal"))

    def close_panel(self) -> None:
        self.press(self.page.locator("#inspector [data-close]"))


class Finger(Mouse):
    """On a phone, held upright."""

    context: ClassVar[dict[str, object]] = {
        "viewport": {"width": 390, "height": 844},
        "has_touch": True,
        "is_mobile": True,
        "device_scale_factor": 2,
    }

    def press(self, what: Locator, at: Position | None = None) -> None:
        what.tap(position=at)


class Keys(Mouse):
    """Nothing but the keyboard. Wherever the focus stops, one has to see it."""

    def press(self, what: Locator, at: Position | None = None) -> None:
        self.reach(what)
        self.page.keyboard.press("Enter")

    def choose(self, radio: Locator) -> None:
        """Into the group, then along it."""
        group = radio.locator("xpath=ancestor::fieldset").locator("input")
        self.reach(group.first)
        self.page.keyboard.press("Space")
        while not radio.is_checked():
            self.page.keyboard.press("ArrowDown")

    def pick(self, select: Locator, value: str) -> None:
        self.reach(select)
        self.page.keyboard.type(value)

    def write(self, field: Locator, text: str) -> None:
        self.reach(field)
        self.page.keyboard.press("Control+a")
        self.page.keyboard.type(text)

    def open_terminal(self) -> None:
        """The key closes a terminal that the step has opened, and opens it with the focus."""
        if self.page.locator(".cm-content:focus").count():  # the editor would take the key as text
            self.page.keyboard.press("Escape")
            self.page.keyboard.press("Shift+Tab")
        for _ in range(2 if self.page.locator("#shell").is_visible() else 1):
            self.page.keyboard.press("`")

    def leave_terminal(self) -> None:
        """The shell exits on the server, so its tab shows the old prompt until the response arrives."""
        screen = self.page.locator("#shell .xterm:visible").element_handle()
        self.page.keyboard.press("Control+d")
        self.page.wait_for_function("(screen) => !screen.isConnected", arg=screen)

    def close_panel(self) -> None:
        self.page.keyboard.press("Escape")

    def reach(self, what: Locator) -> None:
        """By Tab, or Shift+Tab where that is nearer; within the picture by arrows."""
        what.wait_for()
        for _ in range(STOPS_MAX):
            here = what.evaluate(SEEN)
            assert here["isMarked"], f"nobody sees where the focus is: {here['what']}"
            if here["isThere"]:
                return
            is_in_picture = self.page.locator("#picture :focus").count()
            if what.get_attribute("tabindex") == "-1" and is_in_picture:
                self.page.keyboard.press(what.evaluate(TOWARDS))
            else:
                self.page.keyboard.press("Tab" if here["isAhead"] else "Shift+Tab")
        raise AssertionError(f"no key leads to {what}")
