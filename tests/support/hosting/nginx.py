"""nginx with the configuration of docs/deployment.md, on a loopback address."""

import re
import socket
import subprocess
from contextlib import contextmanager, suppress

from core.kubernetes.apiserver.http.certificates import server_certificate
from tests.support.machine import ROOT, eventually
from tests.support.tools.table import TOOLS

STREAM_MODULE = TOOLS["nginx"].prefix / "lib/nginx/modules/ngx_stream_module.so"
ADDRESS = "127.0.0.2"  # the public address; the instance listens on 127.0.0.1


def temporary_paths(folder):
    names = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    return "".join(f"{name}_temp_path {folder}/{name};" for name in names)


def configuration(folder, address, changes):
    """The example with only its addresses and paths replaced, and with nginx's own files moved to `folder`."""
    (text,) = re.findall(r"```nginx\n(.*?)```", (ROOT / "docs" / "deployment.md").read_text(), re.DOTALL)
    files = server_certificate(folder, address)
    for old, new in {
        **changes,
        "/usr/lib/nginx/modules/ngx_stream_module.so": f'"{STREAM_MODULE}"',
        "/etc/ssl/k8s.example.edu/fullchain.pem": str(files.certificate),
        "/etc/ssl/k8s.example.edu/privkey.pem": str(files.key),
        "\nhttp {": f"\nhttp {{ access_log off; {temporary_paths(folder)}",
    }.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text, files.authority


def is_listening(address, port):
    with suppress(OSError), socket.create_connection((address, port)):
        return True
    return False


def nginx(folder, port, machine):
    """Run it in front of `machine`. Yields the certificate authority of its TLS."""
    changes = {
        "192.0.2.10:443": f"{ADDRESS}:{port}",
        "192.0.2.10:6443": f"{ADDRESS}:{machine.api_port}",
        "127.0.0.1:8000": f"127.0.0.1:{machine.port}",
        "127.0.0.1:6443": f"127.0.0.1:{machine.api_port}",
    }
    return run_nginx(folder, ADDRESS, port, changes)


@contextmanager
def run_nginx(folder, address, port, changes):
    text, authority = configuration(folder, address, changes)
    with running(folder, text, address, port):
        yield authority


@contextmanager
def running(folder, text, address, port):
    """Run nginx with the configuration `text`, which listens on the address and the port."""
    (folder / "nginx.conf").write_text(text)
    # As root, nginx looks up the group of its workers, although it starts none here. Other users get a warning.
    options = f"daemon off; master_process off; user root root; pid {folder}/nginx.pid;"
    command = [TOOLS["nginx"].prefix / "sbin/nginx", "-c", folder / "nginx.conf", "-e", "stderr", "-g", options]
    with subprocess.Popen(command) as process:
        try:
            eventually(lambda: process.poll() is not None or is_listening(address, port))
            assert process.poll() is None, "nginx refused the configuration; see its output"
            yield
        finally:
            process.terminate()
