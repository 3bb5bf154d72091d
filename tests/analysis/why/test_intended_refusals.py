"""A refusal that may be intended gets no correction, although a copy would confirm the edit that lifts it."""

import pytest

from core.analysis.incidents.fixes.client import can_have_fix, find_fix_for_inline
from core.analysis.incidents.fixes.proposals import propose_edit
from core.analysis.incidents.typed_call import CALL, last_failure
from tests.support.analysis.why import servers
from tests.support.analysis.why.lookups import binding, cluster, deployment, env, policy, role, run, staged, text_of
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

ACCOUNT = {"serviceAccountName": "app"}
SLEEP = {"command": ["sleep", "1d"]}
TOOL = "k create sa app; " + deployment("tool", "bitnami/kubectl", ACCOUNT, **SLEEP)
DEFAULT_TOOL = deployment("tool", "bitnami/kubectl", **SLEEP)
KUBECTL, TEAM = "k exec deploy/tool -- kubectl", "k create ns team"
GUEST = "k run guest --image=curlimages/curl {} --command -- sleep 1d"
CURL = "curl -f -m2 web.default"
FRONT = {"podSelector": {"matchLabels": {"app": "front"}}}
IN_TEAM = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "team"}}}
ADMITS_FRONT = policy(ingress=[{"from": [FRONT]}])
IDLE_FRONT = "k create deploy front --image=nginx:1.27 --replicas=0"


def caller(name: str, namespace: str = "default") -> str:
    return f"k create deploy {name} -n {namespace} --image=curlimages/curl -- sleep 1d"


TYPED = {
    # the set-up, the command that is refused, and whether there is an edit to try
    "read verb": ([TOOL, role("pods", verbs="get"), binding()], f"{KUBECTL} get pods", True),
    "all Secrets": ([TOOL, role("secrets", verbs="get"), binding()], f"{KUBECTL} get secrets", False),
    "role of two bindings": (
        [TOOL, role("pods", verbs="get"), binding(), "k create rolebinding c --role r --user ann"],
        f"{KUBECTL} get pods",
        False,
    ),
    "role of a group": (
        [TOOL, role("pods", verbs="get"), binding("--group system:authenticated")],
        f"{KUBECTL} get pods",
        False,
    ),
    "namesake of an account": (
        [TOOL, TEAM, "k create sa app -n team", role("pods"), binding("--serviceaccount team:app")],
        f"{KUBECTL} get pods",
        False,
    ),
    "another default account": (
        [DEFAULT_TOOL, TEAM, role("pods"), binding("--serviceaccount team:default")],
        f"{KUBECTL} get pods",
        False,
    ),
    "account of an idle workload": (
        [DEFAULT_TOOL, "k create sa app", IDLE_FRONT, "k set sa deploy front app", role("pods"), binding()],
        f"{KUBECTL} get pods",
        False,
    ),
    "workload elsewhere": (
        [TEAM, caller("front", "team"), ADMITS_FRONT],
        f"k exec -n team deploy/front -- {CURL}",
        True,
    ),
    "test Pod elsewhere": (
        [TEAM, GUEST.format("-n team -l app=front"), ADMITS_FRONT],
        f"k exec -n team guest -- {CURL}",
        False,
    ),
    "test Pod with a longer label": (
        [GUEST.format("-l app=front-fake"), ADMITS_FRONT],
        f"k exec guest -- {CURL}",
        False,
    ),
    "test Pod with another key": ([GUEST.format("-l run=front"), ADMITS_FRONT], f"k exec guest -- {CURL}", False),
    "peer that is scaled to zero": (
        [IDLE_FRONT, caller("front-ads"), ADMITS_FRONT],
        f"k exec deploy/front-ads -- {CURL}",
        False,
    ),
    "server that is scaled to zero": (
        [
            "k create deploy web-public --image=nginx:1.27 --replicas=0",
            policy(),
            policy("open", "web-public", ingress=[{}]),
        ],
        f"k exec client -- {CURL}",
        False,
    ),
    "test Pod that matches one selector": (
        [TEAM, caller("other", "team"), GUEST.format("-l app=front"), policy(ingress=[{"from": [IN_TEAM | FRONT]}])],
        f"k exec guest -- {CURL}",
        False,
    ),
    "workload that matches one selector": (
        [TEAM, caller("other", "team"), caller("front"), policy(ingress=[{"from": [IN_TEAM | FRONT]}])],
        f"k exec deploy/front -- {CURL}",
        True,
    ),
}


@pytest.mark.parametrize("name", TYPED)
def test_a_typed_call_opens_only_what_was_meant_for_it(name: str) -> None:
    lines, command, has_edit = TYPED[name]
    world = staged(cluster(), *lines)
    assert run(world, command).status != 0
    world.run(1)
    assert last_failure(view := view_of(world))
    assert can_have_fix(view, CALL) == has_edit


@pytest.mark.parametrize(
    ("verbs", "command", "has_edit"),
    [
        ("get", "get pods", True),
        ("get list delete", "label pod client a=b", True),
        ("get list", "delete pod client", False),
    ],
)
def test_a_program_gets_no_new_kind_of_access(verbs: str, command: str, has_edit: bool) -> None:
    loop = ["sh", "-c", f"while sleep 4; do kubectl {command}; done"]
    program = deployment("tool", "bitnami/kubectl", ACCOUNT, command=loop)
    world = staged(cluster(), "k create sa app", role("pods", verbs=verbs), binding(), program, seconds=40)
    assert "forbidden" in run(world, "k logs deploy/tool").output.lower()
    assert bool(propose_edit(view_of(world), ["object/deployments.apps/default/tool"])) == has_edit


SECRET = servers.manifest("Secret", "v", stringData={"index.html": "hi", "token.txt": "hunter2"})
FROM_SECRET = {"name": "v", "secret": {"secretName": "v"}}


def serving(*mounts: object, **source: object) -> list[object]:
    volume = FROM_SECRET | {"secret": FROM_SECRET["secret"] | source}
    return [SECRET, *servers.app(servers.container("web", servers.NGINX, *mounts), volumes=[volume])]


@pytest.mark.parametrize(
    ("objects", "path"),
    [
        (serving(servers.mount("/etc/private")), "token.txt"),
        (serving(), "token.txt"),
        (serving(servers.mount(servers.ROOT), items=[{"key": "index.html", "path": "index.html"}]), "token.txt"),
        (serving(servers.mount(servers.ROOT), defaultMode=0o400), ""),
    ],
    ids=["mounted elsewhere", "not mounted", "not in items", "private mode"],
)
def test_a_request_for_the_file_of_a_secret_does_not_publish_it(objects: list[object], path: str) -> None:
    chain = servers.typed_failure(servers.started(objects), f"{servers.CURL} web/{path}")
    assert not servers.corrections_of(chain), text_of(*chain.clauses)


def test_a_variable_with_a_longer_name_is_another_setting() -> None:
    objects = servers.described('responses = [{if_env = "BACKEND"}, {status = 503}]', env={"BACKEND_TIMEOUT": "5"})
    chain = servers.typed_failure(servers.started(objects), f"{servers.CURL} web")
    assert "only if the variable BACKEND is set" in servers.text_of(chain)
    assert not servers.corrections_of(chain)


def test_a_fix_that_initializes_a_database_again_warns_of_its_data() -> None:
    account = {"MYSQL_ROOT_PASSWORD": "x", "MYSQL_USER": "wp", "MYSQL_PASSWORD": "y"}
    client = env(WORDPRESS_DB_HOST="db", WORDPRESS_DB_USER="wp", WORDPRESS_DB_PASSWORD="y")
    world = staged(
        cluster(),
        deployment("db", "mysql:8.4", env=env(**account)),
        deployment("blog", "wordpress:6", env=client),
        "k expose deploy db --port 3306; k expose deploy blog --port 80",
        seconds=40,
    )
    run(world, "k exec client -- curl -f -m20 blog; sleep 2")
    fix = find_fix_for_inline(view_of(world), CALL).fix
    assert fix is not None
    assert "MYSQL_DATABASE" in str(fix.diff)
    assert "data that is not on a volume is lost" in fix.result
