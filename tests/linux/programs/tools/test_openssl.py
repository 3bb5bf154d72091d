"""Keys, requests, certificates and password files. The real OpenSSL checks what the simulated one writes."""

import shlex
import subprocess

import pytest

from tests.support.linux.programs.tools.container import GNU, container

SCRIPT = r"""set -e; cd /tmp
openssl req -x509 -nodes -days 36500 -newkey rsa:2048 -keyout ca.key -out ca.crt -subj /CN=ca
openssl genrsa -out user.key 3072
openssl req -new -key user.key -out user.csr -subj '/CN=a\/b/O=devs/O=ops/emailAddress=a@example.com'
openssl x509 -req -in user.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out user.crt -days 36500
cat > web.conf <<EOF
[ req ]
prompt = no
req_extensions = ext
distinguished_name = dn
[ dn ]
CN = web # a comment
[ ext ]
keyUsage = critical, digitalSignature, keyEncipherment
extendedKeyUsage = serverAuth
basicConstraints = CA:FALSE
subjectAltName = @names
[ names ]
DNS.1 = web.default.svc
IP.1 = 10.0.0.1
EOF
openssl ecparam -name secp384r1 -genkey -out web.key
openssl req -new -key web.key -out web.csr -config web.conf
openssl x509 -req -in web.csr -CA ca.crt -CAkey ca.key -out web.crt -days 36500 -extensions ext -extfile web.conf
openssl genpkey -algorithm ed25519 -out ed.key
printf '.\n\n\n\n\ned\n\n' | openssl req -x509 -key ed.key -out ed.crt -addext 'subjectAltName = DNS:ed'
"""
SAME_OUTPUT = (
    *(f"openssl x509 -in {name}.crt -text" for name in ("ca", "user", "web", "ed")),
    *(f"openssl req -in {name}.csr -noout -text -verify -subject" for name in ("user", "web")),
    "openssl verify -CAfile ca.crt user.crt web.crt",
    "openssl rsa -in ca.key -check -noout -modulus",
    "openssl pkey -in web.key -pubout",
    "openssl x509 -pubkey -in ca.crt | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex",
    "openssl x509 -in ca.crt -outform DER | openssl x509 -inform der -noout -fingerprint -sha256",
    "openssl req -new -key user.key -subj /CN=same/X=1",
    "openssl base64 -in web.conf; openssl base64 -A < web.conf | openssl base64 -d -A",
    "openssl passwd -apr1 -salt abc secret; openssl sha1 -hmac key web.conf",
    "openssl rand -base64 60 | wc -c",
    "openssl genrs",
    "openssl rand -hx 1",
    "openssl req -new -key absent",
    "openssl req -new -key ca.key -subj CN=a",
    "openssl x509 -req -in user.csr",
)


def run(box, line):
    result = box.sh(f"cd /tmp; exec 2>&1; {line}")
    return result.out, result.status


@pytest.fixture
def box():
    box = container(GNU)
    out, status = run(box, SCRIPT)
    assert status == 0, out
    return box


@pytest.mark.system
def test_the_real_openssl_agrees(box, tmp_path):
    for name in run(box, "ls")[0].split():
        (tmp_path / name).write_text(run(box, f"cat {shlex.quote(name)}")[0])
    for line in SAME_OUTPUT:
        real = subprocess.run(["bash", "-c", f"exec 2>&1; {line}"], cwd=tmp_path, capture_output=True, text=True)
        assert run(box, line) == (real.stdout, real.returncode), line


def test_results_and_errors(box):
    for line, part, status in (
        ("openssl x509 -in web.crt -noout -ext subjectAltName", "DNS:web.default.svc, IP Address:10.0.0.1", 0),
        ("openssl x509 -in user.crt -noout -subject", "CN=a/b, O=devs, O=ops", 0),
        ("stat -c %a user.key", "600", 0),
        ("openssl x509 -req -in user.csr -CA ca.crt -CAkey user.key", "do not match", 1),
        ("openssl req -x509 -key ca.key -subj /CN=a -addext subjectAltName=IP:a", "Error in extension", 1),
        ("openssl req -x509 -key ca.key -subj /CN=a -days 99999999999", "-days", 1),
        ("sed '9y/abcdefgh/bcdefgha/' ca.key | openssl rsa", "Could not find private key", 1),
        ("openssl req -x509 -newkey rsa:2048 -subj /CN=a", "add -nodes", 125),
        ("openssl genrsa -aes256", "not simulated", 125),
        ("openssl genrsa 65536", "not simulated", 125),
        ("openssl pkcs12", "not simulated", 125),
        ("htpasswd -cb auth a one; echo two | htpasswd -i auth a; htpasswd -vb auth a two", "user a correct", 0),
        ("htpasswd -vb auth a one", "verification failed", 3),
        ("htpasswd -nbs a password", "a:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=", 0),
    ):
        out, got = run(box, line)
        assert (part in out, got) == (True, status), (line, out)


def test_the_same_seed_gives_the_same_files(box):
    other = container(GNU)
    run(other, SCRIPT)
    assert run(other, "cat *") == run(box, "cat *")
