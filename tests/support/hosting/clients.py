"""An HTTP session and a kubectl for an instance behind nginx."""

import ssl
import subprocess
import tempfile
from pathlib import Path
from urllib.parse import urlsplit

import requests
from websockets.asyncio.client import connect


class Browser(requests.Session):
    def __init__(self, url, authority):
        super().__init__()
        self.url, self.verify, self.trust_env = url, str(authority), False

    def request(self, method, path, headers=None, **options):
        headers = {"Origin": self.url, "X-CSRFToken": self.cookies.get("csrftoken", ""), **(headers or {})}
        return super().request(method, self.url + path, headers=headers, timeout=60, **options)

    def submit(self, path, **form):
        self.get(path)
        response = self.post(path, data=form)
        assert response.ok, response.text
        return urlsplit(response.url).path

    def socket(self, path, origin=None):
        cookies = {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}
        context = ssl.create_default_context(cafile=self.verify)
        url = self.url.replace("https", "wss") + path
        options = {"proxy": None, "max_size": None, "open_timeout": 60}
        return connect(url, ssl=context, origin=origin or self.url, additional_headers=cookies, **options)


class Kubectl:
    def __init__(self, folder, kubeconfig):
        self.path = Path(tempfile.mkdtemp(dir=folder)) / "config"
        self.path.write_text(kubeconfig)
        self.command = ["kubectl", f"--kubeconfig={self.path}", f"--cache-dir={self.path.parent}"]

    def __call__(self, *arguments, input=None):
        done = subprocess.run([*self.command, *arguments], capture_output=True, text=True, input=input, timeout=60)
        assert done.returncode == 0, done.stderr
        return done.stdout
