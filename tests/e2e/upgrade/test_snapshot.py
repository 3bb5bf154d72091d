"""`snapshot.json` keeps the fields that scripts could read in c56fe23, and the page does not load them."""

import pytest

from tests.support.web.dashboard.demo import working_world

pytestmark = pytest.mark.django_db


def test_scripts_get_the_details_and_the_page_does_not(client):
    working_world("lab")
    full, compact = (client.get(f"/clusters/lab/snapshot.json{query}").json() for query in ("", "?compact"))

    assert full["objects"]["nodes"]["ready"] == ["True"] * 3
    assert sum(count for _, count in full["counts"]) == full["at"][0]
    etcd = full["status"]["etcd"]
    leader = next(member for member in etcd["members"] if member["name"] == etcd["leader"])
    assert (leader["vote"], leader["applied"], leader["client_url"]) == (leader["name"], leader["commit"], None)
    assert leader["log"][-1][:2] == [leader["last_index"], leader["term"]]
    assert {"etcd-0", "etcd-1", "etcd-2"} == set(leader["match"]) == set(leader["next"]) == set(leader["sending"])
    roles = [event for event in full["journal"] if event["k"] == "raft.role"]
    assert {event["leader"] for event in roles} == {None, leader["name"]}

    assert full.keys() - compact.keys() == {"counts"}
    assert "ready" not in compact["objects"]["nodes"]
    assert "log" not in compact["status"]["etcd"]["members"][0]
    assert "/clusters/lab/snapshot.json?compact" in client.get("/clusters/lab/").text
