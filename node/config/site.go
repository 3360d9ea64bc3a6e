package config

import "github.com/recto-edge/recto/node/doc"

// Organisation describes the organisation's own company. It applies until the companies are set in the UI or with "recto
// site".
type Organisation struct {
	Name string `toml:"name"`
	// VAT lists the company's VAT identification numbers.
	VAT      []string `toml:"vat_ids"`
	Accounts []string `toml:"accounts"` // IBANs
	// Also lists other names of the company.
	Also     []string `toml:"also_called"`
	Country  string   `toml:"country"`  // DE
	Currency string   `toml:"currency"` // EUR
}

// Companies returns the configured company as a list, or nil if none is configured.
func (s Organisation) Companies() []doc.Company {
	if s.Name == "" {
		return nil
	}
	return []doc.Company{{Name: s.Name, VAT: s.VAT, Accounts: s.Accounts, Also: s.Also, Country: s.Country, Currency: s.Currency}}
}
