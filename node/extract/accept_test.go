package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// An identity paper whose check digits hold as they were read needs nobody. One that
// needed repairs does, and so do lines of other papers that hold by chance.
func TestAccept_IdentityPapersAsAWhole(t *testing.T) {
	t.Parallel()
	zone := func(name, value string, confidence float64, check string) doc.Field {
		f := doc.Field{Name: name, Value: value, Confidence: confidence, Source: doc.FromMRZ}
		if check != "" {
			accept.Check(&f, check, true)
		}
		return f
	}
	const digit = "check-digit"
	paper := func(number, birth doc.Field) []doc.Field {
		return []doc.Field{number, birth, zone("expiry_date", "2031-04-15", 0.995, digit), zone("surname", "ERIKSSON", 0.95, ""), zone("nationality", "XYZ", 0.7, ""), zone("mrz", "P<", 0.9, "composite-check-digit")}
	}
	number, birth := zone("number", "L898902C3", 0.995, digit), zone("birth_date", "1974-08-12", 0.995, digit)
	failed := zone("birth_date", "1974-08-12", 0.3, "")
	accept.Check(&failed, digit, false)
	needed := doc.Type{Name: "identity", Fields: []doc.FieldSpec{{Name: "number"}, {Name: "birth_date"}, {Name: "surname"}, {Name: "nationality"}}, Needed: []string{"number", "birth_date", "surname"}}
	before := needed
	before.Needed = nil
	for _, c := range []struct {
		name     string
		typ      doc.Type
		fs       []doc.Field
		accepted bool // of the surname, which no digit covers
	}{
		{"all digits hold", needed, paper(number, birth), true},
		{"the number was repaired", needed, paper(zone("number", "L898902C3", 0.9, digit), birth), false},
		{"a digit fails", needed, paper(number, failed), false},
		{"a piece of a date", needed, paper(number, zone("birth_date", "1974", 0.995, digit)), false},
		{"a type of before the word", before, paper(number, birth), false},
	} {
		c.fs = append(c.fs, zone("mrz", "V<", 0.9, "")) // of a visa
		c.fs = accept.Decide(c.typ, c.fs)
		if c.fs[5].Accepted != c.accepted || c.fs[6].Accepted {
			t.Errorf("%s: the zone accepted %v, one without a digit %v", c.name, c.fs[5].Accepted, c.fs[6].Accepted)
		}
		if c.fs[3].Accepted != c.accepted || c.fs[4].Accepted {
			t.Errorf("%s: surname accepted %v, a country that there is not %v", c.name, c.fs[3].Accepted, c.fs[4].Accepted)
		}
		if got := route(c.typ, c.fs); (got == doc.RouteLocal) != c.accepted {
			t.Errorf("%s: route %s", c.name, got)
		}
	}
}

// route returns the route of a document of type t with the fields fs.
func route(t doc.Type, fs []doc.Field) doc.Route {
	r := doc.Result{Type: t.Name, Fields: fs}
	r.DeriveRoute(t, nil, doc.RouteLocal)
	return r.Route
}

func TestAcceptAndRoute_NothingUncertainPasses(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "t", Fields: []doc.FieldSpec{{Name: "a", Required: true}, {Name: "b"}}}
	for _, c := range []struct {
		name string
		fs   []doc.Field
		want doc.Route
	}{
		{"exact", []doc.Field{{Name: "a", Source: doc.FromXML, Confidence: 1}}, doc.RouteLocal},
		{"required field missing", nil, doc.RouteReview},
		{"picked from words, however sure", []doc.Field{{Name: "a", Source: doc.FromOCR, Confidence: 1}}, doc.RouteReview},
		{"exact, but a check contradicts", []doc.Field{{Name: "a", Source: doc.FromXML, Confidence: 1, FailedChecks: []string{"iban"}}}, doc.RouteReview},
		{"another field uncertain", []doc.Field{{Name: "a", Source: doc.FromXML, Confidence: 1}, {Name: "b", Source: doc.FromText, Confidence: 1}}, doc.RouteReview},
	} {
		if got := route(typ, accept.Decide(typ, c.fs)); got != c.want {
			t.Errorf("%s: route %s, want %s", c.name, got, c.want)
		}
	}
}
