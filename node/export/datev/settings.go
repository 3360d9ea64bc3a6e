package datev

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/store/setting"
)

// The kind and key under which the settings are stored.
const (
	stateKind = "datev"
	stateKey  = "settings"
)

// Settings stores the DATEV export settings that a bookkeeper entered in the web UI. The stored Year only fixes
// the day on which financial years start, so it may lie in any year.
type Settings struct {
	State setting.Store
	// MasterData returns the organisation's companies and the shared numbers. It may be nil.
	MasterData func() *masterdata.MasterData
}

// CleanVendor returns v without a tax ID that does not identify it, so that no other supplier gets its accounts.
func (s Settings) CleanVendor(v doc.DatevVendor) doc.DatevVendor {
	if s.MasterData != nil && v.Name != "" && !s.MasterData().IdentifiesSeller(v.TaxID, v.Name) {
		v.TaxID = ""
	}
	return v
}

// Load returns the stored settings, or the zero value if there are none.
func (s Settings) Load() (doc.Datev, error) {
	settings, _, err := s.load()
	return settings, err
}

// load returns the stored settings, with CleanVendor applied, and their version.
func (s Settings) load() (doc.Datev, uint64, error) {
	settings, version, err := s.stored().Get()
	for i, v := range settings.Vendors {
		settings.Vendors[i] = s.CleanVendor(v)
	}
	return settings, version, err
}

// stored returns the handle for reading and writing the DATEV settings in the cluster's replicated state.
func (s Settings) stored() setting.Setting[doc.Datev] {
	return setting.New[doc.Datev](s.State, stateKind, stateKey)
}

// Change applies change to the settings, validates the result and stores it. Errors: Invalid, Conflict (concurrent
// update), Unavailable.
func (s Settings) Change(ctx context.Context, change func(set *doc.Datev)) error {
	set, version, err := s.load()
	if err != nil {
		return err
	}
	change(&set)
	if _, err := NewWriter(doc.ByFacts{}, set); err != nil {
		return err
	}
	return s.stored().Put(ctx, set, version)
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
