package background_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

func TestGroup_RepeatsUntilItStops(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := background.New()
		ticks, tries, failures := 0, 0, 0
		g.Every(time.Minute, func(context.Context) { ticks++ })
		g.Retry(func(context.Context) error {
			if tries++; tries < 3 {
				return errors.New("away")
			}
			return nil
		}, func(error) { failures++ })
		<-time.After(2*time.Minute + time.Second)
		g.Stop()
		if ticks != 3 || tries != 3 || failures != 2 {
			t.Errorf("%d ticks in two minutes, %d tries, %d failures; want 3, 3 and 2", ticks, tries, failures)
		}
		<-time.After(time.Hour)
		if ticks != 3 {
			t.Errorf("%d ticks after the stop", ticks)
		}
	})
}
