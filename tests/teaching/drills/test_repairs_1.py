from tests.support.teaching.labs.drills.proving import repairs

test_exercise_fails_until_it_is_repaired = repairs(1)
