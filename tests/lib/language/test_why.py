"""Why-answers, bills, the control API, the editor and the terminal in German.

Each case of tests/analysis/why is asked in German, too (`tests/support/analysis/why/asked.py`); here stand the sentences
whose grammar is at stake.
"""

import pytest

from core.analysis.incidents.impact.first_detection import actor_name
from core.analysis.incidents.impact.summary import ASPECTS, noticed
from core.analysis.why.chains import ask
from core.lib.language import speaking
from core.terminal.kubectl.examples import examples
from core.terminal.kubectl.manifest.checking import check
from tests.support.analysis.why.asked import told
from tests.support.builders import make_node, make_pod
from tests.support.lib.language.english import english_in, is_english
from tests.support.terminal.workstation.learner import learner_at
from tests.support.web.dashboard.fixtures import fresh_process  # noqa: F401
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

GERMAN = {"Accept-Language": "de"}


def why(address, *objects, **around):
    with speaking("de"):
        return told(ask(scene(*objects, **around), address))


def test_pod_is_called_by_its_gender_and_case():
    pod = make_pod("web").obj()
    assert "Für den Pod wird kein Node gewählt, denn der Scheduler ist seit 1 min gestoppt." in why(
        "pod/default/web", pod, states={"scheduler": "stopped"}
    )
    pod["spec"]["schedulerName"] = "other"
    assert why("pod/default/web", pod).startswith(
        "Warum steht er auf Pending? [fails] Er verlangt den Scheduler other, daher ignoriert ihn der "
        "Standard-Scheduler."
    )


def test_reason_goes_by_its_name():
    objects = make_pod("web").on("worker-1").obj(), make_node("worker-1").obj()
    text = why("pod/default/web", *objects, states={"kubelet/worker-1": "paused"})
    assert "worker-1 antwortet nicht. [fails] Das Kubelet auf worker-1 ist seit 1 min angehalten." in text


@pytest.mark.parametrize(
    ("actor", "says"),
    [
        ("system:node:worker-1", "vom Kubelet auf worker-1"),
        ("system:serviceaccount:kube-system:node-controller", "vom node-controller"),
        ("etcd-1", "von etcd-1"),
    ],
)
def test_bill_is_in_the_language_of_who_reads_it_whoever_made_it(actor, says):
    with speaking("de"):
        bill = {"noticed": {"after": 1.5, "who": actor_name(actor)}}
        assert noticed(bill) == f"nach 1,5 s, {says}"
    assert noticed(bill) == f"after 1.5 s, by {actor_name(actor).replace('kubelet of', 'kubelet on')}"


@pytest.mark.parametrize(
    ("waited", "says"), [(1, "1 wurde um 0,5 s verzögert"), (2, "2 wurden um bis zu 0,5 s verzögert")]
)
def test_every_aspect_of_a_bill(waited, says):
    bill = {
        "until": 90,
        "noticed": None,
        "missing": {"back": 4.2, "worst": [{"of": "default/web", "there": 3, "wanted": 4}]},
        "moved": [],
        "services": [{"service": "web", "failing": 1, "pieces": [{"start": 0, "end": 4, "answering": 3, "listed": 4}]}],
        "requests": {"seen": 1, "failed": 0, "answered": 9, "waited": waited, "longest": 0.5},
        "writes": {"acknowledged": 9, "lost": []},
    }
    with speaking("de"):
        assert [aspect.describe(bill) for aspect in ASPECTS] == [
            "nicht innerhalb von 1 min 30 s",
            "nach 4,2 s; bis dahin nicht verfügbar: 1 von 4 Pods von default/web",
            "keine",
            "25 % der Verbindungen zu web, 4 s lang (aus den Endpoints geschätzt)",
            f"0 von 9; {says}",
            "keiner von 9, laut den etcd-Logs",
        ]


def test_examples_differ_in_their_remarks_alone():
    with speaking("de"):
        german = examples()
        assert check("a: b")[0].message.startswith(
            "das ist kein Kubernetes-Objekt: apiVersion und kind sind erforderlich"
        )
    for one, other in zip(german, examples(), strict=True):
        remark, _, manifest = one.text.partition("\n")
        assert remark not in other.text
        assert other.text.endswith(manifest)


@pytest.mark.django_db
def test_page_about_the_control_api(client):
    assert english_in(client.get("/api/docs", headers=GERMAN).text) == []
    assert "List the clusters" in client.get("/api/docs").text


REQUESTS = (
    ("", {"name": "a b"}),
    ("", {"colour": "red"}),
    ("/other/faults", {}),
    ("/lab/else", {}),
    ("/lab/status", {}),
    ("/lab/faults", {"verb": "tickle"}),
    ("/lab/faults", {"verb": "kill", "target": "unicorn"}),
    ("/lab/faults", {"verb": "kill", "target": "scheduler"}),
    ("/lab/faults", {"verb": "kill", "target": "scheduler"}),
    ("/lab/clock/step", {}),
    ("/lab/clock/speed", {"speed": -1}),
    ("/lab/clock/speed", {"speed": 0.5}),
    ("/lab/admission", {"plugin": "Unicorn", "on": True}),
    ("/lab/admission", {"plugin": "AlwaysPullImages", "on": True}),
    ("/lab/programmes", {"text": "tickle\nscratch"}),
    ("/lab/programmes", {"target": "rolling-members"}),
    ("/lab/fork", {"name": "lab"}),
)


@pytest.mark.django_db(transaction=True)
def test_control_api_answers_in_the_language_of_the_request(client):
    World("lab")
    answers = [
        client.post(f"/api/clusters{path}", body, "application/json", headers=GERMAN).json() for path, body in REQUESTS
    ]
    texts = [answer.get("error") or answer["message"] for answer in answers]
    assert list(filter(is_english, texts)) == []
    assert "die Uhr wurde auf 0,5× gestellt" in texts


@pytest.mark.django_db(transaction=True)
def test_terminal_speaks_of_itself_in_german_and_as_kubectl_in_english():
    own = ("kubectl", "kubectl get pods -o xml", "kubectl top", "help", "crictl ps", "nano a b")
    with speaking("de"), learner_at(World("lab")) as shell:
        assert list(filter(is_english, (shell.run(line).out for line in own))) == []
        assert shell.run("kubectl get pods").out == "No resources found in default namespace.\n"
