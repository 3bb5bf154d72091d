from tests.support.teaching.labs.drills.proving import proofs

test_drill_is_proven = proofs(1)
