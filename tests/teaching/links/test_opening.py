"""A link opens what it describes, and a bad one creates nothing and keeps its text."""

import json
import re
from html import unescape

import pytest
from django.contrib.auth.models import User

from core.lib.instance import environment
from core.lib.kube.node_pools import API_VERSION
from core.linux.kernel.inodes import FILE, Inode
from core.models import Cluster, ClusterObject, DemoRun, Exam, HomeFile, LabRun
from core.simulator.jobs.work import metered
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.links import limits, setup
from core.teaching.links.description import parse_description
from core.teaching.links.fragments import cluster_fragment
from core.teaching.scripts.virtual_cluster import START, ScriptFailed
from tests.support.teaching.classroom.people import student_in
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

POD = """\
apiVersion: v1
kind: Pod
metadata: {name: tea, namespace: shop}
spec: {containers: [{name: web, image: 'nginx:1.27'}]}
"""
POOL = f"apiVersion: {API_VERSION}\nkind: NodePool\nmetadata: {{name: big}}\nspec: {{replicas: 4000}}\n"
DEPLOYMENT = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 100000}\n"
SMALL = "members: 1\nworkers: 1\n"
DRILL = "service-unreachable"
WEB = "kubectl create deployment web --image=nginx:1.27"
JOB = "kubectl create job batch --image=busybox:1.36 --dry-run=client -o yaml -- sleep 600"
LITTLE_WORK = setup.WORK_MAX // 10


def portable_link(client, url):
    found = re.search(r'<meta name="portable-link" content="([^"]*)"', client.get(url).text)
    return found and unescape(found[1])


def open_exercise(client, **form):
    return client.post("/link/exercise", form).url


@pytest.mark.quick
def test_the_page_of_a_lab_has_the_link_that_resumes_it(client):
    page = open_exercise(client, kind="lab", name="basics-pods")
    assert portable_link(client, page) == "lab=basics-pods"
    assert open_exercise(client, kind="lab", name="basics-pods", view="traffic") == f"{page}?level=traffic"
    text_view = open_exercise(client, kind="lab", name="basics-pods", view="text")
    assert portable_link(client, text_view) == "lab=basics-pods&view=text"
    assert Cluster.objects.count() == 1


def test_the_link_to_a_variant_leads_to_the_site_and_opens_that_variant(client, settings):
    settings.PLAY_URL = "https://example.edu/k8s/play/"
    page = open_exercise(client, kind="drill", name=DRILL, seed=8494)
    assert portable_link(client, page) == f"drill={DRILL}&seed=8494"
    assert f'href="https://example.edu/k8s/play/#check=1c7&amp;drill={DRILL}&amp;seed=8494"' in client.get(page).text
    dialog = client.get(f"/clusters/{Cluster.objects.get().name}/exercise-link")
    assert dialog.context["address"] == f"https://example.edu/k8s/play/#check=1c7&drill={DRILL}&seed=8494"
    assert open_exercise(client, kind="drill", name=DRILL, seed=7) != page
    assert open_exercise(client, kind="drill", name=DRILL, seed=8494) == page
    assert sorted(Cluster.objects.values_list("seed", flat=True)) == [7, 8494]


def test_without_a_site_the_link_to_a_variant_has_the_same_check(client):
    page = open_exercise(client, kind="drill", name=DRILL, seed=8494)
    assert f'href="http://testserver/link/#check=1c7&amp;drill={DRILL}&amp;seed=8494"' in client.get(page).text


@pytest.mark.parametrize(
    ("kind", "name", "message"),
    [
        ("lab", "basics-po", "no exercise or demo named “basics-po”"),
        ("demo", "electio", "no exercise or demo named “electio”"),
        ("start", "sho", "unknown starting point 'sho'"),
    ],
)
def test_a_link_without_a_check_that_names_nothing_is_refused_with_that_name(client, kind, name, message):
    assert open_exercise(client, kind=kind, name=name) == "/"
    assert message in unescape(client.get("/").text)
    assert not Cluster.objects.exists()


def test_the_link_to_a_task_asks_before_it_overwrites_your_files(client, monkeypatch):
    def provide(data):
        monkeypatch.setattr(DrillLab, "files_for_learner", lambda *_: {"/web.yaml": Inode(FILE, data)})

    provide("my answer")
    open_exercise(client, kind="drill", name=DRILL, seed=8494)
    provide("a template")
    page = open_exercise(client, kind="drill", name=DRILL, seed=7, view="text")
    assert bytes(HomeFile.objects.get(path="/web.yaml").content) == b"my answer"
    assert Cluster.objects.count() == 1
    response = client.get(page)
    assert "overwrites these files in your home directory: web.yaml" in response.text
    assert response.context["seed"] == "7"


@pytest.mark.parametrize("assignment", ["class", "exam"])
def test_assigned_work_and_exam_tasks_have_no_link(client, assignment):
    page = open_exercise(client, kind="lab", name="basics-pods")
    run = LabRun.objects.get()
    if assignment == "class":
        student_in(run.cluster, "Ada", "basics-pods")
    else:
        Exam.objects.create(name="cka", seed=1, started=0, deadline=1).tasks.create(number=1, seed=1, run=run)
    assert portable_link(client, page.removesuffix("lab/")) is None


def test_the_link_to_a_scene_leaves_a_demo_at_another_scene_alone(client):
    first = open_exercise(client, kind="demo", name="election")
    assert portable_link(client, first) == "demo=election&scene=1"
    assert open_exercise(client, kind="demo", name="election", scene=1) == first
    assert (third := open_exercise(client, kind="demo", name="election", scene=3)) != first
    assert portable_link(client, third) == "demo=election&scene=3"
    assert list(DemoRun.objects.order_by("pk").values_list("request", flat=True)) == ["", "2"]
    assert open_exercise(client, kind="demo", name="election", scene=99) == "/"
    assert "this demo has the scenes 1 to" in client.get("/").text


def test_without_a_server_a_free_cluster_keeps_the_link_that_it_started_from(client, settings):
    settings.FEATURES = frozenset()
    assert (page := open_exercise(client, kind="start", name="node")) == "/clusters/node/?start=node"
    assert portable_link(client, page) == "start=node"
    assert portable_link(client, client.post("/link/cluster", {"text": SMALL}).url) == cluster_fragment(SMALL)
    assert "Copy a link to this cluster" in client.get("/clusters/elsewhere/").text


def test_a_missing_namespace_is_created(client):
    assert client.post("/link/manifests", {"text": POD}).url == "/clusters/link/"
    assert ClusterObject.objects.filter(key__endswith="/pods/shop/tea").exists()


def test_a_script_runs_in_a_new_cluster_and_changes_nothing_else(client):
    other = World("link", workers=1).cluster
    before = Cluster.read(other.pk).position
    script = "> echo text > note\n> kubectl get pod tea -n shop\n> kill node/worker-1\n> run 10s\n"
    text = f"{SMALL}view: application\nscript: |\n{re.sub('(?m)^>', '  >', script)}---\n{POD}"
    assert client.post("/link/cluster", {"text": text}).url == "/clusters/link-2/?level=application"
    assert Cluster.named("link-2").components.get(target="node/worker-1").state == "stopped"
    assert client.get("/clusters/link-2/text/").status_code == 200
    assert Cluster.read(other.pk).position == before
    assert not HomeFile.objects.exists()


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("a: [", "line 1"),
        ("colour: red", "unknown setting 'colour'"),
        ("workers: many", "must be an integer"),
        ('members: 1\nworkers: "2"', "line 2: the setting 'workers' must be an integer"),
        ("placement: {a: 1}", "must map names to lists of strings"),
        ("members:\xa01\nworkers: 2", "line 1: this line has a no-break space"),
        ("```yaml\nworkers: 2\n```", "line 1: this line is a Markdown code fence"),
        (f"{SMALL}---\napiVersion: v1\nkind: Pod\nmetadata:\n\tname: tea", "line 7: this line is indented with a tab"),
        ("workers: -1", "a cluster must have"),
        ("workers: 5000", "a link can have at most 200 workers, not 5000"),
        ("autoscale: '300:5000'", "a link can have at most 200 workers, not 300"),
        pytest.param(f"autoscale: '1:5000'\n---\n{POOL}", "at most 200 workers, not 4003", id="pool"),
        pytest.param(DEPLOYMENT, "a link can ask for at most 2000 Pods, not 100000", id="replicas"),
        ("view: </textarea><b>", "unknown view"),
        ("without: [nothing]", "unknown add-on"),
        (f"{SMALL}color: red", "line 3: unknown setting 'color'; remove it"),
        ("script: |\n  > run 1s\n  > run forever", "cluster.yaml:3"),
        pytest.param("script: |\n" + "  > ls\n" * 201, "too many commands", id="long"),
        (f"{SMALL}---\napiVersion: v1\nkind: Pod", "line 4: each object needs metadata"),
        (SMALL + "---\n" + POD.replace("tea, namespace: shop", "<b>tea"), "initial objects, Pod <b>tea: "),
        pytest.param(
            SMALL + "---\n" + POD.replace("namespace: shop", "resourceVersion: '7'"),
            "Pod tea has a resourceVersion, so it was exported from a cluster. To run an export, paste it into “Open your",
            id="export",
        ),
        *(
            pytest.param(f"{SMALL}script: '> {line}'", message, id=line)
            for line, message in (
                ("kill node/worker-9", "cluster.yaml:"),
                (f"{WEB} --replicas=5000", "a link can ask for at most 2000 Pods, not 5000"),
                ("run 99999999s", "did not end within 30 minutes"),
                ("sleep 99999", "did not end within the limit"),
            )
        ),
    ],
)
def test_a_bad_description_gets_a_message_and_keeps_its_text(client, text, message):
    assert client.post("/link/cluster", {"text": text}).url == f"/link/#{cluster_fragment(text)}"
    assert message in unescape(client.get("/link/").text)
    assert not Cluster.objects.exists()


def with_script(*commands, settings=SMALL):
    return f"{settings}script: |\n" + "".join(f"  > {command}\n" for command in commands)


def patch(target, **spec):
    return f"kubectl patch {target} --type=merge -p '{json.dumps({'spec': spec})}'"


@pytest.mark.parametrize(
    ("commands", "number"),
    [
        pytest.param([WEB, "kubectl scale deployment web --replicas=5000"], 5000, id="scale"),
        pytest.param([f"{WEB} --replicas=5000 || true"], 5000, id="create"),
        pytest.param([WEB, f"{patch('deployment web', replicas=5000)}; sleep 60"], 5000, id="patch"),
        pytest.param([f"{WEB} --replicas=5000 --dry-run=client -o yaml | kubectl apply -f -"], 5000, id="apply"),
        pytest.param([WEB, "kubectl autoscale deployment web --min=5000 --max=6000"], 5000, id="autoscale"),
        pytest.param([f"{JOB} | sed 's/^spec:/&\\n  parallelism: 5000/' | kubectl create -f -"], 5000, id="job"),
        pytest.param(
            [
                "kill controller-manager",
                "for n in a b c; do kubectl create deploy $n --image=x --replicas=$((7*100)); done",
            ],
            2100,
            id="sum",
        ),
    ],
)
def test_a_script_is_stopped_by_the_write_that_asks_for_too_many_pods(commands, number, caplog):
    description = parse_description(with_script(*commands))
    with pytest.raises(ScriptFailed, match=f"a link can ask for at most 2000 Pods, not {number}$"):
        metered(LITTLE_WORK, setup.set_up, description, START)
    assert not caplog.records


def test_a_script_is_stopped_by_the_write_that_asks_for_too_many_workers():
    text = with_script(patch("nodepool worker", replicas=300, maxSize=300), settings="autoscale: '1:2'\n")
    with pytest.raises(ScriptFailed, match="a link can have at most 200 workers, not 300"):
        metered(LITTLE_WORK, setup.set_up, parse_description(text), START)


def test_the_limit_counts_each_pod_once_and_only_while_it_is_desired(monkeypatch):
    monkeypatch.setattr(limits, "PODS_MAX", 3)
    text = with_script(
        f"{WEB} --replicas=3",
        "run 5s",
        "kubectl scale deployment web --replicas=0",
        "kubectl scale deployment web --replicas=3",
        "kubectl autoscale deployment web --min=3 --max=4",
        "run 5s",
        "kubectl delete deployment,hpa web",
        "kubectl create job batch --image=busybox:1.36 -- true",
        patch("job batch", parallelism=5000),
        "run 30s",
        f"{WEB} --replicas=3",
    )
    assert setup.set_up(parse_description(text), START)


def test_the_form_keeps_a_refused_text_as_text(client):
    response = client.post("/link/cluster", {"text": "view: </textarea><b>", "is_form": "yes"})
    assert response.status_code == 400
    assert "view: &lt;/textarea&gt;&lt;b&gt;</textarea>" in response.text


def test_a_script_that_computes_too_much_is_stopped(client, monkeypatch):
    monkeypatch.setattr(setup, "WORK_MAX", 100)
    response = client.post("/link/cluster", {"text": f"{SMALL}script: '> run 5s'", "is_form": "yes"})
    assert "too much processor time" in response.text
    assert not Cluster.objects.exists()


def test_a_description_needs_neither_settings_nor_manifests():
    assert parse_description(POD).beginning.workers == 3
    assert parse_description("# A comment.\n---\nautoscale: '1:2'").beginning.workers == 2


def test_on_a_shared_server_a_link_needs_a_login_and_its_user_owns_the_cluster(client, settings):
    settings.IS_SHARED = True
    assert client.post("/link/cluster", {"text": SMALL}).url.startswith("/login/")
    client.force_login(user := User.objects.create_user("ada"))
    client.post("/link/cluster", {"text": SMALL})
    assert Cluster.objects.get().owner == user


def test_the_address_of_a_site_is_checked(monkeypatch):
    for url in ("https://example.edu/k8s", "https://example.edu/k8s/play/"):
        monkeypatch.setenv("CLUSTER_VIZ_SITE_URL", url)
        assert environment.site_url_of("CLUSTER_VIZ_SITE_URL") == "https://example.edu/k8s/"
    monkeypatch.setenv("CLUSTER_VIZ_SITE_URL", "javascript:alert(1)")
    with pytest.raises(SystemExit, match="give a URL"):
        environment.site_url_of("CLUSTER_VIZ_SITE_URL")
