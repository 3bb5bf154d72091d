"""A server's reason reaches the explanation of a probe, of steady load and of a script, and the search for a fix."""

from dataclasses import replace

import pytest

from core.analysis.incidents.explanations import explain
from core.analysis.incidents.fixes.client import find_fix_for_inline
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secret_filter import SecretFilter
from core.analysis.why.calls.question import explain_call
from core.analysis.why.notices.table import notices_of
from core.journal.events import FailuresCounted
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.servers import (
    CURL,
    NGINX,
    ROOT,
    app,
    container,
    corrections_of,
    described,
    manifest,
    mount,
    nginx,
    pages,
    run,
    script,
    shared,
    started,
    text_of,
    typed_failure,
    wordpress,
)
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)
READ_ONLY_WRITER = script(
    "writer", "while true; do date > /html/index.html; sleep 5; done", mount("/html", readOnly=True)
)
WRONG_PATH = "Point the probe at a path"
PODINFO = "ghcr.io/stefanprodan/podinfo:6.7.0"


def probe(path, port=80):
    return {"httpGet": {"path": path, "port": port}, "periodSeconds": 5}


def deployed(objects):
    """Run each Pod as a Deployment."""
    for obj in objects:
        name = obj["metadata"]["name"]
        if obj["kind"] == "Pod":
            template = {"metadata": {"labels": {"app": name}}, "spec": obj["spec"]}
            obj = manifest(
                "Deployment", name, "apps/v1", spec={"selector": {"matchLabels": {"app": name}}, "template": template}
            )
        yield obj


def explained(world, address="pod/default/web"):
    return explain(view_of(world), address)


@pytest.mark.parametrize("kind", ["readinessProbe", "livenessProbe"])
def test_a_probe_of_a_missing_page_blames_its_writer(kind):
    text = text_of(explained(started(shared(READ_ONLY_WRITER, **{kind: probe("/")}), 90)))
    assert f"needs the file {ROOT}/index.html" in text
    assert "can't create /html/index.html: Read-only file system" in text
    assert "volumeMounts[0].readOnly" in text
    assert WRONG_PATH not in text
    assert "httpGet.path" not in text


@pytest.mark.soak
def test_a_wrong_path_and_a_missing_page_get_one_fix():
    probes = {"readinessProbe": probe("/healthz"), "livenessProbe": probe("/healthz")}
    world = started([*deployed(shared(READ_ONLY_WRITER, **probes))], 120)
    text = text_of(explained(world, "object/deployments.apps/default/web"))
    assert WRONG_PATH in text
    assert "Set readOnly to false" in text
    fixed = why(world, "--fix")
    assert "readOnly: false" in fixed
    assert fixed.count("path: /\n") == 2


@pytest.mark.parametrize(
    ("server", "path"),
    [
        (container("web", NGINX, readinessProbe=probe("/healthz")), "/"),
        (container("web", PODINFO, readinessProbe=probe("/health", 9898)), "/healthz"),
        (container("web", PODINFO, readinessProbe=probe("/actuator", 9898)), "/readyz"),
    ],
)
def test_a_wrong_path_is_corrected_to_one_that_is_served(server, path):
    chain = explained(started(app(server), 30))
    assert WRONG_PATH in chain.advice
    assert [value for each in corrections_of(chain) for _, value in each.values] == [path]


def test_a_probe_that_a_directive_rejects_keeps_its_path():
    objects = nginx("allow 127.0.0.1;\ndeny all;")
    objects[-1]["spec"]["containers"][0]["readinessProbe"] = probe("/")
    text = text_of(explained(started(objects, 30)))
    assert "“deny all” in line 4" in text
    assert WRONG_PATH not in text


def test_a_volume_is_mounted_in_the_template():
    world = started([*deployed(pages({"a.html": ""}))])
    typed_failure(world, f"{CURL} web/a.html")
    assert f'"mountPath":"{ROOT}"' in find_fix_for_inline(view_of(world), "call/").fix.commands[0]


def test_a_command_that_calls_the_server_gets_the_reason():
    command = {"exec": {"command": ["curl", "-f", "localhost"]}}
    text = text_of(explained(started(shared(READ_ONLY_WRITER, readinessProbe=command), 30)))
    assert "Set readOnly to false" in text
    assert "Correct the probe's command" not in text


def test_a_probe_that_reaches_another_container_names_its_port():
    api = container("api", PODINFO, readinessProbe=probe("/readyz"))
    chain = explained(started(app(container("web", NGINX), api), 30))
    assert "containers[1].readinessProbe.httpGet.port" in text_of(chain)
    assert "The probe reaches the server of another container. Use a port of container api." in chain.advice
    assert not corrections_of(chain)


def test_a_killed_server_still_shows_its_unread_configuration():
    objects = pages({"site": "server { location /health { return 200; } }"}, mount("/etc/nginx/sites-enabled"))
    objects[-1]["spec"]["containers"][0]["livenessProbe"] = probe("/health") | {"failureThreshold": 1}
    world = started(objects, 100)
    assert "CrashLoopBackOff" in run(world, "kubectl get pod web")
    text = text_of(explained(world))
    assert "nginx does not read /etc/nginx/sites-enabled/site" in text
    assert WRONG_PATH not in text


@pytest.mark.soak
@pytest.mark.parametrize(
    ("path", "is_read"), [("sites/a.conf", True), ("conf.d/old/a.conf", False), ("templates/a.template", False)]
)
def test_a_notice_and_a_killed_server_agree_on_what_nginx_reads(path, is_read):
    files = {
        "main": "events {} http { include conf.d/*.conf; include sites/*; }",
        "site": "server { listen 81; location /health { return 200; } }",
    }
    objects = pages({"site": files["site"]}, mount(f"/etc/nginx/{path}", subPath="site"))
    objects.insert(0, manifest("ConfigMap", "main") | {"data": {"main": files["main"]}})
    spec = objects[-1]["spec"]
    spec["volumes"].append({"name": "main", "configMap": {"name": "main"}})
    spec["containers"][0]["volumeMounts"].append(
        {"name": "main", "mountPath": "/etc/nginx/nginx.conf", "subPath": "main"}
    )
    spec["containers"][0]["livenessProbe"] = probe("/health") | {"failureThreshold": 1}
    world = started(objects, 100)
    assert "CrashLoopBackOff" in run(world, "kubectl get pod web")
    unread = [each.is_notice for each in explained(world).clauses if "nginx does not read" in each.text]
    assert (False in unread) == bool(notices_of(view_of(world))) == (not is_read)


def test_an_init_container_that_waits_gets_the_reason():
    waiting = script("wait", "until wget -qO- web/health; do sleep 2; done")
    world = started(
        [*app(container("web", PODINFO), target=9898), *app(container("a", NGINX), name="a", initContainers=[waiting])],
        40,
    )
    assert "serves no path /health. It serves /, /healthz" in text_of(explained(world, "pod/default/a"))


@pytest.mark.soak
def test_a_probe_follows_the_servers_own_call():
    objects = wordpress("10.64.7.211")
    objects[-1]["spec"]["containers"][0]["readinessProbe"] = probe("/")
    text = text_of(explained(started(objects, 60)))
    assert text.count("comes from the variable WORDPRESS_DB_HOST") == 1
    assert "Use db instead" in text


@pytest.mark.soak
def test_a_foreign_cluster_ip_is_replaced_by_the_services_name():
    world = started([*deployed(wordpress("10.64.7.211"))], 60)
    text = text_of(typed_failure(world, f"{CURL} web"))
    assert "no Service, Pod or node had this address" in text
    assert "Call a Service by its name" not in text
    assert "containers[0].env[0].value in Deployment web" in text
    found = find_fix_for_inline(view_of(world), "call/")
    assert '{"value":"db","name":"WORDPRESS_DB_HOST"}' in found.fix.commands[0]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (pages({"Index.html": ""}, mount(ROOT)), "its key is Index.html"),
        (nginx("location / {\nproxy_pass http://10.64.7.211;\nproxy_connect_timeout 1;\n}"), "comes from line 4"),
    ],
)
def test_steady_load_gets_the_reason(objects, expected):
    load = described('load = [{url = "http://web/", users = 200, pause = 1}]', name="users")
    world = started([*objects, *load], 40)
    text = text_of(explained(world, "service/default/web"))
    assert expected in text
    assert "Use users instead" not in text
    world.cluster.refresh_from_db()
    past = ClusterView.at(world.cluster, world.now - 1)
    assert expected in text_of(explain(past, "service/default/web"))
    entries = view_of(world).journal(FailuresCounted, most=1000)
    assert max(len(each.event.failures) for each in entries) <= 4


def test_a_script_that_exits_after_an_error_response_gets_the_reason():
    job = manifest(
        "Pod", "job", spec={"containers": [script("job", "sleep 10; wget -O- web")], "restartPolicy": "Never"}
    )
    world = started([*nginx("deny all;"), job], 30)
    assert "“deny all” in line 3" in text_of(explained(world, "pod/default/job"))


def test_the_client_cannot_read_the_reason():
    response = run(started(shared(READ_ONLY_WRITER)), "kubectl exec client -- curl -si web")
    assert "403 Forbidden" in response
    assert not any(word in response for word in ("index", ROOT, "no-"))


def test_a_file_that_exists_by_now_is_not_blamed():
    world = started(shared())
    text = text_of(typed_failure(world, f"{CURL} web; kubectl exec web -- touch {ROOT}/index.html"))
    assert text.endswith("was missing, but container web has it now. ")


def test_a_secret_stays_out_of_the_reason():
    secret = manifest("Secret", "s", stringData={"API": "hunter2", "PAGE": "swordfish"})
    from_secret = {"envFrom": [{"secretRef": {"name": "s"}}]}
    caller = described('responses = [{calls = [{url = "http://$API/$PAGE"}]}]', **from_secret)
    world = started([secret, *caller, *app(container("a", NGINX), name="hunter2")])
    chain = typed_failure(world, f"{CURL} web")
    assert "looks for the file" in text_of(chain)
    assert "swordfish" not in str(chain)
    assert "hunter2:80" not in str(chain)
    events = [each.event for each in view_of(world).journal(FailuresCounted, most=9)]
    assert "swordfish" in str(events)
    assert "swordfish" not in str([SecretFilter(world.cluster.pk).journal_event(each) for each in events])


@pytest.mark.parametrize("restriction", [{"hidden": {"etcd": "exercise"}}, {"is_shared": True}])
def test_an_exercise_or_a_visitor_gets_no_reason(restriction):
    world = started(shared(READ_ONLY_WRITER, readinessProbe=probe("/")), 30)
    run(world, f"{CURL} $(kubectl get pod web -o jsonpath='{{.status.podIP}}'); sleep 1")
    call = view_of(world).journal(FailuresCounted, most=1)[0].event.failures[0]
    view = replace(view_of(world), **restriction)
    assert call.reason
    assert "index.html" not in str(explain_call(view, call).clauses)
    assert "index.html" not in text_of(explain(view, "pod/default/web"))
    assert WRONG_PATH not in text_of(explain(view, "pod/default/web"))


def test_a_mount_path_that_lacks_its_last_letter_is_corrected():
    writer = script("writer", "while true; do date > /html/index.html; sleep 5; done", mount("/htm"))
    chain = typed_failure(started(shared(writer)), f"{CURL} web")
    assert [value for each in corrections_of(chain) for _, value in each.values] == ["/html"]


def proxy_to(port):
    proxy = nginx(f"location / {{\nproxy_pass http://api:{port};\nproxy_connect_timeout 1;\n}}")
    return [*app(container("api", NGINX), name="api"), *deployed(proxy)]


def test_an_address_in_a_file_leads_to_its_config_map():
    chain = typed_failure(started(proxy_to(8080), 30), f"{CURL} web")
    assert "in ConfigMap web" in next(each.text for each in chain.clauses if "comes from line 4" in each.text)
    [correction] = corrections_of(chain)
    assert "http://api:80;" in correction.values[0][1]
    assert chain.advice == "Use port 80, which the Service has, or else change the Service's port."


def test_a_proxy_that_passes_a_wrong_path_on_is_not_blamed():
    chain = typed_failure(started(proxy_to(80), 30), f"{CURL} web/missing")
    assert "/usr/share/nginx/html/missing" in text_of(chain)
    assert chain.advice == "Request a path that the server has, or provide that page."


def test_a_policy_for_the_open_port_is_not_blamed_for_a_wrong_target_port():
    spec = {"podSelector": {"matchLabels": {"app": "api"}}, "ingress": [{"ports": [{"port": 80}]}]}
    policy = manifest("NetworkPolicy", "api", "networking.k8s.io/v1", spec=spec)
    user = app(script("user", "while sleep 1; do wget -T 1 -qO- api; done"), name="user")[1]
    world = started([*app(container("api", NGINX), name="api", target=81), policy, user], 60)
    [incident] = [each for each in why(world).split("Incident: ") if "NetworkPolicy" in each]
    assert "Set targetPort" in incident
    assert "This may be intended" not in incident


def test_a_service_without_the_called_port_is_found_with_its_own():
    chain = typed_failure(started(proxy_to(8080), 30), f"{CURL} web")
    assert [each.mismatch[1:3] for each in chain.clauses if each.mismatch] == [("8080/TCP", "80/TCP")]


@pytest.mark.soak
def test_the_caller_is_corrected_if_others_use_the_port_of_the_service():
    user = app(script("user", "while sleep 1; do wget -qO- api; done"), name="user")[1]
    world = started([*proxy_to(8080), user], 40)
    assert "Use port 80" in typed_failure(world, f"{CURL} web").advice
    found = find_fix_for_inline(view_of(world), "call/")
    assert (fix := found.fix), found
    assert [each.title for each in fix.diff] == ["Change ConfigMap default/web", "Restart Deployment default/web"]
    assert "http://api:80;" in fix.commands[0]
