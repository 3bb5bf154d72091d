"""Which logins a Pod's pull Secrets give, and what a private registry makes of them."""

import base64
import json

import pytest

from core.kubernetes.kubelet.pod.pull_secrets import logins_for, missing_secrets
from core.kubernetes.runtime.images import PullError, pull

pytestmark = pytest.mark.quick

IMAGE = "registry.example.com/team/shop:v1"
POD = {"spec": {"imagePullSecrets": [{"name": "gone"}, {}, {"name": "login"}]}}
ADA = {"username": "ada", "password": "secret"}


def finder(config, kind="dockerconfigjson"):
    secret = {"type": f"kubernetes.io/{kind}", "data": {f".{kind}": base64.b64encode(json.dumps(config).encode())}}
    return lambda _, name: secret if name == "login" else None


@pytest.mark.parametrize(
    ("key", "image", "applies"),
    [
        ("registry.example.com", IMAGE, True),
        ("https://*.example.com/team", IMAGE, True),
        ("https://index.docker.io/v1/", "team/shop", True),
        ("*.com", IMAGE, False),
        ("registry.example.com/other", IMAGE, False),
        ("registry.example.com:5000", IMAGE, False),
    ],
)
def test_a_login_applies_to_its_registry_and_path(key, image, applies):
    assert list(logins_for(image, POD, finder({"auths": {key: ADA}}))) == ["ada:secret"] * applies


def test_old_and_malformed_secrets():
    old = finder({"registry.example.com": {"auth": "YTpi"}}, "dockercfg")
    assert list(logins_for(IMAGE, POD, old)) == ["a:b"]
    assert missing_secrets(POD, old) == ["gone"]
    for config in ([], {}, {"auths": 1}, {"auths": {"registry.example.com": {"auth": "x"}}}):
        assert not list(logins_for(IMAGE, POD, finder(config)))


def test_a_private_image_needs_one_of_its_logins():
    assert pull(IMAGE, 'logins = ["a:b"]', ["a:c", "a:b"]).name == IMAGE
    with pytest.raises(PullError, match="/v2/team/shop/manifests/v1: 401 Unauthorized"):
        pull(IMAGE, 'logins = ["a:b"]', ["a:c"])
