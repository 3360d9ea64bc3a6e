package datev

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// The kind and key under which the settings are stored.
const (
	stateKind = "datev"
	stateKey  = "settings"
)

// Settings stores the DATEV settings that a bookkeeper entered in the web UI. The stored Year is the first day of
// any one financial year.
type Settings struct{ State setting.Store }

// Load returns the stored settings, or the zero value if there are none.
func (s Settings) Load() (doc.Datev, error) {
	set, _, err := s.stored().Get()
	return set, err
}

// stored returns the settings' entry in the replicated state.
func (s Settings) stored() setting.Setting[doc.Datev] {
	return setting.New[doc.Datev](s.State, stateKind, stateKey)
}

// Change applies change to the settings, validates the result and stores it. Errors: Invalid, Conflict (concurrent
// update), Unavailable.
func (s Settings) Change(ctx context.Context, change func(set *doc.Datev)) error {
	set, version, err := s.stored().Get()
	if err != nil {
		return err
	}
	change(&set)
	b := batch{set: set}
	if err := b.prepare(&doc.Query{}); err != nil {
		return err
	}
	return s.stored().Put(ctx, set, version)
}

// SetVendor replaces a vendor's accounts in set. An empty Account removes the vendor.
func SetVendor(set *doc.Datev, v doc.DatevVendor) {
	set.Vendors = slices.DeleteFunc(set.Vendors, func(old doc.DatevVendor) bool {
		return v.TaxID != "" && strings.EqualFold(old.TaxID, v.TaxID) || v.TaxID == "" && strings.EqualFold(old.Name, v.Name)
	})
	if v.Account != "" {
		set.Vendors = append(set.Vendors, v)
	}
}

// ForFinancialYear returns a copy of set whose Year is the start of the financial year that contains day.
func ForFinancialYear(set doc.Datev, day time.Time) doc.Datev {
	begin, err := time.Parse(time.DateOnly, set.Year)
	if err != nil {
		return set
	}
	now := time.Date(day.Year(), begin.Month(), begin.Day(), 0, 0, 0, 0, time.UTC)
	if now.After(day) {
		now = now.AddDate(-1, 0, 0)
	}
	set.Year = now.Format(time.DateOnly)
	return set
}
