"""wget and curl."""

import re

import pytest

from tests.support.linux.programs.clients.lan import ALPINE, BUSYBOX, GNU, SILENT, TOOLS, WEB, Lan

NO_INTERNET = "cluster-viz: the simulated cluster has no internet access\n"
NO_CONNECTION = "curl: ({}) Failed to connect to {} after {} ms: Could not connect to server\n"


@pytest.mark.parametrize(
    ("image", "command", "error", "status", "seconds"),
    [
        (BUSYBOX, "wget -qO- absent", "wget: bad address 'absent'\n", 1, 0),
        (BUSYBOX, "wget -qO- example.com", f"{NO_INTERNET}wget: bad address 'example.com'\n", 1, 0),
        (BUSYBOX, "wget -qO- web:81", f"wget: can't connect to remote host ({WEB}): Connection refused\n", 1, 0),
        (BUSYBOX, "wget -qO- -T 2 silent", "wget: download timed out\n", 1, 2),
        (BUSYBOX, "wget -qO- -T 3 web/hang", "wget: download timed out\n", 1, 3),
        (ALPINE, "wget -qO- silent", f"wget: can't connect to remote host ({SILENT}): Operation timed out\n", 1, 127),
        (BUSYBOX, "wget -qO- web/x", "wget: server returned error: HTTP/1.1 404 Not Found\n", 1, 0),
        (BUSYBOX, "wget -qO- web/loop", "wget: too many redirections\n", 1, 0),
        (BUSYBOX, "wget -qO- web/close", "wget: error getting response\n", 1, 0),
        (BUSYBOX, "wget -qO- web/nonsense", "wget: bad header line: nonsense\n", 1, 0),
        (BUSYBOX, "wget -q web; wget -q web", "wget: can't open 'index.html': File exists\n", 1, 0),
        (BUSYBOX, "wget -c web", "cluster-viz: the option -c of wget is not simulated\n", 125, 0),
        (GNU, "wget -nv absent", "wget: unable to resolve host address 'absent'\n", 4, 0),
        (GNU, "wget tcp://web:80", "tcp://web:80: Unsupported scheme 'tcp'.\n", 1, 0),
        (GNU, "wget web:99999", "http://web:99999: Bad port number.\n", 1, 0),
        (GNU, "wget -q web:81", "", 4, 0),
        (GNU, "wget -q -T 2 -t 3 silent", "", 4, 2 + 1 + 2 + 2 + 2),
        (GNU, "wget -q web/x", "", 8, 0),
        (GNU, "wget -q https://web", "", 5, 0),
        (TOOLS, "curl -sS absent", "curl: (6) Could not resolve host: absent\n", 6, 0),
        (TOOLS, "curl -sS web:81", NO_CONNECTION.format(7, "web port 81", 0), 7, 0),
        (TOOLS, "curl -sS 192.0.2.9", NO_INTERNET + NO_CONNECTION.format(7, "192.0.2.9 port 80", 0), 7, 0),
        (TOOLS, "curl -sS silent", NO_CONNECTION.format(28, "silent port 80", 127000), 28, 127),
        (TOOLS, "curl -sS -m 2 silent", "curl: (28) Connection timed out after 2000 milliseconds\n", 28, 2),
        (TOOLS, "curl -s -m 4 web/hang", "", 28, 4),
        (TOOLS, "curl -sSf web/x", "curl: (22) The requested URL returned error: 404\n", 22, 0),
        (TOOLS, "curl -sS web/close", "curl: (52) Empty reply from server\n", 52, 0),
        (TOOLS, "curl -sS web/nonsense", "curl: (1) Received HTTP/0.9 when not allowed\n", 1, 0),
        (TOOLS, "curl -sSL web/loop", "curl: (47) Maximum (50) redirects followed\n", 47, 0),
        (TOOLS, "curl -sf --retry 3 web/busy", "", 22, 1 + 2 + 4),
        (TOOLS, "curl -s https://web", "", 60, 0),
        (TOOLS, "curl -s https://web:80", "", 35, 0),
        (TOOLS, "curl -s --cacert /absent https://web", "", 77, 0),
        (TOOLS, "curl -s web:99999", "", 3, 0),
        (TOOLS, "curl -s -o /absent/file web", "", 23, 0),
    ],
)
def test_each_failure_has_its_message_status_and_delay(image, command, error, status, seconds):
    assert Lan(image).sh(command) == ("", error, status, seconds)


@pytest.mark.parametrize(
    ("image", "command", "output"),
    [
        (BUSYBOX, "wget -qO- http://web.default.svc/moved", "hello\n"),
        (BUSYBOX, "wget -q -P /tmp web && cat /tmp/index.html", "hello\n"),
        (BUSYBOX, "wget -q --spider web", ""),
        (GNU, "cd /tmp; wget -q web/moved web/moved && cat moved.1", "hello\n"),
        (TOOLS, "curl -s web/x", "gone\n"),
        (TOOLS, "curl -sfi web/x || echo $?", "HTTP/1.1 404 Not Found\r\nContent-Length: 5\r\n\r\n22\n"),
        (TOOLS, "curl -sk https://web", "hello\n"),
        (TOOLS, "curl -sI web", "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: 6\r\n\r\n"),
        (TOOLS, r"curl -sLo /dev/null -w '%{http_code} %{num_redirects}\n' web/moved", "200 1\n"),
        (TOOLS, "curl -s -w '%{http_code}' web:81 || true", "000"),
        (TOOLS, f"curl -s --resolve shop.test:80:{WEB} shop.test", "hello\n"),
        (TOOLS, "curl -s 'web/?[1-3]'", "hello\n" * 3),
    ],
)
def test_output(image, command, output):
    assert Lan(image).sh(command) == (output, "", 0, 0)


def test_curl_sends_what_its_options_describe():
    out, *_ = Lan(TOOLS).sh("echo b=2 | curl -s -u me:pw -H 'Host: shop' -H 'Accept:' -X PUT -d a=1 -d @- web/echo")
    assert out.split("\r\n") == [
        *("PUT /echo HTTP/1.1", "Host: shop", "Authorization: Basic bWU6cHc=", "User-Agent: curl/8.14.1"),
        *("Content-Length: 7", "Content-Type: application/x-www-form-urlencoded", "", "a=1&b=2"),
    ]


def test_wget_reports_its_progress():
    assert Lan().sh("wget -O- web")[1].split("\n") == [
        f"Connecting to web ({WEB}:80)",
        "writing to stdout",
        "-                    100% |********************************|     6  0:00:00 ETA",
        "written to stdout",
        "",
    ]
    assert f"Connecting to web (web)|{WEB}|:80... connected.\nHTTP request sent" in Lan(GNU).sh("wget -O- web")[1]


def test_a_silent_name_server_takes_the_resolvers_timeout():
    lan = Lan(ALPINE)
    lan.network.has_dns = False
    assert lan.sh("wget -qO- web") == ("", "wget: bad address 'web'\n", 1, 5)


@pytest.mark.parametrize("command", ["curl -sS web/endless", "wget -qO- web/endless", "curl 'web/[1-999999999]'"])
def test_endless_input_meets_a_limit(command):
    out, error, status, _ = Lan(TOOLS).sh(command)
    assert (out, "cluster-viz:" in error, bool(status)) == ("", True, True)


@pytest.mark.parametrize("url", ["", "://", "http://", "a:b@", "http://[::1]/", "web:²", "x" * 5000, "a..b"])
def test_a_malformed_url_fails(url):
    assert Lan(TOOLS).client.exec("curl", "-s", url).status in (1, 3, 6)
    assert Lan(GNU).client.exec("wget", "-q", "-t1", url).status in (1, 4)


def test_ab_counts_more_requests_than_it_sends():
    lan = Lan(TOOLS)
    out, _, status, _ = lan.sh("ab -n 5000 -c 2 http://web/")
    assert (status, re.search(r"Complete requests: +(\d+)", out)[1]) == (0, "5000")
    assert lan.server.log().count("GET") < 20
    assert sum(each.weight for each in lan.network.exchanges) == 5000
