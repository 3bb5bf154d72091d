"""Each field of a goal is a checkbox, which warns if the step's text does not state its value."""

from copy import deepcopy
from itertools import permutations

import pytest

from core.teaching.material.proposals.rows import rows_of, still_offered, toggled, with_any_value

pytestmark = pytest.mark.quick


def containers(*items: dict) -> dict:
    return {"exists": "deployment/api", "has": {"spec": {"template": {"spec": {"containers": list(items)}}}}}


READY = {"ready": "deployment/api", "replicas": 4}
SERVICE = {"exists": "service/api", "has": {"spec": {"ports": [{"port": 80, "targetPort": 8080}, {"port": 443}]}}}
VARIABLES = containers({"image": "nginx:1.28", "env": [{"name": "A", "value": "x"}, {"name": "B", "value": "x"}]})
CEL = {"that": "objects.pods.size() > 1", "say": "There are two Pods."}


def keys_of(wants: list[dict], offered: list[dict]) -> list[str]:
    return [row.key for row in rows_of(wants, offered, "") if row.is_checked]


def test_each_field_has_a_row_and_the_offered_ones_start_unchecked():
    rows = rows_of([READY, CEL], [{"endpoints": "service/api"}], "")

    assert [(row.sentence, row.is_checked) for row in rows] == [
        ("The Service api has a ready endpoint", False),
        ("The Deployment api is ready", True),
        ("The Deployment api has 4 ready Pods", True),
        ("There are two Pods.", True),
    ]


@pytest.mark.parametrize("goal", [SERVICE, VARIABLES, containers({"image": "a", "tty": True}, {"image": "b"})])
def test_unchecking_and_checking_in_any_order_restores_the_goal(goal):
    original, keys = deepcopy(goal), keys_of([goal], [])
    for order in permutations(keys):
        wants = [goal]
        for number, key in enumerate(order, 1):
            wants = toggled(wants, [goal], key, False)
            assert set(keys_of(wants, [goal])) == set(order[number:])
        assert wants == []
        for key in order:
            wants = toggled(wants, [goal], key, True)
        assert len(str(wants)) == len(str([goal])), "the fields of one list item must be together again"
        assert keys_of(wants, [goal]) == keys
    assert goal == original


def test_unchecking_a_variable_removes_its_name_too():
    (goal,) = toggled([VARIABLES], [], keys_of([VARIABLES], [])[1], False)

    assert goal == containers({"image": "nginx:1.28", "env": [{"name": "B", "value": "x"}]})


def test_a_field_that_must_be_unset_survives_a_change_beside_it():
    goal = {"exists": "node/a", "has": {"spec": {"unschedulable": None, "podCIDR": "*"}}, "say": "Fixed"}

    (rest,) = toggled([goal], [], keys_of([goal], [])[1], False)

    assert rest == {"exists": "node/a", "has": {"spec": {"unschedulable": None}}, "say": "Fixed"}


def test_the_fields_of_absent_are_one_row_because_fewer_would_forbid_more():
    assert len(rows_of([{"absent": "pod/*", "has": {"spec": {"nodeName": "a", "priority": 1}}}], [], "")) == 1


def test_any_value_keeps_the_field_and_checking_the_value_restores_it():
    key = keys_of([VARIABLES], [])[1]
    offered = still_offered([VARIABLES], [])

    freed = with_any_value([VARIABLES], key)

    assert freed == [
        containers({"image": "nginx:1.28", "env": [{"name": "A", "value": "*"}, {"name": "B", "value": "x"}]})
    ]
    assert [row.can_be_any for row in rows_of(freed, [], "")] == [True, False, True]
    assert toggled(freed, offered, key, True) == [VARIABLES]


def test_an_unknown_key_changes_nothing():
    assert (
        toggled([READY], [CEL], "old", True)
        == toggled([READY], [], "old", False)
        == with_any_value([READY], "old")
        == [READY]
    )


@pytest.mark.parametrize(
    ("goal", "text", "unstated"),
    [
        (READY, "Run four copies of the API.", []),
        (READY, "Starte vier Kopien von `api`.", []),
        (READY, "Run 14 copies of quiz-api, version 1.4.", ["api", "4"]),
        (SERVICE, "Expose api on the ports 80 and 443.", ["8080"]),
        (containers({"image": "example/api:2.0"}), "Roll out version 2.0 of api.", []),
        (containers({"image": "nginx:1.28"}), "Update nginx in api.", ["nginx:1.28"]),
        (containers({"env": [{"name": "MODE", "value": "live"}]}), "Let api go live.", ["MODE"]),
        (containers({"resources": {"limits": {"cpu": "500m", "memory": "1Gi"}}}), "api: 0,5 CPU und 1 GiB", []),
        ({"exists": "service/api", "has": {"spec": {"type": "NodePort"}}}, "Give api a node port.", []),
        ({"exists": "secret/login", "namespace": "shop", "has": {"data": {"PIN": "*"}}}, "", ["login", "shop", "PIN"]),
        ({"uses": "configmap/settings", "by": "deployment/api"}, "Configure api.", ["settings"]),
        (
            {"routes": {"rules": [{"host": "a.example", "path": "/v1", "service": "api"}]}},
            "Route a.example to api.",
            ["/v1"],
        ),
        (
            {"routes": {"rules": [{"host": "a.example", "path": "/v1", "service": "api"}]}},
            "Route `http://a.example/v1` to api.",
            [],
        ),
        ({"file": "/report", "contains": "/log"}, "Write /var/log to /tmp/report.", ["/report", "/log"]),
        (CEL, "", []),
    ],
)
def test_a_checked_row_lists_what_the_text_does_not_state(goal, text, unstated):
    rows = rows_of([goal], [], text)

    assert list(dict.fromkeys(value for row in rows for value in row.unstated)) == unstated
    assert not any(row.unstated for row in rows_of([], [goal], text))


def test_only_the_first_checked_row_that_names_a_node_warns_about_placement():
    cordoned = {"exists": "node/worker-1", "has": {"spec": {"unschedulable": True}}}
    emptied = {"absent": "pod/*", "has": {"spec": {"nodeName": "worker-1"}}}
    offered = [READY, cordoned, emptied]

    def warned(wants: list[dict]) -> list[str]:
        return [row.sentence.split(",")[0] for row in rows_of(wants, offered, "") if row.warns_of_placement]

    assert warned(offered) == ["The Node worker-1 exists"]
    assert warned([READY, emptied]) == ["There is no Pod"]
    assert warned([READY]) == []


@pytest.mark.parametrize(
    ("goal", "details"),
    [
        (
            {
                "connections": [
                    {"allow": {"from": {"labels": {"app": "web"}}, "to": {"workload": "pod/db"}, "ports": ["80/TCP"]}},
                    {"deny": {"to": {"namespace": "shop"}}},
                    {"keep": {}},
                ]
            },
            [
                "Allowed: app=web → pod/db, 80/TCP",
                "Blocked: anything else → Pods (namespace shop)",
                "Unchanged: anything else",
            ],
        ),
        (
            {"routes": {"rules": [{"host": "a.example", "path": "/v1", "service": "api"}, {"ignore": True}]}},
            ["a.example/v1 → service/api", "Not checked: /"],
        ),
        (
            {
                "permissions": {
                    "user": "ci",
                    "required": [{"verbs": ["get", "list"], "resources": ["pods"], "namespace": "*"}],
                    "optional": [{"verbs": ["get"], "urls": ["/metrics"]}],
                }
            },
            ["Must have: get, list → pods (all namespaces)", "May have: get → /metrics"],
        ),
        ({"connections": [1, {"allow": None}]}, []),
        (READY, []),
    ],
)
def test_a_row_spells_out_the_rules_that_its_sentence_leaves_out(goal, details):
    assert rows_of([goal], [], "")[0].details == details
