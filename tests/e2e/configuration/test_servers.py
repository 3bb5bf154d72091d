"""The settings of nginx, Redis and CoreDNS."""

import pytest

from core.lib.kubeadm.addons import COREFILE
from core.linux.programs.coredns.config import load
from core.linux.programs.coredns.corefile import CorefileError
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.control_plane.coredns import RESTART_DNS, resolvers, run, set_corefile, with_a_client
from tests.support.linux.programs.servers.client import get, ports
from tests.support.linux.programs.servers.redis_cli import cli

SITE = "/etc/nginx/conf.d/default.conf"
NGINX = {
    "gzip yes;": 'invalid value "yes" in "gzip" directive, it must be "on" or "off"',
    "gzip on; gzip on;": '"gzip" directive is duplicate',
    "gzip_comp_level 10;": "value must be between 1 and 9",
    "keepalive_timeout abc;": '"keepalive_timeout" directive invalid value',
    "ssl_protocols TLSv1.4;": 'invalid value "TLSv1.4"',
    "worker_connections 5;": '"worker_connections" directive is not allowed here',
    "limit_req zone=one;": 'zero size shared memory zone "one"',
    "limit_req zone=one brust=5;": 'invalid parameter "brust=5"',
    "proxy_buffer_size 128k;": '"proxy_busy_buffers_size" must be less than the size of all "proxy_buffers"',
    "fastcgi_parm a b;": 'unknown directive "fastcgi_parm"',
}
REDIS = {
    "--loglevel info": "argument(s) must be one of the following: debug, verbose, notice, warning",
    "--timeout abc": "argument couldn't be parsed into an integer",
    "--databases 0": "argument must be between 1 and 2147483647 inclusive",
    "--logfile /absent/log": "Can't open the log file: No such file or directory",
}
COREDNS = {
    "cache 0": "plugin/cache: cache TTL can not be zero or negative: 0",
    "cache {\nsucess 10\n}": "plugin/cache: Corefile:17 - Error during parsing",
    "health 8080": "plugin/health: address 8080: missing port in address",
    "bufsize 10": "plugin/bufsize",
    "forward a 192.0.2.1 {\npolicy best\n}": "unknown policy 'best'",
    "rewrite name regex a(?=b) c": "invalid regex matching pattern",
}


@pytest.mark.parametrize("line", NGINX)
def test_nginx_rejects_an_invalid_directive(line):
    _, error, status = Node().idle("nginx", files={SITE: f"server {{ {line} }}"}).exec("nginx", "-t")
    assert (NGINX[line] in error, status) == (True, 1)


def test_nginx_names_the_valid_directives_that_it_ignores():
    site = """limit_req_zone $binary_remote_addr zone=one:10m rate=1r/s;
        server { limit_req zone=one burst=5 nodelay; sendfile on; auth_delay 1m30s; }"""
    server = Node().start("nginx", files={SITE: site})
    assert ports(server) == [80]
    (notice,) = server.task.state.notices
    assert notice.endswith("no effect in the simulator: limit_req_zone, limit_req, auth_delay")


def test_a_proxied_location_redirects_its_name_without_the_slash():
    site = "server { location /api/ { proxy_pass http://127.0.0.1:81; } location /b/ { return 200; } }"
    server = Node().start("nginx", files={SITE: site})
    response = get(server, "/api?a=1")
    assert (response.status, response.header("Location")) == (301, "http://web/api/?a=1")
    assert get(server, "/b").status == 404


@pytest.mark.parametrize("arguments", REDIS)
def test_redis_rejects_an_invalid_setting(arguments):
    assert REDIS[arguments] in Node().start("redis", args=tuple(arguments.split())).log()


@pytest.mark.parametrize(
    ("commands", "end"),
    [
        ("lpop l 2", "a\nb"),
        ("rpop l 2\nlrange l 0 -1", "c\nb\na"),
        ("expire l 10 nx\nexpire l 5 gt\nttl l", "1\n0\n10"),
        ("config set maxmemory 1kb save ''\nconfig get port maxmemory", "1024\nport\n6379"),
        ("config set timeout abc", "argument couldn't be parsed into an integer"),
        ("auth secret", "Are you sure your configuration is correct?"),
    ],
)
def test_redis_commands_take_their_optional_arguments(commands, end):
    assert cli(Node().start("redis"), stdin=f"rpush l a b c\n{commands}\n").rstrip().endswith(end)


@pytest.mark.parametrize("lines", COREDNS)
def test_coredns_rejects_an_invalid_plugin(lines):
    with pytest.raises(CorefileError) as raised:
        load("Corefile", COREFILE.replace("cache 30", lines), resolvers)
    assert COREDNS[lines] in str(raised.value)


def test_a_rewrite_uses_go_patterns_and_renames_the_answer_only_on_request(db):
    world = with_a_client()
    rules = r"""cache 60
        rewrite name regex b(\d+)\.old\.test b{1}.new.test
        rewrite name suffix .auto.test .new.test answer auto
        rewrite stop {
            name regex (.*)\.named\.test {1}.new.test
            answer name (.*)\.new\.test {1}.named.test
        }
        hosts {
            192.0.2.7 b12.new.test
        }"""
    set_corefile(world, "cache 30", rules)
    run(world, RESTART_DNS)
    for asked, answered in (("old", "new"), ("auto", "auto"), ("named", "named")):
        assert f"Name:\tb12.{answered}.test" in run(world, f"kubectl exec client -- nslookup b12.{asked}.test.")
    notices = {each["message"] for each in world.all("events") if each["reason"] == "NotSimulated"}
    assert notices == {"these settings have no effect in the simulator: the TTL of cache"}
