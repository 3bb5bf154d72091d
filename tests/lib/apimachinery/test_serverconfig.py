"""The API server's configuration files. The messages are those of kube-apiserver 1.34."""

import pytest
import yaml

from core.kubernetes.apiserver.access.attributes import Attributes
from core.kubernetes.apiserver.audit.policy import rule_for
from core.lib.apimachinery.serverconfig import audit, encryption
from core.lib.apimachinery.serverconfig.decoding import ConfigError
from core.lib.kube.requests import User
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick

KEY = "{aescbc: {keys: [{name: a, secret: AAAAAAAAAAAAAAAAAAAAAA==}]}}"
POD_LOG = Attributes("get", "", "pods", "log", "shop", "web")


def policy(rules):
    return audit.parse(yaml.safe_load(f"{{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{rules}]}}"), [])


def keys(providers, resources="secrets"):
    entries = yaml.safe_load(f"[{{resources: ['{resources}'], providers: [{providers}]}}]")
    document = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": entries}
    return encryption.keys_for(encryption.parse(document), REGISTRY["secrets"])


@pytest.mark.parametrize(
    ("parse", "text", "message"),
    [
        (policy, "", "illegal policy with 0 rules"),
        (policy, "null", "level: Required value"),
        (policy, "{level: metadata}", 'Unsupported value: "metadata"'),
        (policy, "{level: None, verbs: get}", "cannot unmarshal string"),
        (policy, "{level: None, resources: [{group: apps/v1}]}", "RFC 1123"),
        (policy, "{level: None, omitStages: [Start]}", "allowed stages"),
        (keys, KEY.replace("AA==", ""), "got 15, expected one of"),
        (keys, KEY.replace("==", "é"), "must be base64 encoded"),
        (keys, KEY.replace("aescbc", "aes"), "unknown field"),
        (keys, "{identity: null}", "does not contain any of the expected providers"),
        (keys, "{kms: {name: vault}}", "not simulated"),
    ],
)
def test_an_invalid_file_is_refused(parse, text, message):
    with pytest.raises(ConfigError, match=message):
        parse(text)


@pytest.mark.parametrize(
    ("fields", "asked", "is_logged"),
    [
        ("resources: [{resources: [pods]}]", POD_LOG, False),
        ("resources: [{resources: ['*/log'], resourceNames: [web]}]", POD_LOG, True),
        ("resources: [{group: apps}]", POD_LOG, False),
        ("userGroups: [dev], namespaces: [shop]", POD_LOG, True),
        ("users: [other]", POD_LOG, False),
        ("nonResourceURLs: ['*']", POD_LOG, False),
        ("nonResourceURLs: [/api*]", Attributes("get", path="/apis"), True),
        ("namespaces: ['']", Attributes("get", path="/apis"), False),
    ],
)
def test_a_rule_selects_requests(fields, asked, is_logged):
    rules = policy(f"{{level: Metadata, {fields}}}, {{level: None}}, {{level: Request}}")
    assert bool(rule_for(rules, User("reader", ("dev",)), asked)) == is_logged


def test_only_the_same_name_and_secret_read_a_value():
    (written,) = keys(KEY)
    assert encryption.read_error(keys(f"{{identity: {{}}}}, {KEY}", "*."), written) == ""
    assert encryption.read_error(keys(KEY.replace(" AA", " BB")), written) == "invalid padding on input"
    assert "no matching key" in encryption.read_error(keys(KEY.replace("name: a", "name: b")), written)
