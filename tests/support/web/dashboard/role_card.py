"""Does a role's work in a browser, as a user would: on the card in the diagram."""

from playwright.sync_api import Locator, Page, expect

from core.analysis.by_hand import parse_action, role_of
from core.lib.kube.manual_roles import ManualRole, role_at
from tests.support.teaching.labs.hands import Finger, Mouse

FIND_ACTION = """(pattern) => {
  const escape = (text) => text.replace(/[^\\w]/g, '\\\\$&');
  const matcher = new RegExp(`^${pattern.split('*').map(escape).join('[^ ]*')}$`);
  const list = pattern.includes('*') ? '#by-hand-body' : '#by-hand';
  const buttons = [...document.querySelectorAll(`${list} [data-work-item] [data-action]`)];
  return buttons.map(({ dataset }) => dataset.action).find((action) => matcher.test(action));
}"""


def preview_line(page: Page) -> Locator:
    return page.locator(".by-hand-preview")


def center_of(element: Locator) -> tuple[float, float]:
    box = element.bounding_box()
    assert box, f"{element} is not drawn"
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def show_role(page: Page, role: str) -> None:
    """Select a role's tab, unless the card shows that role."""
    shown = page.locator(f'#by-hand .by-hand[data-role="{role}"]')
    tab = page.locator(f'#by-hand [data-by-hand-tab="{role}"]')
    expect(shown.or_(tab).first).to_be_visible()
    if not shown.count():
        tab.click()
    expect(shown).to_be_visible()


def button_of(page: Page, action: str) -> Locator:
    """Wait for the card to offer an action, and unfold its button. A `*` means the first open item that matches."""
    show_role(page, role_of(parse_action(action, allows_wildcards=True)))
    page.mouse.move(0, 0)  # under the pointer, the card keeps the places of finished items
    selector = f'[data-action="{page.wait_for_function(FIND_ACTION, arg=action).json_value()}"]'
    button = page.locator(f"#by-hand [data-work-item] {selector}").first
    covering = page.locator(f"#by-hand .work-others[open]:not(:has({selector})) > summary")
    if covering.count():
        covering.click()
    folded = page.locator(f"#by-hand details:not([open]):has({selector}) > summary")
    while folded.count() and not button.is_visible():
        folded.first.click()
    return button


def perform(page: Page, action: str) -> str:
    """Read the preview of an action, such as `bind default/web-* worker-2`, and press its button.

    Returns the text of the preview line afterward, which has the API server's response if it refused the request.
    """
    button = button_of(page, action)
    button.hover()
    expect(preview_line(page)).to_have_attribute("data-previewed", button.get_attribute("data-action") or "")
    button.click()
    expect(page.locator('.by-hand-preview:is([data-phase="sent"], [data-phase="refused"])')).to_be_visible()
    expect(page.locator('#by-hand[aria-busy="true"]')).to_have_count(0)
    return preview_line(page).inner_text()


def select_tab(hand: Mouse, role: ManualRole) -> None:
    hand.show("diagram")
    card = hand.page.locator(f'#by-hand-card[data-role="{role}"]')
    tab = hand.page.locator(f'[data-by-hand-tab="{role}"]')
    expect(card.or_(tab).first).to_be_visible()
    if not card.count():
        hand.press(tab)
    expect(card).to_be_visible()


def choose_action(hand: Mouse, pattern: str) -> None:
    """Send the first open action that matches. A finger sees the preview first, and then confirms it."""
    select_tab(hand, role_of(parse_action(pattern, allows_wildcards=True)))
    if type(hand) is Mouse:
        perform(hand.page, pattern)
        return
    button, line = button_of(hand.page, pattern), preview_line(hand.page)
    with hand.page.expect_response("**/do/by-hand"):
        hand.press(button)
        is_only_shown = hand.page.locator("#by-hand [data-action][data-selected]").count()  # not if it is repeated
        if isinstance(hand, Finger) and is_only_shown:
            hand.press(line.locator("[data-by-hand-send]"))
    expect(hand.page.locator('#by-hand[aria-busy="true"]')).to_have_count(0)


def hand_back(hand: Mouse, target: str) -> None:
    select_tab(hand, role_at(target))
    button = hand.page.locator(f'#by-hand [data-verb="hand-back"][data-target="{target}"]')
    hand.press(button)
    expect(button).to_be_hidden()
