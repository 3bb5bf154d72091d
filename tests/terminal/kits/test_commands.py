"""A course's commands work as printed in a cluster with its kit."""

import shutil

import pytest

from tests.support.terminal.kits.course import CHARTS, COURSE, RAW, REMOTE, chart, with_kit
from tests.support.terminal.kits.transcripts import assert_transcript
from tests.support.terminal.kubectl.programs import Recorder
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

NAMES = "| sed -n 's/^  name: //p' | xargs"


def test_urls():
    with learner_at(with_kit(World(workers=0), COURSE | {"large": "x" * 900_000})) as shell:
        assert_transcript(
            shell,
            (f"kubectl apply -f {RAW}/labs/two.yaml", "configmap/two created\n", 0),
            ("curl -fsSL https://example.com/one.yaml | kubectl create -f -", "configmap/one created\n", 0),
            ("wget -q files.example.com/labs/one.yaml && cmp one.yaml /kit/labs/one.yaml", "", 0),
            (f"curl -s {RAW}/setup.sh | sh; wget -qO- {RAW}/large | wc -c", "ready\n900000\n", 0),
            ("kubectl apply -k 'github.com/acme/course//base?ref=main' -o name | sort", ".*k-one.*k-three\n", 0),
            (f"echo 'resources: [{REMOTE}/base]' > Kustomization; kubectl kustomize {NAMES}", "k-one k-three\n", 0),
            (f"curl -sO {RAW}/none || ls none", "cluster-viz: .*kit has no file none\nls: .*", 2),
            ("wget -q https://example.com/other || echo failed", ".*kit does not have it\nfailed\n", 0),
            ("curl -d a https://example.com/one.yaml || echo failed", ".*can only download.*failed\n", 0),
            ("kubectl apply -f https://other.example.com/a", "error: .*no internet access.*", 1),
            ("touch /kit/a", ".*Read-only file system\n", 1),
        )


def test_git():
    world = with_kit(World(workers=0))
    with learner_at(world) as shell:
        assert_transcript(
            shell,
            ("git status", "fatal: not a git repository.*", 128),
            (f"git clone {REMOTE}-2", "fatal: .*kit does not have it\n", 128),
            (f"git clone -b v1 {REMOTE}", "fatal: .*branch or tag v1.*", 128),
            (f"git clone -qb solved {REMOTE} /tmp/a/b && ls /tmp/a/b | xargs", "kustomization.yaml three.yaml\n", 0),
            (f"git clone {REMOTE} /etc/a", "git: Permission denied\n", 1),
            (f"git clone --depth 1 {REMOTE}.git && course/setup.sh", "Cloning into 'course'.*ready\n", 0),
            ("git clone /kit", "fatal: destination path 'course' already exists.*", 128),
            ("cd course/labs; git pull; git status", "Already up to date.\nnothing to commit.*", 0),
            (
                "echo c >> ä/notes; rm -r ../base; touch new; git status -s",
                r"( D ../base/\S+\n){2} M ä/notes\n\?\? new\n",
                0,
            ),
            ("git diff ä", r"diff --git a/labs/ä/notes .* b\n\+c\n", 0),
            ("seq 2001 > two.yaml; git diff two.yaml; git restore two.yaml", "diff .*up to 2000 lines\n", 0),
            ("git checkout -- ../base; git status -s | wc -l", "2\n", 0),
            ("git checkout solved", "error: .*git clone -b solved URL\n", 1),
            ("git commit", "error: .*not its history\n", 1),
        )
        with_kit(world, COURSE | {"labs/ä/notes": "new", "labs/week2/a": "two\n"})
        assert_transcript(
            shell,
            ("git pull", "error: Your local changes.*\tä/notes\nAborting\n", 1),
            ("git restore .; echo mine > one.yaml; git pull", "Fast-forward\n labs/week2/a\n labs/ä/notes\n", 0),
            ("cat one.yaml week2/a; git status -s", r"mine\ntwo\n M one.yaml\n\?\? new\n", 0),
        )


def test_helm_repositories(settings, tmp_path):
    recorder = Recorder(tmp_path)
    settings.HELM = str(recorder.program)
    with learner_at(with_kit(World(workers=0))) as shell:
        assert_transcript(
            shell,
            ("helm install a acme/web", "Error: repo acme not found\n", 1),
            ("helm repo add a https://other.example.com", "Error: .*kit does not have it\n", 1),
            (f"helm repo add acme {CHARTS}; helm repo update", '"acme" has been added.*from the "acme".*', 0),
            ("helm repo list", rf"NAME\tURL +\nacme\t{CHARTS}\n", 0),
            ("helm search repo web -l | cut -f2 | xargs", "CHART VERSION 1.10.0 1.9.0\n", 0),
            ("helm pull acme/web --version 3", "Error: .*it has: web 1.10.0, web 1.9.0\n", 1),
            ("helm pull acme/web --version '~1.9'; tar tzf web-1.9.0.tgz | head -1", "web/Chart.yaml\n", 0),
            ("helm pull oci://registry.example.com/charts/web --untar; ls web/charts", "cache\n", 0),
            ("rm -r web/charts/*; helm dep list web", r".*cache.*missing\n\n", 0),
            ("mv *.tgz web/charts; helm dep up web; ls web/charts", "Saving 1 charts.*charts\ncache-1.0.0.tgz\n", 0),
            ("helm dep build web && helm dep list web", r".*cache.*ok +\n\n", 0),
            ("sed -i s/1.x/2.x/ web/Chart.yaml; helm dep build web", "Error: the lock file.*", 1),
            (f"helm install a web --repo {CHARTS} --version 1.9.0 2> /dev/null", "", 0),
            ("helm install a ./web --dependency-update", 'Error: .*no chart "cache 2.x".*', 1),
            (f"sed -i 's,{CHARTS},file://{tmp_path},' web/Chart.yaml; helm dep up web", ".*does not exist\n", 1),
            ("helm repo rm acme; helm repo ls", ".*removed.*Error: no repositories to show\n", 1),
        )
    (call,) = recorder.calls()
    assert len(call.args) == 3, "the real Helm must get no flag that makes it use the network"
    assert "1.9.0" in call.read(f"{call.args[2]}/Chart.yaml")


def test_updating_dependencies_keeps_an_archive_that_has_no_repository(settings, tmp_path):
    settings.HELM = str(Recorder(tmp_path).program)
    files = {
        "shop/Chart.yaml": chart("shop", "1.0.0", "cache") + "- {name: web, version: 1.9.0}\n",
        "shop/charts/web-1.9.0.tgz": COURSE["charts/web-1.9.0.tgz"],
    }
    with learner_at(with_kit(World(workers=0), COURSE | files)) as shell:
        result = shell.run("cp -r /kit/shop .; helm dep up shop > /dev/null; ls shop/charts | xargs")
    assert result.out == "cache-1.0.0.tgz web-1.9.0.tgz\n"


@pytest.mark.system
def test_the_real_programs_get_the_kits_files(settings):
    settings.HELM = shutil.which("helm")
    with learner_at(with_kit(World(workers=0)), kubectl=shutil.which("kubectl")) as shell:
        assert_transcript(
            shell,
            (f"helm template a web --repo {CHARTS} {NAMES}", "cache web-1.10.0\n", 0),
            (f"helm template a {CHARTS}/web-1.9.0.tgz -f {RAW}/labs/one.yaml {NAMES}", "old\n", 0),
            (f"cp -r /kit/charts/web .; helm template web --dependency-update {NAMES}", "Sav.*cache web-1.10.0\n", 0),
            (f"kubectl kustomize {REMOTE}/base {NAMES}", "k-one k-three\n", 0),
            (f"kubectl label --local -f {RAW}/labs/two.yaml a=b -o name", "configmap/two\n", 0),
        )
