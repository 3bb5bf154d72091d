"""What a log masks in a command, and which of its values count as an attempt to write a Secret."""

import json
import re
import shlex

import pytest
import yaml

from core.lib.confidential import MASK, ConfidentialValues, Value
from core.lib.confidential.attempts import attempted_in_text
from core.lib.confidential.commands import log_filter, masked_command
from core.lib.confidential.texts import EXPANSION_MAX, expanded

pytestmark = pytest.mark.quick

CREATE_SECRET = "kubectl create secret generic db --from-literal=word=Tr0ub4dor"
CREATE_CONFIG_MAP = "kubectl create configmap web \\\n  --from-literal=greeting=welcome-back"
SECRET_GENERATOR = "secretGenerator:\n- name: db\n  literals:\n  - WORD=Tr0ub4dor\n"
CONFIG_MAP_GENERATOR = "configMapGenerator:\n- name: web\n  literals:\n  - GREETING=welcome-back\n"
SECRET = {"kind": "Secret", "metadata": {"name": "db"}, "stringData": {"word": "Tr0ub4dor"}}
CONFIG_MAP = {"data": {"greeting": "welcome-back"}, "kind": "ConfigMap", "metadata": {"name": "web"}}
LISTS = [{"kind": "List", "items": items} for items in ([SECRET, CONFIG_MAP], [CONFIG_MAP, SECRET])]
PATCH = (
    '[{"op":"add","path":"/metadata/labels/app","value":"welcome-back"},'
    '{"op":"add","path":"/stringData/word","value":"Tr0ub4dor"}]'
)


@pytest.mark.parametrize(
    "text",
    [
        f"{CREATE_SECRET} && {CREATE_CONFIG_MAP}",
        f"{CREATE_CONFIG_MAP}; {CREATE_SECRET}",
        f"{CREATE_SECRET}; {CREATE_CONFIG_MAP.replace('create', 'create -n shop --save-config')}",
        CREATE_SECRET.replace("create", "create -n cm"),
        *map(yaml.safe_dump, LISTS),
        *map(json.dumps, LISTS),
        SECRET_GENERATOR + CONFIG_MAP_GENERATOR,
        CONFIG_MAP_GENERATOR + SECRET_GENERATOR,
        f"kubectl patch secret db --type=json -p '{PATCH}'",
    ],
)
def test_a_setting_or_a_label_beside_a_secret_is_not_confidential(text: str) -> None:
    assert {value.text for value in attempted_in_text(text)} == {"Tr0ub4dor"}
    assert masked_command(text) == text.replace("Tr0ub4dor", MASK)


@pytest.mark.parametrize(
    "command",
    [
        "kubectl create configmap web -n secrets --from-literal=greeting=welcome-back",
        """kubectl patch sts mysql -p'{"spec":{"replicas":3}}'""",
        "kubectl create configmap generic web --from-literal=greeting=welcome-back",
        "kubectl -n web create cm not-secret --from-literal=greeting=welcome-back",
        "kubectl create secret generic db --from-file=word=word1.txt --from-file key=key1.pem --type=Opaque",
        "kubectl create secret generic db --labels app=shop-v2 -o jsonpath={.metadata.uid} --dry-run=client",
        "kubectl create secret generic db && kubectl label secret db app=shop-v2",
        "kubectl create secret generic db # then set app=shop-v2",
        "kubectl exec mysql-0 -- netstat -plant",
        "grep -n token: deployment.yaml",
    ],
)
def test_a_command_without_a_password_stays(command: str) -> None:
    assert masked_command(command) == command


@pytest.mark.parametrize(
    ("command", "password"),
    [
        ("kubectl create secrte generic db --from-literal=word={}", "Tr0ub4dor"),
        ("kubectl craete secret generic db \\\n  --from-literal=word={}", "Tr0ub4dor"),
        ("kubectl create generic db --from-literal=word={}", "Tr0ub4dor"),
        ("kubectl create secret generic db --from-litteral=word={}", "Tr0ub4dor"),
        ("kubectl create secret generic db -from-literal word={}", "Tr0ub4dor"),
        ("kubectl create secret generic db 'word={}' -n shop", "Tr0ub;4dor"),
        ("kubectl create secret db word={}", "Tr0ub4dor"),
        ("kubectl create secret docker-registry hub --docker-pasword={}", "Tr0ub4dor"),
        ("kubectl create secret docker-registry hub -docker_passwrod {}", "Tr0ub4dor"),
        ("kubectl create secret generic db --from-literal=pw = {}", "Tr0ub4dor"),
        ("kubectl create secret generic db --from-literal=pw= {}", "Tr0ub4dor"),
        ("kubectl create secret generic db --from-literal pw {}", "Tr0ub4dor"),
        ("export PGPASSWORD={}", "ab,cdefgh"),
        ("DB_PASSWORD={} ./migrate", "abc{defgh12"),
        ("helm install db ./chart --set auth.password={},replicas=2", "Tr0ub4dor"),
        ("curl --user=admin:{} http://web", "Tr0ub4dor"),
        ("curl -uadmin:{} http://web", "Tr0ub4dor"),
        ("curl -H 'authorization: bearer {}' http://web", "Tr0ub4dor"),
        ("kubectl exec mysql-0 -- mysql -uroot -p{}", "Tr0ub4dor"),
        ("grep 'password: {}' deployment.yaml", "Tr0ub4dor"),
    ],
)
def test_a_whole_password_is_masked(command: str, password: str) -> None:
    assert masked_command(command.format(password)) == command.format(MASK)


def test_a_known_value_is_masked_whole_if_the_command_marks_only_its_start() -> None:
    known = log_filter([Value("correct horse battery", "phrase")])
    assert masked_command("echo password: correct horse battery > app.yaml", [known]) == (
        f"echo password: {MASK} > app.yaml"
    )


def test_a_newer_value_leaves_no_part_of_an_older_one_that_contains_it() -> None:
    newer, older = (log_filter([Value(text, "word")]) for text in ("Tr0ub4dor", "Tr0ub4dor-and-staple"))
    assert masked_command("./login Tr0ub4dor-and-staple", [newer, older]) == f"./login {MASK}"


def test_variables_cannot_multiply_the_size_of_a_text() -> None:
    script = f"LONG={'x' * 10_000} SHORT=Tr0ub4dor; echo word=$SHORT {'$LONG ' * 1000}"
    result = expanded(script, script)
    assert "word=Tr0ub4dor" in result
    assert len(result) <= len(script) + EXPANSION_MAX


@pytest.mark.parametrize(
    "spelling", ["'Summer2024'!", """"Summer2024"'!'""", "Summer'2024!'", r'"Summer"2024\!', "'Summer2024!'"]
)
def test_a_value_that_quotes_split_is_masked_and_replaced(spelling: str) -> None:
    command = f"kubectl create secret generic db --from-literal=word={spelling} -n shop"
    assert re.sub("['\"]", "", masked_command(command)).endswith(f"--from-literal=word={MASK} -n shop")
    replaced = ConfidentialValues(["Summer2024!"]).replace(command, lambda value: "secret-1")
    assert shlex.split(replaced)[-3:] == ["--from-literal=word=secret-1", "-n", "shop"]
