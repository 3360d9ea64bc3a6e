package datev

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// State is the cluster's replicated key-value state.
type State interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
}

// The kind and key under which the settings are stored.
const (
	stateKind = "datev"
	stateKey  = "settings"
)

// Settings stores the DATEV settings that a bookkeeper entered in the web UI. The stored Year is the first day of
// any one financial year.
type Settings struct{ State State }

// Load returns the stored settings, or the zero value if there are none.
func (s Settings) Load() (doc.Datev, error) {
	settings, _, err := s.loadWithVersion()
	return settings, err
}

// loadWithVersion returns the stored settings and their version.
func (s Settings) loadWithVersion() (settings doc.Datev, version uint64, err error) {
	raw, version, ok := s.State.Get(stateKind, stateKey)
	if ok {
		if err := json.Unmarshal(raw, &settings); err != nil {
			return settings, version, fmt.Errorf("read DATEV settings: %w", err)
		}
	}
	return settings, version, nil
}

// Change applies change to the settings, validates the result and stores it. Errors: Invalid, Conflict (concurrent
// update), Unavailable.
func (s Settings) Change(ctx context.Context, change func(set *doc.Datev)) error {
	set, version, err := s.loadWithVersion()
	if err != nil {
		return err
	}
	change(&set)
	b := batch{set: set}
	if err := b.prepare(&doc.Query{}); err != nil {
		return err
	}
	raw, err := json.Marshal(set)
	if err != nil {
		return fmt.Errorf("write DATEV settings: %w", err)
	}
	return s.State.Put(ctx, stateKind, stateKey, raw, version)
}

// SetVendor replaces a vendor's accounts in settings. An empty Account removes the vendor.
func SetVendor(settings *doc.Datev, v doc.DatevVendor) {
	settings.Vendors = slices.DeleteFunc(settings.Vendors, func(old doc.DatevVendor) bool {
		return v.TaxID != "" && strings.EqualFold(old.TaxID, v.TaxID) || v.TaxID == "" && strings.EqualFold(old.Name, v.Name)
	})
	if v.Account != "" {
		settings.Vendors = append(settings.Vendors, v)
	}
}

// ForFinancialYear returns a copy of settings whose Year is the start of the financial year that contains date.
func ForFinancialYear(settings doc.Datev, date time.Time) doc.Datev {
	begin, err := time.Parse(time.DateOnly, settings.Year)
	if err != nil {
		return settings
	}
	start := time.Date(date.Year(), begin.Month(), begin.Day(), 0, 0, 0, 0, time.UTC)
	if start.After(date) {
		start = start.AddDate(-1, 0, 0)
	}
	settings.Year = start.Format(time.DateOnly)
	return settings
}
