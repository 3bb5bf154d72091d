"""Partitions into groups: which links a `split` cuts."""

from collections.abc import Sequence
from itertools import combinations, product

from core.lib.impairments.impairment import APISERVER, NODES
from core.lib.impairments.quantities import BadArgument
from core.lib.language import noted

LINKS_MAX = 2000
NAMED_MAX = 5


def parse_groups(target: str, argument: str, ends: Sequence[str]) -> list[list[str]]:
    """Return the groups into which `argument` divides the `ends`. Raises BadArgument.

    `argument` has groups separated by spaces, and the names in a group separated by commas. The ends that it does not
    name form one more group. With the target `nodes`, a name needs no `node/` prefix.
    """
    groups = [[_end(target, name, ends) for name in word.split(",")] for word in argument.split()]
    named = [end for group in groups for end in group]
    if twice := next((end for end in named if named.count(end) > 1), None):
        raise BadArgument(noted("{name} can be in only one group", name=twice))
    groups = [group for group in (*groups, [end for end in ends if end not in named]) if group]
    if len(groups) < 2:
        example = ",".join(end.removeprefix("node/") for end in ends[: max(1, len(ends) // 2)][:2])
        raise BadArgument(
            noted("name a group to separate from the others, as in `{usage}`", usage=f"split {target} {example}")
        )
    return groups


def links_between(groups: Sequence[Sequence[str]]) -> list[tuple[str, str]]:
    """Return the links to cut so that only the ends within one group reach each other. Raises BadArgument."""
    links = [link for one, other in combinations(groups, 2) for link in product(one, other)]
    if len(links) > LINKS_MAX:
        raise BadArgument(noted("a partition into groups can cut at most {most} links", most=LINKS_MAX))
    return [(other, one) if one == APISERVER else (one, other) for one, other in links]


def describe_groups(groups: Sequence[Sequence[str]]) -> str:
    """Return the groups as `[etcd-0], [etcd-1,etcd-2]`, each with its first few names."""
    names = ([end.removeprefix("node/") for end in group] for group in groups)
    return ", ".join(f"[{','.join(each[:NAMED_MAX])}{',…' * (len(each) > NAMED_MAX)}]" for each in names)


def _end(target: str, name: str, ends: Sequence[str]) -> str:
    end = f"node/{name}" if target == NODES and name not in ends else name
    if end not in ends:
        choices = ", ".join(each.removeprefix("node/") for each in ends[:20])
        raise BadArgument(noted("unknown name {name!r} in a group; choose from: {names}", name=name, names=choices))
    return end
