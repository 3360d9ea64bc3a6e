package doctypes

import (
	"net/url"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// send gives what a browser sends of a form.
func send(view ui.TypeEdit) url.Values {
	v := url.Values{"title": {view.Caption}, "keywords": {view.Keywords}, "checks": {view.Checks}}
	var fields func([]ui.FieldEdit)
	fields = func(list []ui.FieldEdit) {
		for _, f := range list {
			at := "f." + f.Key + "."
			v.Set(at+"was", f.Name)
			v.Set(at+"title", f.Title)
			for _, k := range f.Kinds {
				if k.Selected {
					v.Set(at+"kind", k.Value)
				}
			}
			for name, on := range map[string]bool{"required": f.Required, "needed": f.Needed, "repeated": f.Repeated} {
				if on {
					v.Set(at+name, "on")
				}
			}
			v.Set(at+"labels", f.Labels)
			v.Set(at+"pattern", f.Pattern)
			v.Set(at+"hint", f.Hint)
			fields(f.Columns)
		}
	}
	fields(view.Fields)
	return v
}

// A form that nobody touched gives the type back, letter by letter: else saving a small
// change would have every document read anew with other words.
func TestFormKeepsWhatNobodyTouched(t *testing.T) {
	t.Parallel()
	for _, shipped := range types.Shipped() {
		got := parseTypeForm(send(typeFormView(shipped)), shipped)
		if got.Revision() != shipped.Revision() {
			for i, f := range got.Fields {
				if !reflect.DeepEqual(f, shipped.Fields[i]) {
					t.Errorf("%s, %s: %+v, was %+v", shipped.Name, f.Name, f, shipped.Fields[i])
				}
			}
			t.Errorf("%s is not the same any more", shipped.Name)
		}
		if err := validateSumChecks(shipped); err != nil {
			t.Errorf("%s: %v", shipped.Name, err)
		}
	}
}

func TestFormStoresOnlyEditedTranslations(t *testing.T) {
	t.Parallel()
	base := doc.Type{Name: "invoice", Title: "Invoice", Fields: []doc.FieldSpec{{Name: "seller", Title: "Seller"}, {Name: "buyer", Title: "Buyer"}}}
	got := parseTypeForm(url.Values{
		"title": {"Rechnung"}, "title_shown": {"Rechnung"}, "title_stored": {"Invoice"},
		"f.0.was": {"seller"}, "f.0.title": {"Lieferant"}, "f.0.title_shown": {"Lieferant"}, "f.0.title_stored": {"Seller"},
		"f.1.was": {"buyer"}, "f.1.title": {"Mandant"}, "f.1.title_shown": {"Käufer"}, "f.1.title_stored": {"Buyer"},
	}, base)
	if got.Title != "Invoice" || got.Fields[0].Title != "Seller" || got.Fields[1].Title != "Mandant" {
		t.Errorf("got %+v, want the titles Invoice, Seller and Mandant", got)
	}
}

func TestFormMakesANewType(t *testing.T) {
	t.Parallel()
	got := parseTypeForm(url.Values{
		"title": {"Lieferschein für Öl"}, "keywords": {"Lieferschein, delivery note"}, "checks": {" goods + freight = total \r\n\r\n"},
		"f.0.title": {"Größe"}, "f.0.kind": {"number"}, "f.0.labels": {"Größe,\nsize"}, "f.0.needed": {"on"},
		"f.1.title": {"Größe"}, "f.1.kind": {"text"}, "f.2.title": {""}, "f.2.kind": {"text"},
	}, doc.Type{})
	want := doc.Type{
		Name: "lieferschein_fuer_oel", Title: "Lieferschein für Öl", Keywords: []string{"Lieferschein", "delivery note"}, Needed: []string{"groesse"}, Checks: []string{"goods+freight=total"},
		Fields: []doc.FieldSpec{{Name: "groesse", Title: "Größe", Type: doc.Number, Labels: []string{"Größe", "size"}}, {Name: "groesse_2", Title: "Größe", Type: doc.Text}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
	if err := validateSumChecks(got); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a sum of amounts that do not exist: %v", err)
	}
}

func TestFormRefusesATypeWithoutReviewedFields(t *testing.T) {
	t.Parallel()
	draft := parseTypeForm(url.Values{"title": {"Ticket"}, "f.0.title": {"Number"}, "f.0.kind": {"identifier"}}, doc.Type{})
	if err := validateNeeded(draft); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("got %v, want a refusal", err)
	}
	if typeFormView(draft).Fields[0].Needed {
		t.Error("the form ticks the field again")
	}
}
