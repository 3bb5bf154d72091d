"""RSA keys and PKCS #1 v1.5 signatures (RFC 8017), and with them RS256 for PyJWT."""

import hashlib
import math
import secrets
from typing import Any, NoReturn

import jwt
from asn1crypto import algos, keys, pem
from ecdsa.numbertheory import is_prime

EXPONENT = 65537
SIEVE = math.lcm(*range(2, 20_000))  # rules out most candidates before the slow test


def new_rsa_key(bits: int) -> str:
    """Return a random RSA key in PEM."""
    return key_of_primes(_prime(bits // 2), _prime(bits // 2))


def key_of_primes(p: int, q: int) -> str:
    """Return an RSA key in PEM."""
    d = pow(EXPONENT, -1, math.lcm(p - 1, q - 1))
    key = keys.RSAPrivateKey()
    for index, number in enumerate((0, p * q, EXPONENT, d, p, q, d % (p - 1), d % (q - 1), pow(q, -1, p))):
        key[index] = number
    return str(pem.armor("PRIVATE KEY", keys.PrivateKeyInfo.wrap(key, "rsa").dump()).decode())


def numbers(text: str) -> list[int]:
    """Return n, e, d, p, q, dP, dQ and qInv of a private key in PEM."""
    label, _, der = next((each for each in pem.unarmor(text.encode(), True) if "KEY" in each[0]), ("", {}, b""))
    key = keys.RSAPrivateKey.load(der) if "RSA" in label else keys.PrivateKeyInfo.load(der)["private_key"].parsed
    return [key[index].native for index in range(1, 9)]


class RS256(jwt.algorithms.Algorithm):
    """Signs and verifies tokens with a private key in PEM."""

    is_asymmetric = True

    def prepare_key(self, key: Any) -> Any:
        """Parse the key."""
        return numbers(key)

    def sign(self, msg: bytes, key: Any) -> bytes:
        """Sign with the Chinese remainder theorem, which is three times as fast."""
        n, _, _, p, q, dp, dq, inverse = key
        padded = _padded(n, msg, "sha256")
        by_p, by_q = pow(padded, dp, p), pow(padded, dq, q)
        return int(by_q + (by_p - by_q) * inverse % p * q).to_bytes((n.bit_length() + 7) // 8)

    def verify(self, msg: bytes, key: Any, sig: bytes, digest: str = "sha256") -> bool:
        """Return whether a signature is valid."""
        n, e, *_ = key
        return bool(pow(int.from_bytes(sig), e, n) == _padded(n, msg, digest))

    @staticmethod
    def to_jwk(key_obj: Any, as_dict: bool = False) -> NoReturn:
        """`tokens.jwks` writes the key set from the key's numbers instead."""
        raise NotImplementedError

    @staticmethod
    def from_jwk(jwk: Any) -> NoReturn:
        """The browser verifies only its own tokens."""
        raise NotImplementedError


def _padded(n: int, message: bytes, digest: str) -> int:
    hashed = hashlib.new(digest, message).digest()
    info = algos.DigestInfo({"digest_algorithm": {"algorithm": digest}, "digest": hashed})
    return int.from_bytes(b"\1" + (b"\0" + info.dump()).rjust((n.bit_length() + 7) // 8 - 2, b"\xff"))


def _prime(bits: int) -> int:
    while True:
        number = secrets.randbits(bits) | 3 << bits - 2
        if math.gcd(number, SIEVE) == 1 and number % EXPONENT != 1 and is_prime(number):
            return number


if not jwt.algorithms.has_crypto:
    jwt.register_algorithm("RS256", RS256())
