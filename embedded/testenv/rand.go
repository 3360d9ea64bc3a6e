package testenv

import (
	"cmp"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"testing"
)

// seedLogged holds the running tests that have logged their seed.
var seedLogged sync.Map

// Rand returns a random number generator, and logs the seed of the run once for each test. The seed is 0 unless
// RECTO_SEED or RECTO_FIRST_SEED sets another. The arguments a and b select one of the seed's sequences, such as
// one for each round and goroutine.
func Rand(t testing.TB, a, b uint64) *rand.Rand {
	t.Helper()
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("RECTO_SEED"), os.Getenv("RECTO_FIRST_SEED"), "0"), 10, 64)
	if err != nil {
		t.Errorf("RECTO_SEED and RECTO_FIRST_SEED must be whole numbers: %v", err)
	}
	if _, logged := seedLogged.LoadOrStore(t, true); !logged {
		t.Logf("RECTO_SEED=%d", seed)
		t.Cleanup(func() { seedLogged.Delete(t) })
	}
	const spread = 0x9e3779b97f4a7c15 // keeps the sequences of neighbouring seeds apart when tests count a upwards
	return rand.New(rand.NewPCG(a+seed*spread, b))
}
