"""A correction belongs to the field that a clause blames."""

import pytest

from core.analysis.references.model import Field
from core.analysis.why.answer import fails
from core.analysis.why.mismatches import with_correction

pytestmark = pytest.mark.quick


def test_a_clause_that_blames_no_field_refuses_a_correction() -> None:
    field = Field("pods", "default", "web", ("spec", "dnsPolicy"))
    with pytest.raises(ValueError, match="only a clause with a mismatch can have a correction"):
        with_correction(fails("The lookup fails", "pod/default/web"), field, "ClusterFirst")
