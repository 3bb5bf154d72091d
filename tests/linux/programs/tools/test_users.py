"""The accounts of images, and the commands with which Dockerfiles add more."""

import pytest

from tests.support.linux.kernel.node import Node

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("image", "script", "expected"),
    [
        ("postgres:16", "su postgres -c whoami", "postgres"),
        ("mysql:8.4", "su mysql -c whoami", "mysql"),
        ("node:22", "su node -c 'id -u'", "1000"),
        ("debian", "useradd --no-log-init -U -G sudo,staff app; id -Gn app", "app sudo staff"),
        ("debian", "addgroup --system app; adduser --system --group --disabled-login app; id -gn app", "app"),
        ("alpine", "adduser -D app; addgroup app wheel; grep ^wheel /etc/group", "wheel:x:10:root,app"),
    ],
)
def test_accounts(image, script, expected):
    result = Node().idle(image).exec("sh", "-ec", script)
    assert (result.out, result.err) == (f"{expected}\n", "")
