"""The Common Expression Language (CEL), with the libraries, costs and messages of Kubernetes.

An expression is tokenized (`tokens.py`), parsed (`parser.py`), type-checked (`checker.py`) and turned into Python
closures (`interpreter.py`). `library/` declares the functions. `estimates.py` computes the worst-case cost.
`standard.py` is the dialect of labs. The package `structural` implements `x-kubernetes-validations`.

Evaluation can take a second, so a handler calls it through `Batch.outside`. Start with: `program.py`.
"""

from core.lib.apimachinery.cel.errors import BudgetExceeded, CompileError, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.library.authorizer import AUTHORIZER, RESOURCE_CHECK, Authorizer
from core.lib.apimachinery.cel.program import REQUEST_BUDGET, Budget, Program, compile, to_json
from core.lib.apimachinery.cel.types import BOOL, DYN, INT, NULL, STRING, Type, list_of, map_of, object_of
from core.lib.apimachinery.cel.values import Lazy

__all__ = [
    "AUTHORIZER",
    "BOOL",
    "DYN",
    "INT",
    "NULL",
    "REQUEST_BUDGET",
    "RESOURCE_CHECK",
    "STRING",
    "Authorizer",
    "Budget",
    "BudgetExceeded",
    "CompileError",
    "CostLimitExceeded",
    "EvaluationError",
    "Lazy",
    "Program",
    "Type",
    "compile",
    "list_of",
    "map_of",
    "object_of",
    "to_json",
]
