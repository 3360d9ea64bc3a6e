package e2e_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// postPage returns the content of a page. A line that starts with # is a heading, and | separates columns.
func postPage(lines ...string) string {
	var b strings.Builder
	for row, line := range lines {
		line, isHeading := strings.CutPrefix(line, "#")
		for column, text := range strings.Split(line, "|") {
			fmt.Fprintf(&b, "BT /F %d Tf %d %d Td (%s) Tj ET\n", map[bool]int{false: 10, true: 18}[isHeading], 60+125*column, 780-22*row, text)
		}
	}
	return b.String()
}

func glazierInvoice(n int) string {
	return postPage("Tarnwick Glazing Ltd", "7 Kiln Yard, Leeds LS9 4ZZ", "VAT no. GB980780684", "", "#INVOICE", "",
		fmt.Sprint("Invoice number:|TG-3318", n), fmt.Sprintf("Invoice date:|%d March 2026", 12+n), "Due date:|14 May 2026", "",
		"Description|Quantity|Unit price|Amount", "Sealed unit|2|205.00|410.00", "",
		"||Subtotal|GBP 410.00", "||VAT 20%|GBP 82.00", "||Total|GBP 492.00", "", "This invoice will be collected by direct debit.")
}

func therapyReferral(n int) string {
	return postPage("#Therapy referral", "Alderbrook Clinic Group, 4 Mill Lane, Alderbrook", "", fmt.Sprint("Reference:|R-", 1000+n),
		fmt.Sprintf("Start date:|2026-11-%02d", n+1), "Sessions:|6", "", "Please attach the signed consent form.")
}

func meterCertificate(n int) []string {
	return []string{"#Meter test certificate", "Wexcombe Metering Services, Unit 9, Wexcombe", "", fmt.Sprint("Certificate no.:|MT-", 52000+n),
		"Made on:|2021-01-15", fmt.Sprintf("Test date:|2026-10-%02d", n+1), "", "The meter is within the permitted error."}
}

func TestMixedPost_NoDocumentDisappears(t *testing.T) {
	t.Parallel()
	m := startAccountingNode(t).member
	schema := `{"title": "Therapy referral", "type": "object", "properties": {"number": {"title": "Reference", "type": "string", "format": "identifier"},
		"start": {"title": "Start date", "type": "string", "format": "date"}, "count": {"title": "Sessions", "type": "integer"}}}`
	if err := m.ImportSchema(t.Context(), "referral", json.RawMessage(schema)); err != nil {
		t.Fatal(err)
	}
	if err := m.PutType(t.Context(), doc.Type{Name: "certificate", Title: "Meter test certificate", Fields: []doc.FieldSpec{
		{Name: "number", Type: doc.Identifier, Labels: []string{"Certificate no."}}, {Name: "date", Type: doc.Date, Labels: []string{"Test date"}},
	}}); err != nil {
		t.Fatal(err)
	}
	upload := func(pages ...string) (documents []doc.Record) {
		file, err := m.Process(t.Context(), "post.pdf", batchPDF(pages...), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		for _, id := range file.Children {
			part, err := m.Wait(t.Context(), id, nil)
			if err != nil {
				t.Fatal(err)
			}
			documents = append(documents, part)
		}
		if len(documents) == 0 {
			return []doc.Record{file}
		}
		return documents
	}
	certificate := func(n int) string { return postPage(meterCertificate(n)...) }
	for _, page := range []string{therapyReferral(1), therapyReferral(2), certificate(1), certificate(2)} {
		if _, err := m.Review(t.Context(), upload(page)[0].ID, doc.Correction{Approve: true}); err != nil {
			t.Fatal(err)
		}
	}

	letter := postPage("Hollin Vale Residents' Association", "22 Orchard Row, Alderbrook AB4 7QP", "", "3 November 2026", "", "Dear Sir or Madam,", "",
		"We object to the planned closure of the footpath behind the clinic, and ask for a hearing.", "", "Yours faithfully,", "Nora Pellam")
	contract := postPage("#NON-DISCLOSURE AGREEMENT", "", "This Agreement is made as of 2 March 2026 between Fennick Data Ltd and Alderbrook Clinic Ltd.",
		"1. Each party keeps the other party's confidential information secret.", "2. This Agreement is governed by the laws of England.")
	terms := postPage("#Terms and conditions of sale", "", "1. The goods remain the property of Tarnwick Glazing Ltd until they are paid for in full.")
	for name, c := range map[string]struct {
		pages []string
		want  string // the types of the documents; "?" marks a question about a boundary
	}{
		"a form behind an invoice":     {[]string{glazierInvoice(1), therapyReferral(3)}, "invoice referral"},
		"a letter behind an invoice":   {[]string{glazierInvoice(2), letter}, "invoice?"},
		"a contract behind an invoice": {[]string{glazierInvoice(3), contract}, "invoice?"},
		"two own types":                {[]string{therapyReferral(4), certificate(3), therapyReferral(5)}, "referral certificate referral"},
		"one own type twice":           {[]string{certificate(4), certificate(5)}, "certificate certificate"},
		"an invoice's terms":           {[]string{glazierInvoice(4), terms}, "invoice"},
		"a repeated heading": {[]string{
			postPage(append(meterCertificate(6), "", "Page 1 of 2")...),
			postPage(slices.Concat(meterCertificate(6)[:4], []string{"", "No remarks.", "", "Page 2 of 2"})...),
		}, "certificate"},
	} {
		var got []string
		for _, r := range upload(c.pages...) {
			got = append(got, r.Result.Type+map[bool]string{true: "?"}[r.HasReason(doc.ReasonPossibleSplit)])
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %s", name, got, c.want)
		}
	}
}

func TestMixedPost_CutKeepsTheProposedType(t *testing.T) {
	t.Parallel()
	m := startAccountingNode(t).member
	note := postPage("Brackwell Fitters Ltd", "5 Tenter Lane, Otley LS21 9ZZ", "", "#DELIVERY NOTE", "", "Dear Sir or Madam,", "",
		"We have delivered these goods.", "", "Description|Quantity", "Glazing bead|12")
	file, err := m.Process(t.Context(), "post.pdf", batchPDF(glazierInvoice(1), note), client.SubmitOptions{Type: "invoice"})
	if open := file.Result.OpenBoundaries(); err != nil || len(open) != 1 || open[0].Type != "delivery_note" {
		t.Fatalf("got the split %+v (%v), want a question about a delivery note", file.Result.Split, err)
	}
	if _, err := m.EditPages(t.Context(), file.ID, []doc.SplitDocument{{Pages: []int{1}}, {Pages: []int{2}}}, nil, client.EditOptions{}); err != nil {
		t.Fatal(err)
	}
	if file, err = m.Wait(t.Context(), file.ID, nil); err != nil || len(file.Children) != 2 {
		t.Fatalf("got %d parts (%v), want 2", len(file.Children), err)
	}
	for i, want := range []string{"invoice", "delivery_note"} {
		if part, err := m.Wait(t.Context(), file.Children[i], nil); err != nil || part.Kind() != want {
			t.Errorf("part %d has the type %s (%v), want %s", i+1, part.Kind(), err, want)
		}
	}
}

func TestMixedPost_CutsTeach(t *testing.T) {
	t.Parallel()
	m := startAccountingNode(t).member
	fittersLetter := func(n int) string {
		return postPage("Brackwell Fitters", "5 Tenter Lane, Otley LS21 9ZZ", "", fmt.Sprint(n, " November 2026"), "", "Dear Sir or Madam,", "",
			"Our crew has fitted the panes, and has handed the keys back to your caretaker.", "", "Yours faithfully,", "Ines Brackwell")
	}
	n := 0
	upload := func() doc.Record {
		t.Helper()
		n++
		file, err := m.Process(t.Context(), "post.pdf", batchPDF(glazierInvoice(n), fittersLetter(n)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
	cut := func(id doc.ID, pages ...[]int) {
		t.Helper()
		var documents []doc.SplitDocument
		for _, own := range pages {
			documents = append(documents, doc.SplitDocument{Pages: own})
		}
		if _, err := m.EditPages(t.Context(), id, documents, nil, client.EditOptions{}); err != nil {
			t.Fatal(err)
		}
		file, err := m.Wait(t.Context(), id, nil)
		for _, part := range file.Children {
			if err == nil {
				_, err = m.Wait(t.Context(), part, nil)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	want := func(step string, parts, questions int) doc.Record {
		t.Helper()
		file := upload()
		if len(file.Children) != parts || len(file.Result.OpenBoundaries()) != questions {
			t.Fatalf("%s: got %d parts and the split %+v, want %d parts and %d questions", step, len(file.Children), file.Result.Split, parts, questions)
		}
		return file
	}

	first := want("on an empty node", 0, 1)
	if got := first.Result.OpenBoundaries()[0].Type; got != "generic" {
		t.Errorf("the proposed document has the type %q, want generic", got)
	}
	cut(first.ID, []int{1, 2})
	kept := want("after the proposed cut was removed", 0, 0)
	cut(kept.ID, []int{1}, []int{2})
	want("after a later reviewer has cut there", 0, 1)
	if _, err := m.EraseWithChoice(t.Context(), first.ID, doc.KeepRelated); err != nil {
		t.Fatal(err)
	}
	want("when only the cut is left", 2, 0)
	if _, err := m.UndoPageEdit(t.Context(), kept.ID, client.EditOptions{}); err != nil {
		t.Fatal(err)
	}
	if _, err := m.Wait(t.Context(), kept.ID, nil); err != nil {
		t.Fatal(err)
	}
	want("after that cut was undone", 0, 1)
}
