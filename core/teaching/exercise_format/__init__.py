"""What an exercise consists of, and how cluster-viz loads it from its folder.

Exercises are graded and stored in their original language, by step ID, and translated only for display.

    loading/                     `lab.yaml` and `lesson.md`, the registry of exercises, and the editions of assignments
    steps/                       the kinds of step
    clauses, broken_references   the goals of a step
    declared_goals/              the goals that need no CEL, and the sentences of goals without `say`
    access/                      the goals that compare connections, permissions and routes
    question, answer_types       the question of a step, and its types of answer
    deviations                   the field `instead`
    code/, worlds/               the interpreter of coding steps, and their test scenarios
    model/                       a lab and a step, after they have been read

Start with: `loading/loader.py`.
"""
