package connect

import (
	"context"
	"reflect"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// presetName is the name of the system that the environment configures, and stands for who saved its settings.
const presetName = "environment"

// presetPeriod is how often the leader compares that system with its environment.
const presetPeriod = 2 * time.Second

// followPreset keeps the system named presetName equal to Named.Preset while this node leads, until ctx ends.
func (s *namedConnection[S]) followPreset(ctx context.Context) {
	for logged := ""; ctx.Err() == nil; background.Sleep(ctx, presetPeriod) {
		if err := s.applyPreset(ctx); err != nil && ctx.Err() == nil && err.Error() != logged {
			logged = err.Error()
			s.site.Logger.Warn("cannot configure the connection from the environment; retrying", "kind", s.Name, "error", err)
		}
	}
}

// applyPreset adds, updates or removes the system that the environment configures. It leaves alone a system of the
// same name that a user saved.
func (s *namedConnection[S]) applyPreset(ctx context.Context) error {
	ctx, done, isLeader := s.site.OnDuty(ctx)
	defer done()
	if !isLeader {
		return nil
	}
	preset, configured := s.Preset()
	stored, _, err := s.systems(s.site).Load(presetName)
	switch exists := err == nil; {
	case exists && stored.By != presetName:
	case exists && !configured:
		return s.Remove(ctx, presetName)
	case configured && (!exists || !reflect.DeepEqual(stored.Setting, preset)):
		return s.setSystem(ctx, presetName, preset, presetName)
	}
	return nil
}
