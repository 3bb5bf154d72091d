"""A missing file gets a notice if the real image may have or create it, and otherwise only the plain error."""

import pytest

from tests.support.linux.kernel.node import Node
from tests.support.world import World

NOTICE = "cluster-viz: "
PATHS = {
    # image → paths that the catalog omits, and a learner's own
    "tomcat:10": ("/usr/local/tomcat /opt/java/openjdk", "/app/a /tmp/a /usr/local/tomcat/webapps/shop.war"),
    "php:apache": ("/usr/local/etc/php/php.ini-production /etc/apache2/mods-enabled", "/var/www/html/index.php"),
    "rabbitmq:3": ("/etc/rabbitmq", "/etc/config/rabbitmq.conf /etc/rabbitmq/does-not-exist"),
    "nginx": ("/etc/nginx/uwsgi_params /etc/apt", "/etc/nginx/ssl/a.crt /usr/share/nginx/html/a /etc/nginx/conf.d/a"),
    "httpd": ("/usr/local/apache2/conf/extra/httpd-ssl.conf", "/usr/local/apache2/conf/htpd.conf"),
    "postgres": ("/usr/share/postgresql", "/var/lib/postgresql/data/backup.sql"),
    "redis": ("/etc/login.defs", "/usr/local/etc/redis/redis.conf /data/dump.rdb"),
    "alpine": ("/etc/apk/repositories", "/etc/apt /etc/config /opt/a"),
    "busybox": ("/etc/shadow", "/data/a /etc/foo /usr/share/a /opt a"),
    "acme/shop:1": ("/etc/shop.ini", "/tmp/a /no/such/file /etc/paswd"),
}
COMMANDS = (
    "cat @; ls @; ls @ /; chmod -R g+w @; chown 1 @; cp @ /tmp; cp -r @ /tmp/b; cp /etc/passwd @/a; mv @ /tmp/b; rm @; "
    "cd @; . @; sh @; wc < @; echo > @/a; sed -i s/a/b/ @; grep -r a @; head @; tail @; find @; stat @; du @; touch @/a; "
    "mkdir @/a; ln -s /tmp @/a; tar cf /tmp/t @; awk 1 @; echo | tee @/a; diff @ /etc/passwd; @/bin/version.sh"
)


@pytest.mark.parametrize("image", PATHS)
def test_only_a_file_of_the_real_image_gets_a_notice(image):
    box = Node().idle(image)
    omitted, own = map(str.split, PATHS[image])
    assert [path for path in omitted + own if NOTICE in box.exec("cat", path).err] == omitted


@pytest.mark.parametrize(("path", "has_notice"), [("/usr/local/tomcat", True), ("/srv/shop", False)])
def test_every_tool_decides_alike(path, has_notice):
    box = Node().idle("tomcat:10")
    results = {line: box.sh(line.replace("@", path)) for line in COMMANDS.split("; ")}
    assert not {line: each for line, each in results.items() if not each.status or (NOTICE in each.err) != has_notice}


def test_a_deleted_file_gets_the_plain_error():
    result = Node().idle("httpd").sh("rm -r conf; cat conf/httpd.conf")
    assert result.err == "cat: conf/httpd.conf: No such file or directory\n"


@pytest.mark.django_db(transaction=True)
def test_a_probe_that_needs_the_real_program_names_the_simulator():
    def probe(*command, **container):
        return {"readinessProbe": {"exec": {"command": list(command)}}, **container}

    explained = {
        "cat": probe("cat", "/tmp/ready"),
        "test": probe("/bin/sh", "-c", "test -f /work/ready"),
        "process": probe("pgrep", "java"),
        "response": probe("sh", "-c", "curl -s localhost:8080/health | grep -q UP"),
        "catalog": probe("test", "-d", "/etc/rabbitmq", image="rabbitmq:3"),
    }
    plain = {
        "own-script": probe("cat", "/tmp/ready", command=["sleep", "999"]),
        "own-key": probe("cat", "/config/ready"),
        "false": probe("false"),
        "nginx": probe("cat", "/tmp/ready", image="nginx"),
    }
    world = World(workers=1)
    volumes = [{"name": "work", "emptyDir": {}}, {"name": "config", "configMap": {"name": "kube-root-ca.crt"}}]
    mounts = [{"name": each["name"], "mountPath": f"/{each['name']}"} for each in volumes]
    for name, fields in (explained | plain).items():
        container = {"name": "c", "image": "acme/shop:1", "volumeMounts": mounts, **fields}
        spec = {"containers": [container], "volumes": volumes}
        world.create("pods", {"metadata": {"namespace": "default", "name": name}, "spec": spec})
    world.run(25)
    failures = [each for each in world.all("events") if each["reason"] == "Unhealthy"]
    found = {(each["involvedObject"]["name"], NOTICE in each["message"]) for each in failures}
    assert found == {(name, name in explained) for name in explained | plain}
