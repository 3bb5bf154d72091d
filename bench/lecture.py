"""A lecture hall: the class of `classroom.py` on PostgreSQL and four workers, all of which are started here."""

from bench import classroom
from tests.support.scaleout import ROLES, scaled_out


def main() -> None:
    """The figures, and then whatever the processes complained of."""
    print(f"{classroom.STUDENTS} students join, and then work", flush=True)
    with scaled_out(ROLES | {"worker-2": "worker"}) as machine:
        try:
            classroom.report(f"http://127.0.0.1:{machine.port}", classroom.STUDENTS)
        finally:
            print(machine.log())


if __name__ == "__main__":
    main()
