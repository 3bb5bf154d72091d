"""`etcdctl endpoint`, `alarm`, `compaction` and `defrag`."""

from core.linux.kernel.encoding import to_text
from core.linux.programs.etcdctl import output
from core.linux.programs.etcdctl.client import Client, RequestError, Response
from core.linux.programs.etcdctl.command_line import BAD_ARGUMENTS, ERROR, INTEGER, CommandError, Invocation

STATUS_HEADER = (
    *("endpoint", "ID", "version", "storage version", "db size", "in use", "percentage not in use", "quota"),
    *("is leader", "is learner", "raft term", "raft index", "raft applied index", "errors"),
    *("downgrade target version", "downgrade enabled"),
)
HEALTH_HEADER = ("endpoint", "health", "took", "error")
NOSPACE = 1  # the number of the alarm


def status(run: Invocation) -> None:
    """Print what each endpoint reports about itself. This needs no quorum."""
    client, found = Client(run), []
    endpoints = client.each_endpoint()
    for endpoint in endpoints:
        try:
            found.append((to_text(endpoint), client.request("status", [endpoint])))
        except RequestError as error:
            run.system.print(f"Failed to get the status of endpoint {endpoint} ({error})", 2)
    document = [
        {"Endpoint": name, "Status": output.without_zeros(each) | {"downgradeInfo": {}}} for name, each in found
    ]
    output.print_rows(run, STATUS_HEADER, [_status_row(*each) for each in found], document or None)
    if len(found) < len(endpoints):
        run.system.exit(ERROR)


def health(run: Invocation) -> None:
    """Print whether each endpoint can serve a linearizable read, and has no alarm."""
    system, client, results = run.system, Client(run), []
    for endpoint in client.each_endpoint():
        start = system.time()
        try:
            error = "Active Alarm(s): NOSPACE " * bool(client.request("alarm list", [endpoint])["alarms"])
        except RequestError as failure:
            error = str(failure)
        results.append((endpoint, not error, client.took_since(start), error))
    if output.format_of(run, has_table=True) == output.SIMPLE:
        for endpoint, _, took, error in results:
            if error:
                system.print(f"{endpoint} is unhealthy: failed to commit proposal: {error}", 2)
            else:
                system.print(f"{endpoint} is healthy: successfully committed proposal: took = {took}")
    else:
        rows = [(to_text(endpoint), *rest) for endpoint, *rest in results]
        document = [
            {name: value for name, value in zip(HEALTH_HEADER, row, strict=True) if value != ""} for row in rows
        ]
        output.print_rows(run, HEALTH_HEADER, rows, document)
    if any(error for *_, error in results):
        raise CommandError("unhealthy cluster")


def list_alarms(run: Invocation) -> None:
    """Print the active alarms."""
    _print_alarms(run, "alarm list")


def disarm(run: Invocation) -> None:
    """Clear the alarms, and print them."""
    _print_alarms(run, "alarm disarm")


def compact(run: Invocation) -> None:
    """Discard the history before a revision. The simulated compaction is always complete when it responds."""
    word = run.operand("compaction command needs 1 argument")
    if not INTEGER.fullmatch(word):
        raise CommandError(f'strconv.ParseInt: parsing "{word}": invalid syntax')
    Client(run).request("compaction", revision=int(word))
    run.system.print(f"compacted revision {int(word)}")


def defragment(run: Invocation) -> None:
    """Defragment the database of each endpoint."""
    system, client, has_failed = run.system, Client(run), False
    for endpoint in client.each_endpoint():
        start = system.time()
        try:
            client.request("defrag", [endpoint])
            system.print(f"Finished defragmenting etcd member[{endpoint}]. took {client.took_since(start)}")
        except RequestError as error:
            system.print(f"Failed to defragment etcd member[{endpoint}]. took {client.took_since(start)}. ({error})", 2)
            has_failed = True
    if has_failed:
        system.exit(ERROR)


def _print_alarms(run: Invocation, method: str) -> None:
    if run.operands:
        raise CommandError(f"{method} command accepts no arguments", BAD_ARGUMENTS)
    chosen = output.format_of(run)
    response = Client(run).request(method)
    if chosen == output.JSON:
        alarms = [{"memberID": each, "alarm": NOSPACE} for each in response["alarms"]]
        output.print_json(run.system, output.without_zeros({"header": response["header"], "alarms": alarms}))
    else:
        run.system.write("".join(f"memberID:{each} alarm:NOSPACE \n" for each in response["alarms"]))


def _status_row(endpoint: str, status: Response) -> tuple[object, ...]:
    member, size, in_use = status["header"]["member_id"], status["dbSize"], status["dbSizeInUse"]
    return (
        *(endpoint, f"{member:x}", status["version"], status["storageVersion"]),
        *(output.human_bytes(size), output.human_bytes(in_use), f"{100 - in_use * 100 // size}%"),
        *(output.human_bytes(status["dbSizeQuota"]), status["leader"] == member, status["isLearner"]),
        *(status["raftTerm"], status["raftIndex"], status["raftAppliedIndex"], ", ".join(status["errors"]), "", False),
    )
