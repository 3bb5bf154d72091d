"""The manifest with which *Describe this image* fills the editor: a description that starts from what the Pod declares."""

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.why.containers import reported
from core.kubernetes.runtime.descriptions.parser import KEY, configmap_name
from core.kubernetes.runtime.references import BadReference, parse_reference
from core.lib.kube.objects import Obj
from core.lib.language import tr

SUBJECT = "image/"
MANIFEST = """\
# {hint}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {name}
  namespace: {namespace}
data:
  {key}: |
{description}
"""
SERVER = """\
    ports = {ports}
    memory = "16Mi"

    [[responses]]
    body = "Hello from $hostname\\n\""""
SCRIPT = '    script = "echo started; sleep 5; echo done"'


def manifest_for(view: ClusterView, subject: str) -> str:
    """`subject`: image/NAMESPACE/POD/CONTAINER. Raises NothingThere."""
    namespace, _, rest = subject.removeprefix(SUBJECT).partition("/")
    pod_name, _, name = rest.partition("/")
    pod = view.find("pods", namespace, pod_name)
    container = next((each.spec for each in reported(pod) if each.name == name), {})
    try:
        repository = parse_reference(container.get("image", "")).repository
    except BadReference as error:
        raise NothingThere(str(error)) from None
    return MANIFEST.format(
        hint=tr("Apply this description, then recreate the Pod."),
        name=configmap_name(repository),
        namespace=namespace,
        key=KEY,
        description=_description(pod, container),
    )


def _description(pod: Obj, container: Obj) -> str:
    ports = [each["containerPort"] for each in container.get("ports") or ()]
    is_init = container in (pod["spec"].get("initContainers") or ())
    is_server = ports or (pod["spec"].get("restartPolicy") == "Always" and not is_init)
    return SERVER.format(ports=ports or [8080]) if is_server else SCRIPT
