"""The form in which a debrief shows a repair. The proofs run that form for every built-in drill."""

import pytest

from core.teaching.drills.script import read_scripts
from core.teaching.drills.worked_repair import worked_repair

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("script", "shown"),
    [
        ("> cat > a\n| $HOME\n| EOF\n> run 5s", "cat > a <<'EOF_'\n$HOME\nEOF\nEOF_\nsleep 5"),
        ("> sort | head\n| b\nb", "{ sort | head\n} <<'EOF'\nb\nEOF"),
        ("> restart scheduler", "# Outside the terminal: restart scheduler"),
        ("> restart scheduler\n== repair: two\n> ssh worker-1 reboot", "ssh worker-1 reboot"),
        (
            """> kubectl patch cm a -p '{"data":{"port":"8080","debug":"true","an-outdated-setting":null}}'""",
            """kubectl patch cm a -p '\ndata:\n  port: "8080"\n  debug: "true"\n  an-outdated-setting: null'""",
        ),
    ],
)
def test_repair_is_shown_as_a_learner_would_type_it(script, shown):
    assert worked_repair(read_scripts(f"== repair: one\n{script}\n")) == shown
