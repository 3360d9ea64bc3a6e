package documents

import (
	"fmt"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/reader"
)

// adviser finds the master data that would settle a value. It extracts the document's words again with that data, so that
// a verdict suggests only what works.
type adviser struct {
	question func() (extract.Question, error) // has the command's types and master data
}

func newAdviser(known []doc.Type, files reader.MasterDataFiles) adviser {
	return adviser{sync.OnceValues(func() (q extract.Question, err error) {
		q.Types = known
		if q.Site, err = files.Open(nil); err == nil {
			q.Knowledge, err = reader.LoadKnowledge("")
		}
		return q, err
	})}
}

const (
	supplierRemedy = `If it is your supplier, list it in --suppliers FILE: a CSV file with the heading "name", and %q below.`
	siteRemedy     = `To settle it, give your company's country in --site FILE: {"companies": [{"name": "…", "country": %q}]}`
)

// advise returns the remedy for a missing or unverified field of r, or "" if master data would not settle it.
func (a adviser) advise(r reader.FileResult, spec doc.FieldSpec) string {
	var f doc.Field
	if found := r.Field(spec.Name); found != nil {
		f = *found
	}
	isByModel := func(e doc.Evidence) bool { return e.By == doc.ByModel && e.Effect != doc.EffectSupports }
	if r.Reading == nil || f.Accepted || slices.ContainsFunc(f.Evidence, isByModel) { // a model's objection would remain
		return ""
	}
	if slices.Contains(f.FailedChecks, accept.GuessedEncoding.Code) { // the value may be garbled, and the warning has the remedy
		return ""
	}
	q, err := a.question()
	if err != nil {
		return "" // extraction has reported the same error
	}
	companies, suppliers := q.Site.Companies(), q.Site.Suppliers()
	settles := func(with *masterdata.MasterData) bool {
		q.Type, q.Site = r.Type, with
		out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(*r.Reading), q)
		again := out.Result.Field(spec.Name)
		return err == nil && again != nil && again.Accepted
	}
	switch {
	case spec.Role() == doc.RoleSellerName && f.Value != "":
		listed := masterdata.Supplier{Identity: masterdata.Identity{Name: f.Value}}
		if settles(masterdata.New(companies, append(slices.Clip(suppliers), listed))) {
			return fmt.Sprintf(supplierRemedy, f.Value)
		}
	case len(companies) > 0 && companies[0].Country != "":
	case spec.Type == doc.Currency || f.Type == doc.Date:
		country := guessCountry(*r.Result)
		if settles(masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Country: country}}}, suppliers)) {
			return fmt.Sprintf(siteRemedy, country)
		}
	}
	return ""
}

// guessCountry returns the likeliest country of the recipient of r. The code of a currency begins with its country.
func guessCountry(r doc.Result) string {
	for _, code := range slices.Concat(r.Values("buyer_country"), r.Values("currency"), r.Values("seller_country")) {
		if len(code) >= 2 && locale.Country(code[:2]) != nil {
			return code[:2]
		}
	}
	return "US"
}
