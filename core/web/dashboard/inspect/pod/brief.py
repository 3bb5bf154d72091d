"""A pod in one row, as every list of pods shows it."""

from collections.abc import Container
from dataclasses import dataclass

from core.analysis.readmodel.pod_states import tone_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.podsummary import summary
from core.lib.language import tr


@dataclass(frozen=True, slots=True)
class Brief:
    """
    key                      namespace/name
    word, ready, restarts    the columns of `kubectl get pods`; `tone` is the colour
    is_heard                 whether its kubelet would correct them: see `silence`
    """

    key: str
    name: str
    word: str
    tone: str
    ready: str
    restarts: int
    node: str
    address: str
    is_heard: bool = True

    @property
    def status_text(self) -> str:
        """Its word, and whether that is only the last that was heard."""
        return self.word if self.is_heard else tr("{status} (last reported)", status=self.word)


def brief(pod: Obj, unheard: Container[str] = ()) -> Brief:
    """The row of a pod. `unheard`: the nodes whose kubelets are not heard."""
    found, is_heard = summary(pod), pod["spec"].get("nodeName") not in unheard
    return Brief(
        key=str(key_of(pod)),
        name=key_of(pod).name,
        word=found.word,
        tone=tone_of(found.word) if is_heard else "gone",
        ready=f"{found.ready}/{found.total}",
        restarts=found.restarts,
        node=pod["spec"].get("nodeName", ""),
        address=(pod.get("status") or {}).get("podIP", ""),
        is_heard=is_heard,
    )
