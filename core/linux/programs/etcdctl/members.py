"""`etcdctl member` and `etcdctl move-leader`."""

import re

from core.linux.kernel.encoding import from_text, to_text
from core.linux.programs.etcdctl import output
from core.linux.programs.etcdctl.client import Client, Response, consistency
from core.linux.programs.etcdctl.command_line import BAD_ARGUMENTS, CommandError, Invocation
from core.linux.programs.etcdctl.data_directory import check_url

HEADER = ("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner")
MEMBER_ID = re.compile(r"[0-9a-fA-F]{1,16}")


def list_members(run: Invocation) -> None:
    """Print the members in the order of their IDs."""
    response = Client(run).request("member list", serializable=consistency(run))
    rows = [
        (
            f"{member['ID']:x}",
            "started" if member["name"] else "unstarted",
            member["name"],
            ",".join(member["peerURLs"]),
            ",".join(member["clientURLs"]),
            member["isLearner"],
        )
        for member in response["members"]
    ]
    output.print_rows(run, HEADER, rows, _document(response))


def add(run: Invocation) -> None:
    """Add a member, and print the settings that it has to start with."""
    if len(run.operands) != 1:
        raise CommandError("too many arguments" if run.operands else "member name not provided", BAD_ARGUMENTS)
    if not (urls := run.items("peer-urls")):
        raise CommandError("member peer urls not provided", BAD_ARGUMENTS)
    if len(urls) > 1:
        run.system.not_simulated("a member with several peer URLs")
    chosen, name, is_learner = output.format_of(run), run.operands[0], run.is_set("learner")
    response = Client(run).request("member add", peer_url=to_text(check_url(urls[0])), learner=is_learner)
    if chosen == output.JSON:
        output.print_json(run.system, _document(response))
        return
    added = response["member"]["ID"]
    peers = [
        f"{name if each['ID'] == added else from_text(each['name'])}={from_text(each['peerURLs'][0])}"
        for each in response["members"]
    ]
    run.system.print(
        f"Member {added:16x} added {'as learner ' * is_learner}to cluster {response['header']['cluster_id']:16x}\n\n"
        f'ETCD_NAME="{name}"\nETCD_INITIAL_CLUSTER="{",".join(peers)}"\n'
        f'ETCD_INITIAL_ADVERTISE_PEER_URLS="{urls[0]}"\nETCD_INITIAL_CLUSTER_STATE="existing"'
    )


def remove(run: Invocation) -> None:
    """Remove a member. Its process exits."""
    _change(run, "member remove", "removed from")


def promote(run: Invocation) -> None:
    """Make a learner a voting member."""
    _change(run, "member promote", "promoted in")


def move_leader(run: Invocation) -> None:
    """Ask the leader, which must be one of the endpoints, to hand over to another member."""
    word = run.operand("move-leader command needs 1 argument")
    if not MEMBER_ID.fullmatch(word):
        raise CommandError(f'strconv.ParseUint: parsing "{word}": invalid syntax', BAD_ARGUMENTS)
    chosen, client = output.format_of(run), Client(run)
    for endpoint in client.endpoints:
        status = client.request("status", [endpoint])
        if status["leader"] == status["header"]["member_id"]:
            client.request("move-leader", [endpoint], id=int(word, 16))
            line = f"Leadership transferred from {status['leader']:x} to {int(word, 16):x}"
            run.system.print("{}" if chosen == output.JSON else line)
            return
    raise CommandError(f"no leader endpoint given at [{' '.join(client.endpoints)}]", BAD_ARGUMENTS)


def _change(run: Invocation, method: str, done: str) -> None:
    word = run.operand("member ID is not provided")
    if not MEMBER_ID.fullmatch(word):
        cause = f'strconv.ParseUint: parsing "{word}": invalid syntax'
        raise CommandError(f"bad member ID arg ({cause}), expecting ID in Hex", BAD_ARGUMENTS)
    chosen = output.format_of(run)
    response = Client(run).request(method, id=int(word, 16))
    if chosen == output.JSON:
        output.print_json(run.system, _document(response))
    else:
        run.system.print(f"Member {int(word, 16):16x} {done} cluster {response['header']['cluster_id']:16x}")


def _document(response: Response) -> Response:
    header = {name: value for name, value in response["header"].items() if name != "revision"}
    added = {"member": output.without_zeros(response["member"])} if "member" in response else {}
    return {"header": header, **added, "members": [output.without_zeros(each) for each in response["members"]]}
