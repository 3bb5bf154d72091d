"""A key from a real generator does not count as one of the simulated openssl's."""

import pytest
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa

from core.lib.kubeadm.known_keys import is_known

pytestmark = pytest.mark.quick


def test_random_keys_are_not_known():
    keys = [
        rsa.generate_private_key(65537, 2048),
        ec.generate_private_key(ec.SECP256R1()),
        ec.generate_private_key(ec.SECP256K1()),
        ed25519.Ed25519PrivateKey.generate(),
    ]
    assert not any(is_known(key.public_key()) for key in keys)
