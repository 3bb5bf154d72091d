"""The names under which a lab, a class or the server stores its descriptions."""

import pytest

from core.kubernetes.runtime.descriptions.configmaps import check_description

pytestmark = pytest.mark.quick


def test_two_names_with_one_key_are_refused():
    with pytest.raises(ValueError, match='"my-app" and "my_app" share one description'):
        check_description("my_app", "ports = [80]", {"my-app": "ports = [81]"})
