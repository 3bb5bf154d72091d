"""A learner reads the files of a container without a shell from a debug container."""

import pytest

from tests.support.terminal.workstation.learner import learner_at
from tests.support.terminal.workstation.transcript import check
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

DESCRIBE = "kubectl create configmap image.{} --from-literal=image.toml='distroless = true\n{}'"
DEBUG = "kubectl exec a -c debug -- "
TRANSCRIPT = [
    (DESCRIBE.format("other", 'script = "true"'), "leaves no shell", 0),
    (DESCRIBE.format("shop", 'files."/app/word" = "sesame"'), "^configmap/image.shop created", 0),
    ("kubectl run a --image=acme/shop; kubectl wait --for=condition=Ready pod/a --timeout=5m", "condition met", 0),
    ("! kubectl exec a -- sh", "not found", 0),
    ("kubectl debug a -c debug --image=busybox --target=a -- sleep 1d", "Targeting", 0),
    (f"until {DEBUG} echo up; do :; done", "up", 0),
    (DEBUG + "sh -c 'cd /proc/1/root; ls app; cat app/word'", r"^word\s+sesame", 0),
    (DEBUG + "sh -c 'echo x > /proc/1/root/app/word'", "Read-only|denied", 1),
    (DEBUG + "ls /proc/1/root/proc", "^$", 0),
]


def test_a_debug_container_reads_the_files_of_a_distroless_image():
    with learner_at(World(members=1, workers=1)) as shell:
        check(shell, TRANSCRIPT)
