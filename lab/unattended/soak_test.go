package unattended

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

const claimsPerEpisode = 4

// TestUnattended runs RECTO_SEEDS seeds from RECTO_FIRST_SEED. A seed has one episode for each of majorActions.
// Consecutive seeds draw their faults from one shuffled deck, so that a few seeds meet all of them.
func TestUnattended(t *testing.T) {
	t.Parallel()
	first, err := strconv.ParseUint(cmp.Or(os.Getenv("RECTO_FIRST_SEED"), "0"), 10, 32)
	must(t, err)
	seeds, err := strconv.ParseUint(cmp.Or(os.Getenv("RECTO_SEEDS"), "1"), 10, 32)
	must(t, err)
	for seed := first; seed < first+seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			s := startSite(t, seed, 3)
			s.startServices()
			s.addClaims(2)
			s.awaitRecovery()
			if seed%2 == 1 { // batches take minutes, so the default seed has none
				s.runBatches()
			}
			draw := seed * uint64(len(majorActions))
			for _, major := range s.random.Perm(len(majorActions)) {
				s.runEpisode(drawFault(draw), minorActions[s.random.IntN(len(minorActions))], majorActions[major])
				draw++
			}
			s.awaitOutputs()
			s.log(fmt.Sprintf("%d documents: %+v", len(s.claims), s.awaitCosts()))
		})
	}
}

// drawFault returns the nth fault of a deck that is shuffled again whenever it is used up.
func drawFault(n uint64) event {
	size := uint64(len(faults))
	return faults[rand.New(rand.NewPCG(n/size, 2)).Perm(len(faults))[n%size]] //nolint:gosec // a seeded test
}

// runEpisode lets documents arrive and actions happen during a fault, repairs the fault, and awaits the recovery.
func (s *site) runEpisode(fault event, actions ...event) {
	s.log("fault: " + fault.name)
	if s.isBlocked = fault.repair != nil; s.isBlocked {
		s.beginWithBacklog(fault)
	} else {
		fault.begin(s)
		s.addClaims(claimsPerEpisode)
		s.awaitArrivals()
	}
	for _, action := range actions {
		s.log(action.name)
		if action.begin(s); s.isBlocked {
			s.awaitWarning()
		}
	}
	if s.isBlocked {
		s.log("repair")
		s.forbidErased()
		fault.repair(s)
	}
	s.awaitRecovery()
	s.forbidErased()
}

// beginWithBacklog starts a fault while documents wait because of a short overload.
func (s *site) beginWithBacklog(fault event) {
	short := &response{status: 503}
	s.provider.setOutage(short)
	s.addClaims(claimsPerEpisode)
	s.awaitArrivals()
	fault.begin(s)
	s.awaitWarning()
	s.provider.change(func(p *provider) {
		if p.outage == short {
			p.outage = nil
		}
	})
	s.addClaims(1)
	s.awaitArrivals()
}

// forbidErased makes the provider fail the test if it receives an erased document. Earlier, a request from before the
// erasure could still have been on its way.
func (s *site) forbidErased() {
	s.provider.change(func(p *provider) {
		for _, c := range s.claims {
			p.erased[c.number] = c.isErased
		}
	})
}
