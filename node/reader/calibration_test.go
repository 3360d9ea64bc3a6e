package reader

import (
	"encoding/json"
	"math"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// TestStoredCalibration compares calibration.json with a new fit. RECTO_CALIBRATION=write rewrites the file.
func TestStoredCalibration(t *testing.T) {
	t.Parallel()
	refitted := map[string]lesson.Fitted{}
	for name, file := range types.Models() {
		m, err := lesson.DecodeModel(file)
		if err != nil {
			t.Fatal(err)
		}
		refitted[name] = lesson.Fit(m, DefaultTarget)
	}
	text, err := json.MarshalIndent(refitted, "", "\t")
	if err != nil {
		t.Fatal(err)
	}
	if os.Getenv("RECTO_CALIBRATION") == "write" {
		if err := os.WriteFile("calibration.json", append(text, '\n'), 0o600); err != nil {
			t.Fatal(err)
		}
		return
	}
	got, want := strings.Fields(string(storedCalibration)), strings.Fields(string(text))
	for i := range want {
		if len(got) != len(want) || !isSameToken(got[i], want[i]) {
			t.Fatalf("calibration.json is outdated at %s; run this test with RECTO_CALIBRATION=write", want[i])
		}
	}
}

// isSameToken reports whether two tokens of JSON are equal, apart from rounding, which depends on the processor.
func isSameToken(a, b string) bool {
	x, errA := strconv.ParseFloat(strings.TrimSuffix(a, ","), 64)
	y, errB := strconv.ParseFloat(strings.TrimSuffix(b, ","), 64)
	return a == b || errA == nil && errB == nil && math.Abs(x-y) < 1e-6
}

func TestCalibrationAppliesOnlyToItsModelAndTarget(t *testing.T) {
	t.Parallel()
	file := types.Models()["order"]
	m, err := lesson.DecodeModel(file)
	if err != nil {
		t.Fatal(err)
	}
	want := lesson.Fit(m, DefaultTarget)
	for name, stored := range map[string]lesson.Fitted{
		"matching":       want,
		"another model":  {Model: "other", Target: DefaultTarget},
		"another target": {Model: m.Digest()},
	} {
		k, err := stored.Load(file, DefaultTarget)
		if err != nil {
			t.Fatal(err)
		}
		got := lesson.Fit(k.Model, DefaultTarget)
		if !reflect.DeepEqual(got, want) || k.Key() != lesson.Know(m, nil, DefaultTarget).Key() {
			t.Errorf("%s: loaded %+v with the thresholds %v, want %+v", name, got, k.Accept, want)
		}
	}
}
