"""nc, telnet, the DNS tools, ping, and the tools that show interfaces and sockets."""

import pytest

from tests.support.linux.programs.clients.lan import BUSYBOX, SILENT, TOOLS, WEB, Lan

FULL = "web.default.svc.cluster.local"
BIND = "Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\n"
OLD = "Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n\n"


@pytest.mark.parametrize(
    ("image", "command", "result"),
    [
        (BUSYBOX, "nc -z web 80", ("", "", 0, 0)),
        (BUSYBOX, "nc -z web 81", ("", "", 1, 0)),
        (BUSYBOX, "nc -z absent 80", ("", "nc: bad address 'absent'\n", 1, 0)),
        (BUSYBOX, "nc -zv -w 2 silent 80", ("", f"nc: silent ({SILENT}:80): Connection timed out\n", 1, 2)),
        (TOOLS, "nc -zv web 80", ("", f"Connection to web ({WEB}) 80 port [tcp/http] succeeded!\n", 0, 0)),
        (TOOLS, "nc -z web 78-82", ("", "", 0, 0)),
        (TOOLS, "nc -zu silent 53", ("", "", 0, 0)),
        (BUSYBOX, r"printf 'GET /x HTTP/1.0\r\n\r\n' | nc web 80 | tail -n 1", ("gone\n", "", 0, 0)),
        (BUSYBOX, "telnet web 81", ("", f"telnet: can't connect to remote host ({WEB}): Connection refused\n", 1, 0)),
        (BUSYBOX, "telnet web 80", ("Connected to web\nConnection closed by foreign host\n", "", 1, 0)),
        (TOOLS, "nslookup web", (f"{BIND}Name:\t{FULL}\nAddress: {WEB}\n\n", "", 0, 0)),
        (TOOLS, "nslookup absent", (f"{BIND}** server can't find absent: NXDOMAIN\n\n", "", 1, 0)),
        ("busybox:1.28", "nslookup web.default", (f"{OLD}Name:      web.default\nAddress 1: {WEB} {FULL}\n", "", 0, 0)),
        ("busybox:1.28", "nslookup absent", (OLD, "nslookup: can't resolve 'absent'\n", 1, 0)),
        (TOOLS, "dig +short web", ("", "", 0, 0)),
        (TOOLS, "dig +short +search +tcp web", (f"{WEB}\n", "", 0, 0)),
        (TOOLS, f"dig +short -x {WEB}", (f"{FULL}.\n", "", 0, 0)),
        (TOOLS, f"dig +short SRV _http._tcp.{FULL}", (f"0 100 80 {FULL}.\n", "", 0, 0)),
        (TOOLS, f"dig +noall +answer {FULL}", (f"{FULL}.\t30\tIN\tA\t{WEB}\n", "", 0, 0)),
        (TOOLS, "dig +trace web", ("", "cluster-viz: the option +trace of dig is not simulated\n", 125, 0)),
        (TOOLS, "host web", (f"{FULL} has address {WEB}\n", "", 0, 0)),
        (TOOLS, "host absent", ("Host absent not found: 3(NXDOMAIN)\n", "", 1, 0)),
        (TOOLS, "getent hosts web client absent", (f"{WEB}      {FULL}\n10.244.1.3      client\n", "", 2, 0)),
        (TOOLS, "getent passwd 0 | cut -d: -f1", ("root\n", "", 0, 0)),
        (BUSYBOX, "ip route | head -n 1", ("default via 10.244.1.1 dev eth0\n", "", 0, 0)),
        (BUSYBOX, "ip link set eth0 down", ("", "ip: SIOCSIFFLAGS: Operation not permitted\n", 2, 0)),
    ],
)
def test_result(image, command, result):
    assert Lan(image).sh(command) == result


def test_the_nslookup_of_busybox_fails_although_one_search_domain_has_the_name():
    out, _, status, _ = Lan().sh("nslookup web")
    assert (f"Address: {WEB}" in out, "can't find web.cluster.local: NXDOMAIN" in out, status) == (True, True, 1)
    assert Lan().sh(f"nslookup {FULL}")[2] == 0


def test_dig_shows_the_status_and_gives_up_on_a_silent_server():
    lan = Lan(TOOLS)
    assert "status: NXDOMAIN" in lan.sh("dig absent.cluster.local")[0]
    out, _, status, seconds = lan.sh(f"dig @{SILENT} +time=2 web")
    assert (out.count("timed out"), status, seconds) == (3, 9, 6)


def test_ping_counts_replies():
    out, _, status, seconds = Lan().sh("ping -c 3 web")
    assert ("3 packets transmitted, 3 packets received, 0% packet loss" in out, status, seconds) == (True, 0, 2)
    out, _, status, seconds = Lan(TOOLS).sh("ping -c 2 -W 3 silent")
    assert ("2 packets transmitted, 0 received, 100% packet loss" in out, status, seconds) == (True, 1, 4)
    assert Lan().sh("ping -w 3 silent")[2:] == (1, 3)


@pytest.mark.parametrize(
    "script",
    [
        r"while true; do printf 'HTTP/1.1 200 OK\r\n\r\nhi\n' | nc -l -p 8080; done",
        r"""nc -lk -p 8080 -e sh -c 'read line; printf "HTTP/1.1 200 OK\r\n\r\nhi\n"'""",
    ],
)
@pytest.mark.parametrize("idle", range(3))
def test_nc_serves_one_request_after_another(script, idle):
    lan = Lan()
    for _ in range(idle):  # the ids of the containers decide which of them runs first
        lan.add()
    server = lan.add(script=script)
    assert lan.sh(f"for i in 1 2 3; do wget -qO- {server.address}:8080; done") == ("hi\n" * 3, "", 0, 0)


def test_nc_listens_for_one_connection_and_prints_what_it_gets():
    lan = Lan()
    server = lan.add(script="nc -l -p 9000; echo ended $?")
    assert lan.sh(f"echo hello | nc {server.address} 9000; sleep 1; nc -z {server.address} 9000")[2] == 1
    assert server.log() == "hello\nended 0\n"


@pytest.mark.parametrize(
    ("command", "text"),
    [
        ("netstat -tlnp", "0.0.0.0:9000            0.0.0.0:*               LISTEN      1/nc"),
        ("ss -tln", "LISTEN 0      0               0.0.0.0:9000"),
        ("ip addr show eth0", "inet 10.244.1.4/24 brd 10.244.1.255 scope global eth0"),
        ("ifconfig", "inet addr:10.244.1.4  Bcast:10.244.1.255  Mask:255.255.255.0"),
        ("route -n", "0.0.0.0         10.244.1.1      0.0.0.0         UG"),
    ],
)
def test_a_pod_sees_its_interfaces_and_sockets(command, text):
    assert text in Lan().add(TOOLS, "exec nc -lk 9000").sh(command).out


@pytest.mark.parametrize(
    ("command", "status"),
    [
        *((f"nc -z {option} web 80", 0) for option in ("-t", "-d", "-C", "-i 1", "-s 10.244.1.3")),
        ("nc -z -s 10.244.1.99 web 80", 1),
        ("nc -l 81 >got & sleep 1; echo a | nc -NC 127.0.0.1 81; wait; exit $(wc -c <got)", 3),
        ("nc -l 81 >got & sleep 1; echo a | nc -dw1 127.0.0.1 81; wait; exit $(wc -c <got)", 0),
        ("nc -l -p 81 -c 'echo $((3 + 4))' & sleep 1; exit $(nc -d 127.0.0.1 81)", 7),
        ("curl -s --interface eth0 web", 0),
        ("curl -s --interface eth7 web", 45),
    ],
)
def test_options_for_the_source_and_the_input(command, status):
    assert Lan(TOOLS).sh(command)[2] == status
