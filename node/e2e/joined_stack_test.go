package e2e_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// joinAtUpload sends files as one document, and returns the joined file.
func (s *editSite) joinAtUpload(order doc.JoinOrder, split doc.Splitting, files ...[]byte) doc.Record {
	s.t.Helper()
	var all []client.JoinedFile
	for i, f := range files {
		all = append(all, client.JoinedFile{Name: fmt.Sprint(i, ".pdf"), Content: bytes.NewReader(f)})
	}
	receipt, err := s.admin.SubmitJoined(s.t.Context(), all, order, client.SubmitOptions{Split: split})
	s.check(err)
	return s.made(doc.Record{Arrival: doc.Arrival{ID: receipt.ID}}, nil)[0]
}

// documentsOfUpload sends files as one document, and returns the documents that result.
func (s *editSite) documentsOfUpload(order doc.JoinOrder, files ...[]byte) []doc.Record {
	s.t.Helper()
	joined := s.joinAtUpload(order, "", files...)
	if len(joined.Children) == 0 {
		return []doc.Record{joined}
	}
	return s.made(joined, nil)
}

// documentsOfJoin uploads each file, joins them afterwards, and returns the documents that result.
func (s *editSite) documentsOfJoin(order doc.JoinOrder, files ...[]byte) []doc.Record {
	s.t.Helper()
	var ids []doc.ID
	for i, f := range files {
		s.uploads++ // the comment distinguishes files of blank pages
		r := s.upload(fmt.Sprint(i, ".pdf"), fmt.Appendf(slices.Clone(f), "%% %d\n", s.uploads))
		s.made(r, nil)
		ids = append(ids, r.ID)
	}
	return s.made(s.admin.Join(s.t.Context(), ids[0], ids[1:], order, client.EditOptions{}))
}

// nextReceipt returns a receipt that is no duplicate of another.
func (s *editSite) nextReceipt() string {
	s.uploads++
	return tillReceipt(13+s.uploads%15, fmt.Sprintf("%d:%02d", 10+s.uploads/60, s.uploads%60), fmt.Sprint(7100+s.uploads))
}

func (s *editSite) nextInvoice() string {
	s.uploads++
	return testInvoice{number: fmt.Sprint("RE-", 5200+s.uploads), net: 100 * s.uploads}.page()
}

func isAskedToSplit(r doc.Record) bool { return r.Result.HasWarning(doc.WarnPossibleSplit) }

func blankPages(n int) []byte { return batchPDF(make([]string, n)...) }

type joinFunc func(*editSite, doc.JoinOrder, ...[]byte) []doc.Record

func TestJoinedStack(t *testing.T) {
	t.Parallel()
	s := &editSite{controlledSite: newSiteWithoutPayments(t)}
	for _, join := range []joinFunc{(*editSite).documentsOfUpload, (*editSite).documentsOfJoin} {
		s.testSeparatorsSeparate(join)
		s.testOrdinaryJoins(join)
	}
	s.testBoundariesAreProposed((*editSite).documentsOfUpload) // a later join keeps the boundaries that the fronts have
	whole := s.joinAtUpload(doc.JoinInterleave, doc.SplitNever, batchPDF(s.nextReceipt(), printed(t, ""), s.nextReceipt()), blankPages(3))
	if len(whole.Children) > 0 || whole.Result.Pages != 6 || isAskedToSplit(whole) {
		t.Errorf("with split=never: %d parts, warnings %v", len(whole.Children), whole.Result.Warnings)
	}
}

func (s *editSite) testSeparatorsSeparate(join joinFunc) {
	for _, hasFrontsFirst := range []bool{true, false} {
		files := [][]byte{batchPDF(s.nextReceipt(), printed(s.t, "receipt"), s.nextReceipt()), blankPages(3)}
		if !hasFrontsFirst {
			slices.Reverse(files)
		}
		got := join(s, doc.JoinInterleave, files...)
		if len(got) != 2 || slices.ContainsFunc(got, isAskedToSplit) || got[0].Result.Type != "receipt" || got[1].Type != "receipt" {
			s.t.Errorf("a stack of two receipts, fronts first %v, yields %+v", hasFrontsFirst, got)
		}
	}
}

func (s *editSite) testBoundariesAreProposed(join joinFunc) {
	ask := func() doc.Record {
		got := join(s, doc.JoinInterleave, batchPDF(s.nextInvoice(), s.nextInvoice()), blankPages(2))
		if len(got) != 1 || got[0].State != doc.StateReview || !isAskedToSplit(got[0]) || got[0].Result.Split.Proposed[0].Page != 3 {
			s.t.Fatalf("two invoices without a separator yield %d documents, the first with %v", len(got), got[0].Result.Warnings)
		}
		return got[0]
	}
	if parts := s.made(s.tryCut(ask().ID, 0, []int{1, 2}, []int{3, 4})); len(parts) != 2 || slices.ContainsFunc(parts, isAskedToSplit) {
		s.t.Errorf("the proposed split yields %+v", parts)
	}
	kept, err := s.admin.Review(s.t.Context(), ask().ID, doc.Correction{Whole: true, Approve: true})
	if err != nil || kept.State != doc.StateDone || isAskedToSplit(kept) {
		s.t.Errorf("kept as one document, it is %s with %v: %v", kept.State, kept.ReviewReasons, err)
	}
	got := join(s, doc.JoinInterleave, batchPDF(s.nextInvoice(), s.nextInvoice(), printed(s.t, ""), s.nextInvoice()), blankPages(4))
	if len(got) != 2 || !isAskedToSplit(got[0]) || isAskedToSplit(got[1]) {
		s.t.Errorf("a stack with one forgotten separator yields %+v", got)
	}
}

func (s *editSite) testOrdinaryJoins(join joinFunc) {
	s.uploads += 2
	long, short := numberedDocument{title: "Invoice", number: s.uploads, itemPages: 3, closing: termsOfBusiness},
		numberedDocument{title: "Delivery note", number: s.uploads - 1, itemPages: 3}
	for name, c := range map[string]struct {
		order doc.JoinOrder
		files [][]byte
	}{
		"fronts and backs":  {doc.JoinInterleave, [][]byte{long.pdf(1, 3), long.pdf(2, 4)}},
		"rescanned page":    {doc.JoinAppend, [][]byte{short.pdf(1, 2), short.pdf(3)}},
		"invoice and terms": {doc.JoinAppend, [][]byte{pdfOfPages(s.nextInvoice()), pdfOfPages(s.notePage())}},
		"long receipt": {doc.JoinAppend, [][]byte{
			batchPDF(typed("WRENFOLD STORES", "22 Mill Street", "Ludlow SY8 1BG", "RECEIPT", fmt.Sprint("Receipt No: ", 9000+s.uploads),
				"Date: 23/11/2026 09:12", "BIN LINERS      4.00", "HAND SOAP      2.00")),
			batchPDF(typed("TEA BAGS      3.00", "MILK      1.00", "SUGAR      2.00", "BISCUITS      6.00", "SPONGES      1.50", "BLEACH      4.50")),
			batchPDF(typed("COFFEE      6.00", "TOTAL GBP      30.00", "CASH      40.00", "CHANGE      10.00", "VAT 20%      5.00", "Thank you")),
		}},
	} {
		if got := join(s, c.order, c.files...); len(got) != 1 || isAskedToSplit(got[0]) || pageHolds(got[0].Result) != "" {
			s.t.Errorf("%s: %d documents, the first with %v", name, len(got), got[0].Result.Warnings)
		}
	}
}
