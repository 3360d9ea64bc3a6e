package reviewui

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// printedDocuments is a list of documents of one page each. The text of the page is the document's name.
type printedDocuments struct {
	Documents
	all []doc.Record
}

// nameReader returns a document's name as the text of its only page.
type nameReader struct{ review.Reader }

func (nameReader) PageText(_ context.Context, r doc.Record) (doc.Reading, error) {
	var page doc.Page
	for i, word := range strings.Fields(r.Name) {
		page.Words = append(page.Words, doc.Word{Text: word, Box: doc.Box{100 * i, 0, 100*i + 90, 10}})
	}
	return doc.Reading{Pages: []doc.Page{page}}, nil
}

func (p printedDocuments) Browse(_ context.Context, q listing.Query) (page listing.Page, _ error) {
	for _, r := range p.all {
		facts := r.Result.Facts()
		if r.Kind() == q.Filter.Type && facts.Vendor == q.Filter.Vendor && strings.Contains(r.Name, strings.Trim(q.Filter.Text, `"`)) {
			page.Entries = append(page.Entries, listing.Entry{Summary: doc.Summary{ID: r.ID, State: r.State, Facts: &facts}, Details: listing.DetailsOf(r)})
		}
	}
	return page, nil
}

func TestProFormaLinks(t *testing.T) {
	t.Parallel()
	record := func(id doc.ID, typeName, text string, pairs ...string) doc.Record {
		result := &doc.Result{Type: typeName, Pages: 1}
		for _, pair := range pairs {
			name, value, _ := strings.Cut(pair, "=")
			result.Fields = append(result.Fields, doc.Field{Name: name, Value: value})
		}
		return doc.Record{Arrival: doc.Arrival{ID: id, Name: text}, State: doc.StateDone, Result: result}
	}
	documents := printedDocuments{all: []doc.Record{
		record("first", doc.TypeNotice, "", "seller_name=Apex", "paper=pro forma invoice", "document_number=PF-177/26"),
		record("second", doc.TypeNotice, "", "seller_name=Apex", "paper=pro forma invoice", "document_number=PF-178/26"),
		record("final", doc.TypeBooked, "Less PF-177/26", "seller_name=Apex", "prepaid_total=10.00"),
		record("foreign", doc.TypeBooked, "Less PF-177/26", "seller_name=Birch", "prepaid_total=10.00"),
	}}
	desk := &review.Dispatcher{Service: &review.Service{Reader: nameReader{}}}
	for i, want := range []string{"final final_invoice", "", "first pro_forma", ""} {
		var view ui.Review
		Handlers{Documents: documents, Desk: desk}.addProFormaLinks(t.Context(), &view, documents.all[i])
		got := ""
		for _, link := range view.Related {
			got += fmt.Sprint(link.ID, " ", link.Answer)
		}
		if got != want {
			t.Errorf("%s: got the links %q, want %q", documents.all[i].ID, got, want)
		}
	}
}
