"""`make bench`: starts an instance as `make run` does, measures each figure, prints the table and writes results.json."""

import sys
from pathlib import Path

import orjson

from bench.budgets import budgets_for, require_budgets
from bench.classroom import STUDENTS
from bench.figures import measure

RESULTS = Path(__file__).parent / "results.json"


def main() -> None:
    budgets = budgets_for(STUDENTS)
    wanted = set(sys.argv[1:])
    if unknown := wanted - budgets.keys():
        sys.exit(f"Unknown figure {min(unknown)}; choose from {', '.join(budgets)}")
    results: dict[str, float] = {}
    print(f"{'figure':36} {'measured':>12} {'budget':>12}  verdict", flush=True)
    for name, value in measure(wanted):
        results[name] = round(value, 3)
        budget = budgets[name]
        print(f"{name:36} {value:12.2f} {budget.text:>12}  {budget.verdict(value)}", flush=True)
    for name, budget in budgets.items():
        if name not in results and not wanted:
            print(f"{name:36} {'–':>12} {budget.text:>12}  not measured yet", flush=True)
    RESULTS.write_bytes(orjson.dumps(results, option=orjson.OPT_INDENT_2))
    require_budgets(results, budgets)


if __name__ == "__main__":
    main()
