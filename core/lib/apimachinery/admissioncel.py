"""Compiles the CEL expressions of admission policies and webhooks, with the variables that each may read.

Reference: apiserver `pkg/admission/plugin/cel/compile.go`, `composition.go`.
"""

import re

from core.lib.apimachinery import cel
from core.lib.apimachinery.cel import BOOL, DYN, INT, STRING, list_of, map_of, object_of
from core.lib.kube.objects import Obj


def _strings(*names: str) -> dict[str, cel.Type]:
    return dict.fromkeys(names, STRING)


KIND = object_of("kubernetes.GroupVersionKind", _strings("group", "version", "kind"))
RESOURCE = object_of("kubernetes.GroupVersionResource", _strings("group", "version", "resource"))
USER = object_of(
    "kubernetes.UserInfo",
    _strings("username", "uid") | {"groups": list_of(STRING), "extra": map_of(STRING, list_of(STRING))},
)
REQUEST = object_of(
    "kubernetes.AdmissionRequest",
    _strings("subResource", "requestSubResource", "name", "namespace", "operation")
    | {"kind": KIND, "requestKind": KIND, "resource": RESOURCE, "requestResource": RESOURCE}
    | {"userInfo": USER, "dryRun": BOOL, "options": DYN},
)
METADATA = object_of(
    "kubernetes.NamespaceMetadata",
    _strings("name", "generateName", "namespace", "uid", "resourceVersion")
    | {"labels": map_of(STRING, STRING), "annotations": map_of(STRING, STRING), "finalizers": list_of(STRING)}
    | {"creationTimestamp": DYN, "deletionTimestamp": DYN, "deletionGracePeriodSeconds": INT, "generation": INT},
)
NAMESPACE = object_of(
    "kubernetes.Namespace",
    {
        "metadata": METADATA,
        "spec": object_of("kubernetes.NamespaceSpec", {"finalizers": list_of(STRING)}),
        "status": object_of("kubernetes.NamespaceStatus", {"phase": STRING, "conditions": list_of(DYN)}),
    },
)
COMMON = {"object": DYN, "oldObject": DYN, "request": REQUEST, "namespaceObject": NAMESPACE}
WORD = re.compile(r"\w+", re.ASCII)


class Environment:
    """The declarations of one policy; without arguments, those of a webhook. Compiling raises cel.CompileError.

    variables   what each of the policy's variables compiled to
    """

    def __init__(self, *, has_params: bool = False) -> None:
        self._declared = COMMON | ({"params": DYN} if has_params else {})
        self.variables: dict[str, cel.Program | cel.CompileError] = {}

    @classmethod
    def of_policy(cls, spec: Obj) -> Environment:
        """Return the environment with all variables of a policy."""
        environment = cls(has_params="paramKind" in spec)
        for variable in spec.get("variables") or ():
            environment.declare(
                variable.get("name", ""), variable.get("expression", ""), is_mutation="mutations" in spec
            )
        return environment

    def declare(self, name: str, source: str, *, is_mutation: bool = False) -> cel.Program | cel.CompileError:
        """Add a variable, which can read the earlier ones."""
        try:
            self.variables[name] = self.compile(source, is_mutation=is_mutation)
        except cel.CompileError as error:
            self.variables[name] = error
        return self.variables[name]

    def compile(self, source: str, *, is_mutation: bool = False) -> cel.Program:
        """Compile a validation, an audit annotation or a mutation."""
        declared = self._declared | {"authorizer": cel.AUTHORIZER, "variables": self._variables_in(source)}
        return cel.compile(source, declared, mutating=is_mutation)

    def compile_message(self, source: str) -> cel.Program:
        """Compile a `messageExpression`, which cannot use the authorizer."""
        return cel.compile(source, self._declared | {"variables": self._variables_in(source)})

    def compile_condition(self, source: str) -> cel.Program:
        """Compile a match condition, which cannot read variables."""
        return cel.compile(source, self._declared | {"authorizer": cel.AUTHORIZER})

    def _variables_in(self, source: str) -> cel.Type:
        """Declare only those that the source names, so that the work does not grow with their number."""
        named = {name: self.variables[name] for name in WORD.findall(source) if name in self.variables}
        types = {name: one.result_type if isinstance(one, cel.Program) else DYN for name, one in named.items()}
        return object_of(cel.Lazy.type_name, types)
