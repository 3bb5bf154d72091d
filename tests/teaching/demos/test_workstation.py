"""`file` and `$` in a demo script."""

import pytest

from core.teaching.demos.script import read_script
from core.teaching.demos.virtual import VirtualDemo

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = """# Files
# For a test.

> cluster --members 1 --workers 1 --pause-scenes yes

> speed 20
> let color = 'grün'
> file app/one.yaml
| {apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: "{color}"}}
> file app/Dockerfile
| FROM nginx:1.27
> kubectl apply -f app/one.yaml
> kubectl run web --image=nginx:1.27
> within 60s objects.pods[0].status.phase == 'Running'
# First.

> $ kubectl get cm one -o jsonpath={.data.a} >> app/color; docker build -q -t mine:1 app >/dev/null
# Second.

> $ cat app/color; docker images | grep -c mine; false
grün1
exit status 1
> kubectl exec web -- hostname
# Third.
"""


def test_files_and_images_last_from_scene_to_scene(tmp_path):
    (tmp_path / "files.txt").write_text(SCRIPT)
    with VirtualDemo(read_script(tmp_path / "files.txt")) as demo:
        list(demo.steps())
        assert [output for _, output, _ in demo.playback.commands] == ["grün1", "web"]
