"""The editor of each kind of exercise."""

from core.teaching.material.editor.demo import DemoEditor
from core.teaching.material.editor.drill import DrillEditor
from core.teaching.material.editor.editor import Editor
from core.teaching.material.editor.lab import LabEditor

EDITORS: dict[str, Editor] = {
    "lab": LabEditor(),
    "demo": DemoEditor(),
    "drill": DrillEditor(),
}
