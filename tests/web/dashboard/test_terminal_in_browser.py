"""The terminal in the page: typing, the editor of a file, tabs, a shell in a Pod and a lost connection."""

import re
import shutil

import pytest
from playwright.sync_api import Locator, Page, Route, expect

from tests.support.axe import violations

PATIENCE = 60_000  # milliseconds
KEEP_SOCKETS = """() => {
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function keep(data) {
    if (this.url.endsWith('/workstation/')) window.lastSocket = this;
    send.call(this, data);
  };
}"""
RUN = "(command) => document.dispatchEvent(new CustomEvent('terminal:run', { detail: { command } }))"


def test_a_learner_generates_edits_and_applies_a_manifest(page: Page) -> None:
    screen, editor = page.locator("#shell .screen:visible .xterm-rows"), page.locator("#file-editor")
    status = page.locator("#shell [data-status]")

    def enter(text: str, shown: str) -> None:
        page.keyboard.type(text)
        expect(screen).to_contain_text(shown, timeout=PATIENCE)

    page.keyboard.press("`")
    enter("kubectl create cm typed --dry-run=client -o yaml > typed.yaml; nano typed.yaml\n", "Editing typed.yaml")
    expect(status).to_contain_text("real kubectl" if shutil.which("kubectl") else "built-in kubectl")
    expect(editor.locator(".cm-content")).to_be_focused()
    page.keyboard.press("Control+End")
    page.keyboard.insert_text("data: {note: draft}\nbogus: 1")
    expect(editor.locator(".cm-lintRange-error")).to_have_text("bogus: 1")
    assert violations(page) == []

    page.reload()
    page.evaluate(KEEP_SOCKETS)
    expect(screen).to_contain_text("~$", timeout=PATIENCE)
    screen.click(force=True)
    page.keyboard.type("nano ty")
    page.keyboard.press("Tab")
    enter("", "nano typed.yaml")
    page.keyboard.press("Enter")
    expect(editor).to_contain_text("Unsaved draft restored")
    page.keyboard.press("Control+End")
    page.keyboard.press("Control+Shift+k")  # deletes the line
    page.keyboard.press("Control+s")
    expect(editor.get_by_role("status")).to_have_text("Saved")
    editor.get_by_role("button", name="Close", exact=True).click()
    enter("kubectl apply -f typed.yaml && k get cm typed -o jsonpath='<{.data.note}>'\n", "<draft>")

    page.keyboard.type("echo kept")
    page.evaluate("lastSocket.close()")
    expect(screen).to_contain_text("Reconnected", timeout=PATIENCE)
    enter(" $((6 * 7))\n", "kept 42")

    page.get_by_role("button", name="New tab").click()
    enter("kubectl exec -it deploy/web -- sh\n", "# ")
    enter("echo in $((1 + 1)) $NGINX_VERSION\n", "in 2 1.")
    page.keyboard.type("exit\n")
    expect(screen).to_contain_text("exit~$")
    enter("clear; kubectl get pods -w\n", "RESTARTS")
    page.evaluate(RUN, "$ kubectl delete cm typed\n$ kubectl edit deploy/web")
    expect(status).to_contain_text("The next command is waiting")
    page.keyboard.press("Control+c")
    expect(editor).to_contain_text("kind: Deployment", timeout=PATIENCE)
    page.get_by_role("button", name="Close the tab Shell 2").click()
    expect(screen).to_contain_text("kept 42")


def press(page: Page, keys: str) -> None:
    """Type without waiting for the page. A name in braces, such as {Escape}, is one key."""
    for index, piece in enumerate(re.split(r"\{([A-Z][^}]*)\}", keys)):
        (page.keyboard.press if index % 2 else page.keyboard.type)(piece)


@pytest.mark.soak
def test_the_keys_of_vim_nano_and_less(page: Page) -> None:
    screen, editor = page.locator("#shell .screen:visible .xterm-rows"), page.locator("#file-editor")

    def enter(keys: str, shown: str, where: Locator = screen) -> None:
        press(page, keys)
        expect(where).to_contain_text(shown, timeout=PATIENCE)

    enter("`", "~$")
    page.get_by_role("button", name="Maximize the terminal").click()
    expect(page.locator("#diagram")).to_be_hidden()
    expect(page.get_by_label("Terminal input")).to_be_focused()
    page.keyboard.insert_text("cd /tmp; export HOME=/tmp; echo 'set et sw=4' > .vimrc; s() { tr ' \\n' '_,' < a; }")

    held: list[Route] = []  # so that all keys are typed before Vim has loaded
    page.route("**/vendor/vim.js", lambda route: held.append(route))
    with page.expect_request("**/vendor/vim.js", timeout=PATIENCE):
        press(page, "\nvim a\n")
    press(page, "{Escape}iPod\npod\nx{Escape}dd>>:%s/pod/b/\n:wq\ns\n")
    held[0].continue_()
    enter("", "Pod,____b,")

    enter("vi a\n", ":q! and Enter: discard", editor)
    enter("{Control+v}jI#{Escape}:1t$\n:q\n", "E37", editor)
    assert violations(page) == []
    enter("{Control+z}", "Stopped")
    enter("fg\nA!{Escape}ZZs\n", "#Pod,#____b,#Pod!,")
    enter("nano a\n{Control+k}{ArrowDown}{Control+u}{Control+x}y\ns\n", "#____b,#Pod,#Pod!,")

    enter("seq 500 | less\n/^321\n", "321322323")
    enter("qssh worker-1\necho $((6 * 7))-$HOSTNAME\n", "42-worker-1")
    enter("ls /etc/kubern{Tab}\n{Control+r}6 *{Control+e}{Alt+.}\n", "42-worker-1/etc/kubernetes/")
    page.get_by_role("button", name="Maximize the terminal").click()
    expect(page.locator("#diagram")).to_be_visible()


@pytest.mark.soak
def test_the_terminal_shows_the_output_of_a_command_from_a_button(page: Page) -> None:
    screen = page.locator("#shell .screen:visible .xterm-rows")
    page.evaluate(RUN, "seq 100 | sed s/^/first-/")
    expect(screen).to_contain_text("first-100", timeout=PATIENCE)

    for height in (1000, 720, 900, 650):
        page.get_by_role("button", name="Close the terminal").click()
        page.set_viewport_size({"width": 1366, "height": height})
        page.evaluate(RUN, f"sleep 0.2; seq 100 | sed s/^/{height}-/")
        expect(screen).to_contain_text(f"{height}-100")

    page.keyboard.press("Shift+PageUp")
    expect(screen).not_to_contain_text("650-100")
    page.evaluate(RUN, "echo last-$((1 + 1))")
    expect(screen).to_contain_text("last-2")
