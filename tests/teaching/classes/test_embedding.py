"""A share link in an iframe: which sites may frame which pages, and what those pages can do."""

import re
from html import unescape
from pathlib import Path
from typing import Any

import pytest
from django.contrib.auth.models import User
from django.test import Client

from core.lib.instance import public
from core.models import Component
from core.web.common.access.links import key_of, share, take_back
from tests.support.teaching.classroom.people import allow_embedding
from tests.support.world import World

ALLOWED = "frame-ancestors https://slides.example http://localhost:1948"
FORBIDDEN = "frame-ancestors 'none'"


def ancestors(response: Any) -> str:
    directives = response.headers["Content-Security-Policy"].split("; ")
    (found,) = (each for each in directives if each.startswith("frame-ancestors "))
    return str(found)


def test_origins_are_normalized_recorded_and_need_no_public_url(tmp_path: Path) -> None:
    public.record(
        tmp_path, public.load(tmp_path, {public.EMBED_ORIGINS: "HTTPS://A.example:443/, http://localhost:19"})
    )
    loaded = public.load(tmp_path, {})
    assert [str(origin) for origin in loaded.embed_origins] == ["https://a.example", "http://localhost:19"]
    assert (loaded.origin, loaded.hosts) == (None, [])
    assert public.load(tmp_path, {public.EMBED_ORIGINS: "none"}).embed_origins == ()


@pytest.mark.parametrize(
    "given",
    ["*", "https://*.example", "a.example", "https://a.example/course", "https://a; script-src *", "http://[::1]"],
)
def test_invalid_origin_ends_the_process_with_a_message(tmp_path: Path, given: str) -> None:
    with pytest.raises(SystemExit, match=f"CLUSTER_VIZ_EMBED_ORIGINS: .*{re.escape(given)}"):
        public.load(tmp_path, {public.EMBED_ORIGINS: f"https://fine.example,{given}"})


@pytest.mark.django_db(transaction=True)
def test_only_the_embedded_page_can_be_framed_and_an_instructor_is_a_viewer_there(settings: Any) -> None:
    settings.IS_SHARED = True
    cluster = World("lab", workers=0).cluster
    instructor = Client()
    instructor.force_login(User.objects.create_superuser("grace"))
    door = share(cluster).door
    prefix = f"/embed/{door}/{key_of(door)}/en/"

    assert "CLUSTER_VIZ_EMBED_ORIGINS" in instructor.get("/clusters/lab/inspect/sharing/").text
    off = instructor.get(prefix)
    assert (off.status_code, ancestors(off)) == (404, FORBIDDEN)

    allow_embedding(settings)
    panel = unescape(instructor.get("/clusters/lab/inspect/sharing/").text)
    assert f'<iframe src="http://testserver{prefix}?level=overview" title="Live diagram of cluster lab"' in panel
    page = instructor.get(f"{prefix}?level=overview&beside", follow=True)
    assert (page.status_code, ancestors(page), page.headers.get("X-Frame-Options")) == (200, ALLOWED, None)
    assert 'data-may="enter look"' in page.text
    urls = re.findall(r'(?:href|hx-\w+|data-(?:snapshot|socket|replay|timeline|panels|text))="(/[^"]*)"', page.text)
    assert {url.startswith((prefix, "/static/")) for url in urls} == {True}

    others = ["/", "/clusters/lab/", "/admin/", f"/shared/{door}/?key={key_of(door)}"]
    others += [prefix + path for path in ("login/", "join/", "clusters/lab/text/", "clusters/lab/lab/", prefix[1:])]
    assert {ancestors(instructor.get(path, follow=True)) for path in others} == {FORBIDDEN}
    assert instructor.post(f"{prefix}clusters/lab/do/fault", {"verb": "kill", "target": "scheduler"}).status_code == 403
    assert instructor.get(f"{prefix}clusters/lab/kubeconfig").status_code == 403
    assert not Component.objects.filter(cluster=cluster, state="stopped").exists()

    assert Client().get(f"{prefix}clusters/lab/snapshot.json").status_code == 200
    assert Client().get(f"{prefix[:-3]}de/clusters/lab/inspect/etcd/").headers["Content-Language"] == "de"
    assert Client().get(f"/embed/{door}/{key_of('other')}/en/clusters/lab/").status_code == 404
    take_back(cluster)
    revoked = Client().get(f"{prefix}clusters/lab/")
    assert (revoked.status_code, ancestors(revoked)) == (404, ALLOWED)
    assert "The link was revoked" in revoked.text
