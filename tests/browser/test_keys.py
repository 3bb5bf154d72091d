"""Keys, certificates and tokens move between a browser and an installation."""

import base64
import datetime
import time
from random import Random

import jwt
import pytest
from asn1crypto.pem import armor, unarmor
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

from core.browser.keys import backend, openssl, rsa_keys
from core.browser.keys.authority import ClusterAuthority
from core.kubernetes.apiserver.access.clientcertificates import MADE_FOR, made_for
from core.lib.kubeadm import keys, known_keys, native_keys, pki

NOW = 1.8e9


def in_both(function, *arguments):
    """Return the result or the error message, which must not depend on the implementation."""
    results = []
    for module in (backend, native_keys):
        keys.use(module.__name__)
        try:
            results.append(function(*arguments))
        except pki.PkiError as error:
            results.append(str(error))
        finally:
            keys.use(native_keys.__name__)
    assert results[0] == results[1]
    return results[0]


@pytest.fixture(scope="module")
def rsa_key():
    return backend.new_rsa_key(2048)


@pytest.mark.parametrize("seed", range(12))
def test_certificates_have_the_same_bytes(seed):
    draw = Random(seed)
    choices = (["system:masters", "Büro"], ["server", "client"], ["10.0.0.1", "fd00::1", "*.Example.org", "web"])
    parts = (tuple(draw.sample(each, draw.randint(0, len(each)))) for each in choices)
    authority = in_both(pki.new_authority, "ca", str(seed), NOW)
    pair = in_both(pki.issue, authority, pki.Profile("n" * draw.randint(1, 80), *parts), NOW, 4 * seed * pki.YEAR)
    assert in_both(pki.verify, pair.certificate, authority.certificate, NOW) == in_both(pki.check_pair, *pair)
    other = pki.new_authority("ca", "other", NOW)
    assert in_both(pki.verify, pair.certificate, other.certificate, NOW) == pki.UNKNOWN_AUTHORITY
    assert "does not match" in in_both(pki.check_pair, pair.certificate, other.key)


@pytest.mark.parametrize("algorithm", ["rsa", "ed25519", *known_keys.CURVES])
def test_what_openssl_made_in_an_installation_is_accepted(algorithm, rsa_key):
    key = native_keys.jwt_keys(rsa_key)[0] if algorithm == "rsa" else known_keys.curve_key(algorithm, 0)
    name, time = x509.Name.from_rfc4514_string("CN=a,O=b,C=DE"), datetime.datetime(2026, 1, 1)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, time, time)
    signed = builder.sign(key, None if algorithm == "ed25519" else hashes.SHA384())
    pem = signed.public_bytes(serialization.Encoding.PEM).decode()
    forms = [serialization.PrivateFormat.PKCS8, serialization.PrivateFormat.TraditionalOpenSSL]
    for form in forms[: 1 if algorithm == "ed25519" else 2]:
        private = key.private_bytes(serialization.Encoding.PEM, form, serialization.NoEncryption()).decode()
        assert in_both(pki.check_pair, pem, pem + private).profile == pki.Profile("a", ("b",))
    assert in_both(lambda: keys.is_signed_by(pki.parse(pem), pki.parse(pem))) is True


def test_a_damaged_certificate_or_key_is_rejected_by_both():
    authority = pki.new_authority("ca", "", NOW)
    pair = pki.issue(authority, pki.Profile("a", ("b",), ("client",), ("c", "::1")), NOW)

    def is_accepted(certificate, key):
        try:
            return bool(pki.check_pair(certificate, key) and pki.verify(certificate, authority.certificate, NOW))
        except pki.PkiError:
            return False

    for draw in map(Random, range(300)):
        files, index = list(pair), draw.randrange(2)
        first, *lines, last = files[index].splitlines()
        data = bytearray(base64.b64decode("".join(lines)))
        end = len(data) - 70 * index  # ecdsa does not read the copy of the public key that ends a private key
        data[draw.randrange(end)] ^= draw.randrange(1, 256)
        files[index] = f"{first}\n{base64.encodebytes(data).decode()}{last}\n"
        assert not in_both(is_accepted, *files)


def test_tokens_are_the_same_with_a_key_from_either_side(rsa_key):
    assert serialization.load_pem_private_key(rsa_key.encode(), None).key_size == 2048  # validates the key
    real, pure = jwt.PyJWS(), jwt.PyJWS(algorithms=[])
    pure.register_algorithm("RS256", rsa_keys.RS256())
    pems = [rsa_key, native_keys.new_rsa_key(2048)]
    for pem, other in (pems, pems[::-1]):
        token = real.encode(b"claims", jwt.Key.load(pem, "RS256"))
        key = jwt.Key.load(pem, "RS256", jws=pure)
        assert pure.encode(b"claims", key) == token
        assert pure.decode(token, key) == b"claims"
        in_both(lambda pem: (keys.public_half(pem), *keys.rsa_numbers(pem)), pem)
        with pytest.raises(jwt.InvalidSignatureError):
            pure.decode(token, jwt.Key.load(other, "RS256", jws=pure))


@pytest.mark.parametrize("size", [0, 1, 16, 17, 700])
def test_the_cipher_is_aes_gcm(size):
    key, nonce, data = map(Random(size).randbytes, (32, 12, size))
    sealed = in_both(lambda: keys.Cipher(key).encrypt(nonce, data, None))
    assert backend.Cipher(key).decrypt(nonce, sealed, None) == data
    with pytest.raises(ValueError, match="authentication failed"):
        backend.Cipher(key[::-1]).decrypt(nonce, sealed, None)


def test_each_data_folder_keeps_its_own_authority(tmp_path):
    first, again, other = (ClusterAuthority(tmp_path / name, 1, float).pem for name in "aab")
    assert first == again != other
    assert pki.parse(first).is_ca


REQ = "req -newkey rsa:2048 -nodes -keyout a.key -out a.pem -subj /CN=anna/O=support -addext subjectAltName=DNS:a.test"


def test_a_supplied_certificate_is_valid_for_its_host(rsa_key):
    certificate = openssl._certificate(openssl._parse(f"{REQ} -x509".split()), rsa_key, 1, NOW)
    in_both(pki.check_pair, certificate, rsa_key)
    assert in_both(pki.verify, certificate, certificate, NOW, "server", "a.test").profile.common_name == "anna"


@pytest.mark.parametrize("command", ["genrsa", REQ.replace("-nodes", ""), REQ.replace("2048", "4096"), f"{REQ} -text"])
def test_no_other_result_is_supplied(command):
    assert openssl._parse(command.split()) is None


@pytest.mark.parametrize(
    "saved", ["", pki.new_authority("cluster-viz", "0.5.0", NOW).certificate], ids=["new", "0.5.0"]
)
def test_the_authority_signs_a_supplied_request(tmp_path, rsa_key, saved):
    (tmp_path / "pki").mkdir()
    (tmp_path / "pki/ca.crt").write_text(saved)
    request = openssl._request(openssl._parse(REQ.split()), rsa_key)
    assert x509.load_pem_x509_csr(request.encode()).is_signature_valid
    assert in_both(lambda: keys.load_request(request.encode())) == (pki.Profile("anna", ("support",)), {"DNSName"})

    now = time.time()
    keys.use(backend.__name__)
    try:
        authority = ClusterAuthority(tmp_path, 7, lambda: now)
        certificate = authority.sign(request, ["client auth"], 600)
    finally:
        keys.use(native_keys.__name__)
    assert authority.pem.startswith(saved)
    assert in_both(pki.verify, certificate, authority.pem, now, "client").profile.organizations == ("support",)
    assert in_both(lambda: keys.custom_extension(pki.parse(certificate), MADE_FOR)) == made_for(7)


def test_the_authority_refuses_a_forged_request(tmp_path, rsa_key):
    label, _, der = unarmor(openssl._request(openssl._parse(REQ.split()), rsa_key).encode())
    forged = armor(label, der.replace(b"anna", b"root")).decode()
    with pytest.raises(ValueError, match="unable to verify"):
        ClusterAuthority(tmp_path, 1, float).sign(forged, ["client auth"], 600)
