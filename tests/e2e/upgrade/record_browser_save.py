"""Writes the save of a visit to play/ in Chromium, with the build of 0.5.0 or later, as a fixture:

    cd RELEASE && python -m tests.support.site.play_only SITE node --exercises basics-pods basics-namespaces
    cd CHECKOUT && python -m tests.e2e.upgrade.record_browser_save SITE/play tests/e2e/upgrade/fixtures/COMMIT-save.zip.xz

    basics-pods         a completed lab
    basics-namespaces   a lab at the step "Print one field", with the file logs/crash.log in its home directory
    link                a free cluster with the Deployment, Service and ConfigMap `tea`, and the file `note`

The fixture is the save as the browser stores it, apart from its secrets: it has no keys, kubeconfigs, cookies or sessions.
"""

import json
import lzma
import sqlite3
import sys
from base64 import urlsafe_b64encode
from contextlib import closing
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

from playwright.sync_api import expect

from tests.support.browser.host import hosting
from tests.support.browser.solutions import play, solution_of
from tests.support.browser.tab import START_MS, Tab
from tests.support.chromium import chromium

MANIFESTS = b"""
apiVersion: apps/v1
kind: Deployment
metadata: {name: tea}
spec:
  replicas: 2
  selector: {matchLabels: {app: tea}}
  template:
    metadata: {labels: {app: tea}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
---
{apiVersion: v1, kind: Service, metadata: {name: tea}, spec: {selector: {app: tea}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: tea}, data: {flavor: green}}
"""
PUBLIC_FILES = ("editions/", "pki/ca.crt")  # of the data folder; each kubeconfig has a token
DOWNLOAD_SAVE = """async () => {
  const { readSave } = await import('./storage.js');
  const { saveBlob } = await import('./static/js/dom.js');
  saveBlob(new Blob([await readSave('latest')]), 'save.zip');
}"""


def visit(tab: Tab) -> bytes:
    tab.page.goto("#lab=basics-pods")
    tab.expect_step("From Docker to Kubernetes")
    play(tab, solution_of("basics-pods")[:-1])
    expect(tab.frame.locator("#course-continue")).to_be_visible(timeout=START_MS)

    tab.page.goto("#lab=basics-namespaces")
    tab.expect_step("Where are the Pods?")
    script = solution_of("basics-namespaces")
    middle = next(index for index, exchange in enumerate(script) if exchange.expected == ["Print one field"])
    play(tab, script[: middle + 1])

    tab.page.goto(f"#manifests={urlsafe_b64encode(MANIFESTS).decode()}")
    tab.press("Apply to a new cluster")
    tab.page.wait_for_function("() => frames[0].location.pathname.includes('/clusters/link/')")
    tab.frame.locator('body[data-link="live"]').wait_for()
    tab.run("kubectl rollout status deployment tea", "successfully rolled out")
    tab.write_note()
    with tab.page.expect_download() as download:
        tab.page.evaluate(DOWNLOAD_SAVE)
    return download.value.path().read_bytes()


def without_secrets(saved: bytes) -> bytes:
    with ZipFile(BytesIO(saved)) as old, ZipFile(file := BytesIO(), "w") as new:
        header = json.loads(old.read("save.json")) | {"secret_key": "for tests only", "cookies": {}}
        new.writestr("save.json", json.dumps(header))
        new.writestr("content", database_without_secrets(old.read("content")))
        for name in old.namelist():
            if name.startswith(PUBLIC_FILES):
                new.writestr(name, old.read(name))
    return file.getvalue()


def database_without_secrets(content: bytes) -> bytes:
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as database:
        database.deserialize(content)
        database.execute("UPDATE core_cluster SET signing_key = ''")
        database.execute("DELETE FROM core_apitoken")
        database.execute("DELETE FROM django_session")
        database.execute("VACUUM")  # free pages still hold what was deleted
        return database.serialize()


def main(folder: Path, output: Path) -> None:
    with hosting(folder) as host, chromium() as browser:
        host.types["pyodide/pyodide.mjs"] = "text/javascript"  # 0.5.0 needs this type
        context = browser.new_context(viewport={"width": 1366, "height": 650}, base_url=host.url)
        context.set_default_timeout(START_MS)
        saved = visit(Tab(context))
    output.write_bytes(lzma.compress(without_secrets(saved), preset=9))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
