"""The public URL: how it is read and recorded, and what follows it."""

import pytest
import yaml
from cryptography import x509
from django.contrib.auth.models import User
from django.core.management import call_command

from core.kubernetes.apiserver.http.certificates import server_certificate
from core.lib.instance import public
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.addresses import web_url
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.loading.registry import lab_named

pytestmark = pytest.mark.quick

URL = "https://k8s.example:8443"


@pytest.mark.parametrize(
    ("given", "origin"),
    [
        ("https://k8s.example", "https://k8s.example"),
        ("HTTPS://K8s.Example:443/", "https://k8s.example"),
        (" http://192.0.2.1:8000 ", "http://192.0.2.1:8000"),
        ("https://[2001:DB8:0::1]:8443", "https://[2001:db8::1]:8443"),
        ("https://übung.example", "https://xn--bung-zra.example"),
    ],
)
def test_url_is_written_as_a_browser_writes_its_origin(given, origin):
    assert str(public.parse_origin(given)) == origin


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ("k8s.example", "give a URL such as"),
        ("ftp://k8s.example", "give a URL such as"),
        ("https://example.edu/k8s/", r"below a path \(/k8s/\)"),
        ("https://ada:secret@k8s.example", "user name"),
        ("https://k8s.example/?a", "query"),
        ("https://k8s.example:99999", "out of range"),
        ("https://k8s.example:0", "from 1 to 65535"),
        ("https://*", "not a host name"),
        ("https://a b", "not a host name"),
        ("http://0.0.0.0:8000", "not a host name"),
    ],
)
def test_invalid_url_ends_the_process_with_a_message(tmp_path, given, message):
    with pytest.raises(SystemExit, match=f"--public-url.*{message}"):
        public.load(tmp_path, {public.URL: given})


@pytest.mark.parametrize("variables", [{public.URL: URL, public.API_PORT: "7443"}, {public.HOSTS: "a.example"}])
def test_settings_are_recorded_until_they_are_cleared(tmp_path, variables):
    first = public.load(tmp_path, variables)
    public.record(tmp_path, first)
    assert public.load(tmp_path, {public.URL: ""}) == first
    assert public.load(tmp_path, {public.URL: "http://b.example"}).origin.host == "b.example"
    public.record(tmp_path, public.load(tmp_path, {public.URL: "none"}))
    assert public.load(tmp_path, {}).variables == {}


def test_damaged_record_does_not_switch_logins_off(tmp_path):
    (tmp_path / public.FILE).write_text("{")
    with pytest.raises(SystemExit, match="cannot read"):
        public.load(tmp_path, {})


def test_proxy_settings_are_not_ignored_without_a_url(tmp_path):
    with pytest.raises(SystemExit, match="CLUSTER_VIZ_PROXIES needs a public URL"):
        public.load(tmp_path, {public.PROXIES: "192.0.2.0/24"})


@pytest.mark.django_db
def test_addresses_follow_the_url_even_for_a_browser_on_the_server(configure, client, capsys):
    configure(PUBLIC_URL=URL, PUBLIC_API_PORT="7443")
    client.defaults["HTTP_HOST"] = "127.0.0.1:8000"
    client.force_login(User.objects.create_user("grace", is_staff=True))
    code = roster.open_class(lab_named("why-three")).code
    clusters.create("lab", members=1, workers=0)
    client.post("/clusters/lab/do/share", {"verb": "begin"})
    assert web_url() == URL
    assert f"{URL}/join/{code}" in client.get(f"/class/{code}/").text
    assert f'value="{URL}/shared/' in client.get("/clusters/lab/inspect/sharing/").text
    assert f" {URL}/api/clusters" in client.get("/api/docs").text
    call_command("kubeconfig", "lab")
    for text in (client.get("/clusters/lab/kubeconfig").text, capsys.readouterr().out):
        entry = yaml.safe_load(text)["clusters"][0]["cluster"]
        assert (entry["server"], entry.get("tls-server-name")) == ("https://k8s.example:7443/clusters/lab", None)


def test_certificate_is_issued_again_for_a_new_public_host(tmp_path):
    server_certificate(tmp_path, "127.0.0.1", "")
    files = server_certificate(tmp_path, "127.0.0.1", "k8s.example", "[2001:db8::1]")
    certificate = x509.load_pem_x509_certificate(files.certificate.read_bytes())
    names = {
        str(name.value) for name in certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    }
    assert {"k8s.example", "2001:db8::1"} <= names
