package reader

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/sys/charset"
)

// MasterDataFiles names the files with the organisation's own companies and its suppliers, for use without a node.
type MasterDataFiles struct {
	Site      string // JSON file with the organisation's companies: {"companies": [{"name": …}]}; empty: none
	Suppliers string // supplier list as exported by other software; empty: none
	// DefaultEncoding is the character encoding of text whose encoding would otherwise be guessed.
	DefaultEncoding string
}

// Open loads the files. It returns nil if they list no company or supplier. If note is not nil, it receives a
// summary of the supplier import, including the number of skipped rows.
func (f MasterDataFiles) Open(note func(string)) (*masterdata.MasterData, error) {
	var about struct {
		Companies []masterdata.Company `json:"companies"`
	}
	if f.Site != "" {
		b, err := os.ReadFile(f.Site)
		if err != nil {
			return nil, doc.Errorf(doc.NotFound, "open the organisation file: %w", err)
		}
		if err := json.Unmarshal(b, &about); err != nil {
			return nil, doc.Errorf(doc.Invalid, `%s is not a valid organisation file: use {"companies": [{"name": "…", "vat_ids": ["…"], "country": "DE"}]}: %w`, f.Site, err)
		}
		for i, c := range about.Companies {
			if about.Companies[i], err = c.Clean(); err != nil {
				return nil, doc.Errorf(doc.Invalid, "%s, company %d: %w", f.Site, i+1, err)
			}
		}
	}
	var suppliers []masterdata.Supplier
	if f.Suppliers != "" {
		b, err := os.ReadFile(f.Suppliers)
		if err != nil {
			return nil, doc.Errorf(doc.NotFound, "open the list of suppliers: %w", err)
		}
		r, err := list.Read(filepath.Base(f.Suppliers), b, list.Options{Ours: about.Companies, Encoding: charset.Hints{Default: f.DefaultEncoding}})
		if err != nil {
			return nil, err
		}
		if suppliers = r.Suppliers; note != nil {
			note(fmt.Sprintf("%d suppliers from %d rows; %d rows were skipped, and %d values are unverified", len(suppliers), r.Rows, len(r.Skipped), len(r.Doubts)))
			if e := r.Encoding; e != nil && e.Guessed {
				note(fmt.Sprintf("the character encoding was guessed as %s, so names may be wrong: save the list as UTF-8, or set RECTO_READING_ENCODING", e.Name))
			}
			for _, s := range r.Statuses {
				if s.Meaning == doc.MeaningUnknown {
					note(fmt.Sprintf("the status %q is unknown, so its suppliers count as blocked: write active or blocked in the list", s.Key))
				}
			}
		}
	}
	if len(about.Companies)+len(suppliers) == 0 {
		return nil, nil
	}
	return masterdata.New(about.Companies, suppliers), nil
}
