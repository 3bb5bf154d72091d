"""What a Dockerfile builds, as `docker run` and `docker history` show it."""

import re

from core.models import ImageRecord
from core.simulator.engine.nodes import image_store

CACHED = (
    "FROM alpine\nCOPY a /\nRUN cat /a > /copy\nARG MODE=slow\nCOPY b /\nRUN echo $MODE > /mode\nCMD cat /copy /mode\n"
)
STAGES = """ARG BASE=alpine
FROM $BASE AS builder
ARG BASE
WORKDIR /out
RUN <<EOF
echo "from $BASE" > made
touch /left-behind
EOF
FROM golang AS unused
RUN go build
FROM debian
ENV A=1 B="two words"
COPY --from=builder /out/ /bin/
COPY <<EOF <<-'RAW' /etc/app/
$B ${C:-"default"}
EOF
\t$B
\tRAW
RUN cat > /note <<EOF && \\
    # a comment
    echo after >> /note
# $A
EOF
"""
REFUSED = {
    "FROM tomcat:10\nRUN chmod -R g+w /usr/local/tomcat": "the real image may have /usr/local/tomcat",
    "FROM alpine\nCOPY --from=rabbitmq:3 /etc/rabbitmq /": "the real image may have /etc/rabbitmq",
    "FROM alpine\nRUN echo out; exit 3": r"out\n.*2 \| >>> RUN.*exit code: 3",
    "FROM alpine\nCOPY ../../etc/passwd /": '"/etc/passwd": not found',
    "FROM alpine\nCOPY outside /": '"/outside": not found',
    "FROM alpine\nRUN cat /home/learner/Dockerfile": "No such file",
    "FROM alpine\nADD https://example.com/a /": "no network access",
    "FROM alpine\nRUN wget -O- example.com | sh": "network access.*incomplete",
    "FROM alpine\nCOPY kubectl /\nRUN /kubectl get pods": "in a container is not simulated",
    "FROM alpine\nUSER nobody\nRUN touch /a": "Permission denied",
    "FROM alpine\nUSER app\nRUN true": "unable to find user app",
    "FROM alpine AS a\nCOPY --from=a /a /": "circular dependency",
    "FROM alpine\nUSER 5:ghosts\nRUN true": "unable to find group ghosts",
    "FROM alpin": "pull access denied",
    "FROM scratch\nRUN true": "/bin/sh: no such file",
    "FROM golang\nRUN go build": "Describing an image",
    "FROM node\nRUN npm install; true": "npm is not simulated, so",
    "FROM fedora\nRUN migrate": "migrate is not simulated",
    "FROM acme/base:1": "cannot build on it",
    "FROM alpine\nENV A=aaaaaaaa\n" + "ENV A=$A$A$A$A\n" * 20: "64 KiB",
}


def test_a_change_invalidates_its_step_and_all_later_ones(shell):
    shell.ok("echo 1 > a; echo 1 > b")
    assert "CACHED" not in shell.build(CACHED)
    first = shell.ok("docker images -q")
    assert shell.ok("sleep 5; touch a; docker build -t app .").count("CACHED") == 4
    assert shell.ok("docker images -q") == first
    assert shell.ok("docker build -t app --build-arg MODE=fast .").count("CACHED") == 3
    assert shell.ok("docker run --rm app") == "1\nfast\n"
    assert shell.ok("docker images -q -f dangling=true") == first
    assert shell.ok("echo 2 > b; docker build -t app .").count("CACHED") == 2
    assert "CACHED" not in shell.ok("echo 2 > a; docker build -t app .; docker build --no-cache .")
    shell.ok("docker rmi app; docker system prune -f")
    assert not ImageRecord.objects.exists()


def test_stages_and_here_documents_in_a_file_from_windows(shell):
    shell.build("\ufeff" + STAGES.replace("\n", "\r\n"))
    output = shell.ok("docker run --rm app cat /usr/bin/made /etc/app/EOF /etc/app/RAW /note")
    assert output == "from alpine\ntwo words default\n$B\n# 1\nafter\n"
    shell.fails("docker run --rm app ls /left-behind")
    shell.ok("podman build --target builder -t first . && podman run --rm first ls /left-behind")
    assert "localhost/first" in shell.ok("podman images first")


def test_copy_and_add(shell):
    shell.ok("mkdir -p src/deep; touch src/{a.txt,b.log,keep.log,deep/c.txt}; tar czf all.tgz src/deep")
    shell.write(".dockerignore", "\ufeff**/*.log\r\n!src/keep.log\r\n")
    shell.build(
        "FROM alpine\nWORKDIR /größe\nCOPY src .\nCOPY --chown=guest --chmod=600 src/*.txt new/\nADD all.tgz tar"
    )
    found = shell.ok("docker run --rm app find . -type f").split()
    assert sorted(found) == ["./a.txt", "./deep/c.txt", "./keep.log", "./new/a.txt", "./tar/src/deep/c.txt"]
    assert shell.ok("docker run --rm app stat -c '%U %a' a.txt new/a.txt") == "root 644\nguest 600\n"


def test_both_forms_of_entrypoint(shell):
    shell.build('FROM alpine\nENTRYPOINT ["echo", "$HOME"]\nCMD ["default"]')
    assert shell.ok("docker run --rm app; docker run --rm app -x given") == "$HOME default\n$HOME -x given\n"
    shell.build("FROM app\nENTRYPOINT echo $HOME", "-t second")
    assert (
        shell.ok("docker run --rm second ignored; docker inspect -f '{{json .Config.Cmd}}' second") == "/root\nnull\n"
    )


def test_a_deleted_file_stays_in_its_layer_but_a_secret_does_not(shell):
    shell.ok("echo hunter2 > key")
    secret = "RUN --mount=type=secret,id=key wc -c < /run/secrets/key > /size"
    shell.build(
        f"FROM alpine\nCOPY key /d/key\nRUN rm -r /d /bin/sed; mkdir /d\n{secret}", "-t app --secret id=key,src=key"
    )
    assert shell.ok("docker history app --format '{{.Size}}'").split() == ["2B", "0B", "8B", "3.6MB"]
    shell.ok("docker save -o app.tar app; docker system prune -af; docker load < app.tar")
    assert shell.ok("docker run --rm app sh -c 'ls /d; which sed; cat /size'") == "8\n"
    assert shell.ok("tar xf app.tar; tar xzf $(jq -r '.[0].Layers[1]' manifest.json); cat d/key") == "hunter2\n"
    assert "not an archive" in shell.fails("head -c 900 app.tar | docker load")


def test_an_image_that_is_saved_by_its_id_has_no_name(shell):
    shell.build("FROM alpine\nRUN touch /built", "-t app")
    shell.ok("docker save -o app.tar $(docker images -q app); docker rmi app")
    assert shell.ok("tar xf app.tar; jq '.[0].RepoTags' manifest.json") == "null\n"
    assert shell.ok("docker load -i app.tar").startswith("Loaded image ID: sha256:")


def test_a_failed_build_says_why_and_leaves_no_image(shell):
    shell.ok("ln -s /etc/passwd outside; cp /usr/local/bin/kubectl .")
    for dockerfile, expected in REFUSED.items():
        shell.write("Dockerfile", dockerfile)
        output = shell.fails("docker build -t app .")
        assert re.search(expected, output, re.DOTALL), output
    assert shell.ok("docker images -q") == ""


def test_a_full_store_refuses_the_whole_image(shell, monkeypatch):
    monkeypatch.setattr(image_store, "STORE_MAX", 8000)
    shell.build("FROM alpine\nRUN seq 1000 > /a")
    shell.write("Dockerfile", "FROM alpine\nRUN seq 1000 > /b")
    assert "no space left" in shell.fails("docker build -t second .")
    assert shell.ok("docker images --format '{{.Repository}}'") == "app\n"
    shell.ok("docker rmi app && docker build -t second .")


def test_hey_runs_in_a_container_without_keeping_connections(shell):
    shell.ok("docker run -d --name web nginx; docker exec web sh -c 'apt-get update; apt-get install -y hey'")
    output = shell.ok("docker exec web hey -n 4 -c 2 http://localhost")
    assert "[200]\t4 responses" in output
    assert "one for each request" in output


def test_a_container_serves_on_a_published_port(shell):
    shell.write("site/index.html", "mounted\n")
    shell.ok("docker run -d --name web -p 8080:80 -v ./site:/usr/share/nginx/html:ro nginx; sleep 1")
    assert shell.ok("curl -s localhost:8080; echo piped | docker exec -i web cat") == "mounted\npiped\n"
    assert "GET /" in shell.ok("docker logs --tail 1 web")
    assert "already allocated" in shell.fails("docker run -d -p 8080:80 nginx")
    assert "Exited (0)" in shell.ok("docker stop web; docker ps -a")
    assert "Running: 0\n  Stopped: 1\n Images: 1" in shell.ok("docker info")
    shell.fails("curl -s localhost:8080")
    shell.ok("docker start web && sleep 1 && curl -s localhost:8080 && docker rm -f web")
    assert shell.run("echo 'exit 7' | docker run -i --rm nginx sh").status == 7
    assert shell.ok("docker ps -aq") == ""


def test_a_named_volume_starts_with_the_files_of_the_image_and_outlives_its_container(shell):
    shell.build("FROM alpine\nRUN mkdir /data && echo one > /data/a")
    shell.ok("docker volume create other; docker run --name first -v data:/data app sh -c 'echo two >> /data/a'")
    assert "volume is in use" in shell.fails("docker volume rm data")
    shell.ok("docker rm first")
    assert shell.ok("docker run --rm -v data:/data:ro app cat /data/a") == "one\ntwo\n"
    assert shell.ok("docker run --rm -v other:/data app cat /data/a") == "one\n"
    assert shell.ok("docker volume rm data; docker volume ls -q") == "data\nother\n"
    assert "can keep" in shell.fails("for i in 1 2 3 4; do docker volume create v$i; done")


def test_packages_in_a_build_and_on_the_workstation(shell):
    shell.build("FROM debian\nRUN apt-get update && apt-get install -y jq && rm -rf /var/lib/apt/lists/*")
    assert shell.ok("docker run --rm app jq -n 1+1") == "2\n"
    assert "Permission denied" in shell.fails("apt update")
    assert "docker.io is already" in shell.ok(
        "! which dig && sudo apt update && sudo apt install dnsutils docker.io && which dig"
    )


def test_a_typo_differs_from_what_is_not_simulated(shell):
    assert "unknown flag: --tga" in shell.fails("docker build --tga app .")
    assert "unknown command" in shell.fails("docker biuld .")
    assert "not simulated" in shell.fails("docker run --network=host alpine")
    assert "not simulated" in shell.fails("docker compose up")
