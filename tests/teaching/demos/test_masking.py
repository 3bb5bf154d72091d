"""An export shows commands and ConfigMap values, but no Secret value or credential."""

import gzip
import json
import re
from base64 import b64decode, b64encode
from html import unescape

import pytest
from django.utils.html import strip_tags

from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script import read_script
from tests.support.teaching.labs.script_lines import demo_text

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = r"""# Secrets
# Every long confidential value contains QZ.

> cluster --members 1 --workers 1 --layout kubeadm --pause-scenes yes
| apiVersion: v1
| kind: Secret
| metadata: {name: db}
| stringData: {pin: "42", user: web, word: application, tag: class, odd: "QZ<&'-a-b*QZ*QZ", long: QZ3456789-123456789-123456789-123456789-123456789-123456789-123456789-1234567QZ}
| ---
| apiVersion: v1
| kind: ConfigMap
| metadata: {name: settings}
| data: {color: turquoise, url: "postgres://me:QZurl@db/x", copy: QZ3456789-123456789-123456789-123456789-123456789-123456789-123456789-1234567QZ}

> speed 20
> run 10s
> kubectl run web --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"web","image":"nginx:1.27","envFrom":[{"prefix":"DB_","secretRef":{"name":"db"}}]}]}}'
> within 90s objects.pods[0].status.phase == 'Running'
> level application
> focus object/configmaps/default/settings#data pod/default/web
# The Pod web runs.

> kubectl exec web -- printenv
> kubectl exec web -- printenv DB_pin
> kubectl get secret db -o yaml
> $ echo -n 'web' | base64; printf %s 42 > pin.txt; echo -n 421 | base64
> let pin = string(6 * 7)
> let odd = "QZ<&'-a-b*QZ*QZ"
> open object/configmaps/default/settings
# The values are {pin} and {odd}.

> $ kubectl create secret generic gone --from-literal=a=$(echo qzgone | tr q-z Q-Z) -o jsonpath={.data.a} | base64 -d
> kubectl delete secret gone
> kubectl create secret generic dry --from-literal 'a=QZ dry' --from-literal=b=x --dry-run=client -o json
> kubectl create secret generic db --from-literal=a="QZ rejected"
error
> kubectl patch secret none -p '{"stringData": {"a": "QZ,patch", "b": "QZ"}}'
Error
> kubectl patch secret none --type=json -p '[{"op":"add","path":"/data/a","value":"UVpqc29u"}]'
Error
> file unused.yaml
| kind: Secret
| stringData:
|   a: QZfile # a comment
|   b: |
|     QZblock
| ---
| kind: ConfigMap
| data: {color: magenta}
> file a.env
| A=QZenv
> $ cat unused.yaml a.env; kubectl create secret generic dry --from-env-file=a.env --dry-run=client
> $ true --password QZflag --token=QZ; echo curl -u me:QZcurl -H 'Authorization: Bearer QZbearer' HOST_PATH
# Commands.

> kubectl create token default
> $ ssh control-plane-1 'sudo kubeadm token create; sudo cat /etc/kubernetes/pki/sa.key; sudo grep key-data /etc/kubernetes/admin.conf'
> kubectl exec web -- cat /var/run/secrets/kubernetes.io/serviceaccount/token
# Credentials.
"""  # noqa: E501


def exported_scenes(tmp_path, script):
    (tmp_path / "own.txt").write_text(script)
    page = export_demo(read_script(tmp_path / "own.txt"), ["en"])["en"].decode()
    return json.loads(gzip.decompress(b64decode(re.search(r"H4sI[\w+/=]+", page)[0])))["content"]["scenes"]


def test_export_has_no_confidential_value(tmp_path, settings):
    scenes = exported_scenes(tmp_path, SCRIPT.replace("HOST_PATH", str(settings.DATA_DIR)))
    content = json.dumps(scenes, ensure_ascii=False)
    for value in ("QZ", "UVp", "UVo", b64encode(b"42").decode(), str(settings.DATA_DIR)):
        assert value not in content, re.findall(f".{{40}}{value}.{{20}}", content)
    first, second, third, _ = (unescape(strip_tags(scene["caption"])) for scene in scenes)
    assert "kubectl run web --image=nginx:1.27" in first
    assert "The Pod web runs." in first
    assert 'data-level="application"' in scenes[0]["caption"]
    assert 'class="say"' in scenes[0]["caption"]
    cards = scenes[0]["still"]["diagram"]["application"]["cards"]
    assert {"web", "settings"} <= {card["name"] for card in cards}
    assert "turquoise" in str(cards)
    for text in ("DB_pin=•••", "DB_user=•••", "DB_word=•••", "printenv DB_pin •••", "The values are ••• and •••."):
        assert text in second
    assert "echo -n '•••' | base64; printf %s ••• > pin.txt; echo -n 421 | base64" in second
    assert "--from-literal=b=••• " in third
    assert "magenta" in third
    outputs = " ".join(re.findall(r"<samp>([^<]*)", scenes[3]["caption"]))
    assert set(re.sub(r"-----.*?-----|client-key-data:", "", outputs).split()) == {"•••"}


SPELLINGS = r"""# Spellings
# Every confidential value contains QZ.

> cluster --members 1 --workers 0 --pause-scenes yes

> kubectl create secret generic db --from-literal=a=QZword --from-literal=b="*QZ it's"
> $ true mysql -pQZword; printf 'first\nQZword\n'
> kubectl create configmap copy --from-literal=c="*QZ it's" -o yaml
> kubectl create secret docker-registry pull --docker-username=admin1 --docker-password=QZpull
> $ kubectl get secret pull -o jsonpath='{.data.\.dockerconfigjson}' | base64 -d | jq .
# Done.
"""


def test_value_is_masked_as_commands_and_output_spell_it(tmp_path):
    [scene] = exported_scenes(tmp_path, SPELLINGS)
    caption = unescape(strip_tags(scene["caption"]))
    expected = ("mysql -p•••;", r"first\n•••\n", "c: '•••'", '"auth": "•••"')
    assert [text for text in expected if text not in caption] == []
    assert "QZ" not in caption


def test_values_in_variables_and_here_documents_are_masked(tmp_path):
    lines = """> A=QZone; export B='QZ two' COLOR=teal
> kubectl create secret generic dry --from-literal=a=$A --dry-run=client; true --password "${B}" $COLOR
> cat > a.env <<EOF
| KEY=QZthree
| EOF
> kubectl create secret generic dry --from-env-file=a.env --dry-run=client"""
    content = json.dumps(exported_scenes(tmp_path, demo_text(lines)))
    assert re.findall(r"QZ ?\w+", content) == []
    assert "COLOR=teal" in content


def test_setting_in_a_secret_stays_visible_in_other_objects(tmp_path):
    lines = """> kubectl create secret generic db --from-literal=port=5432 --from-literal=type=NodePort
> kubectl create service nodeport db --tcp=5432
> kubectl get service db -o yaml; kubectl get services
> kubectl get secret db -o jsonpath={.data.port} | base64 -d"""
    [scene] = exported_scenes(tmp_path, demo_text(lines))
    caption = unescape(strip_tags(scene["caption"]))
    expected = (" port: 5432", "type: NodePort", " 5432:3", "literal=port=•••", "literal=type=•••", "base64 -d •••")
    assert [text for text in expected if text not in caption] == []
