"""`make bench NAME=overload`: a lesson with more arrivals than the server can take."""

from bench import lesson
from bench.budgets import OVERLOAD_BUDGETS

if __name__ == "__main__":
    lesson.main(OVERLOAD_BUDGETS)
