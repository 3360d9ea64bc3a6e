package testenv

import "testing"

func TestRandDependsOnlyOnTheSeedAndSequence(t *testing.T) {
	draw := func(seed, firstSeed string, sequence uint64) uint64 {
		t.Setenv("RECTO_SEED", seed)
		t.Setenv("RECTO_FIRST_SEED", firstSeed)
		return Rand(t, sequence, 0).Uint64()
	}
	if draw("", "", 1) != draw("0", "7", 1) || draw("", "7", 1) != draw("7", "", 1) {
		t.Error("the same seed gave different numbers")
	}
	if draw("1", "", 1) == draw("2", "", 1) || draw("1", "", 1) == draw("1", "", 2) || draw("1", "", 2) == draw("2", "", 1) {
		t.Error("different seeds or sequences gave the same number")
	}
}
