"""One cluster at work behind the real server, in one process: what the tests with the real kubectl talk to.

`python -m tests.support.kubernetes.apiserver.http.serving WEB_PORT API_PORT` with CLUSTER_VIZ_DATA set. A thread drives
the cluster in wall time; everything else is as in the web process of `manage.py up`, but for Redis, which is not needed
within one process.
"""

import os
import sys
import threading
import time

os.environ["DJANGO_SETTINGS_MODULE"] = "cluster_viz.settings"
os.environ["CLUSTER_VIZ_PORT"], os.environ["CLUSTER_VIZ_API_PORT"] = sys.argv[1:3]

import django

# ruff: noqa: E402

django.setup()

from django.conf import settings

from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.certificates import server_certificate
from core.models import Cluster
from core.models.schema import update_schema
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.servers import server_by_name
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.processes.web import run


def drive(cluster: Cluster) -> None:
    driver = Driver(Host(cluster.pk, WallClock(), "test"))
    while True:
        driver.drive(until=WallClock().now(cluster))
        time.sleep(0.02)


def main() -> None:
    update_schema()
    cluster = clusters.create("demo", members=3, workers=2, profile="instant", seed=1)
    threading.Thread(target=drive, args=(cluster,), daemon=True).start()
    certificate = server_certificate(settings.DATA_DIR, "127.0.0.1")
    run(
        KubernetesApplication(server_by_name, WallClock().wall),
        "127.0.0.1",
        settings.WEB_PORT,
        settings.API_PORT,
        certificate,
    )


if __name__ == "__main__":
    main()
