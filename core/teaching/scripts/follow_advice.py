"""The script command `follow-advice`, which does by hand what a role's real loop would do now."""

from core.analysis.by_hand.advice import advise
from core.analysis.gaps.availability import outage
from core.lib.kube.manual_roles import ManualRole
from core.teaching.scripts.cluster_driver import ClusterDriver, Declined

ACTIONS_MAX = 200
ROLES = {name: role for role in ManualRole for name in (role.target, role.value)}

NO_ROLE = "`follow-advice` needs one of these roles: {roles}"
NOT_TAKEN = "error: run `take-over {target}` before you follow its advice"
ENDLESS = "error: the advice has not ended after {count} actions"


def parse_role(text: str) -> ManualRole:
    """Return the role with this fault target or loop name. Raises ValueError."""
    if text not in ROLES:
        raise ValueError(NO_ROLE.format(roles=", ".join(role.target for role in ManualRole)))
    return ROLES[text]


def follow_advice(driver: ClusterDriver, role: ManualRole) -> str:
    """Perform the first suggested action until there is none. Raises Declined.

    Return the message of each action, and then what the advice still says.
    """
    messages: list[str] = []
    while True:
        view = driver.look()
        if role not in view.manual_roles:
            raise Declined(NOT_TAKEN.format(target=role.target))
        advice = advise(view, role)
        if outage(view):
            raise Declined(f"error: {advice.note}")
        action = next((each.action for each in advice.suggestions if each.action), None)
        if action is None:
            remarks = [each.text for each in advice.suggestions]
            return "\n".join([*messages, *remarks]) or advice.note
        if len(messages) == ACTIONS_MAX:
            raise Declined(ENDLESS.format(count=ACTIONS_MAX))
        messages.append(driver.do_by_hand(action))
