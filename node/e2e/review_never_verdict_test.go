package e2e_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// submitHireForm processes form n of a series as the named type. extra is further content of its page.
func (s schemaSite) submitHireForm(typeName string, n int, extra string) doc.Record {
	file := batchPDF(typed("Sample Plant Hire Ltd", typeName+" agreement", "", fmt.Sprint("Ref: HA-", 7300+7*n),
		fmt.Sprintf("Weekly rate: %d.50", 210+13*n), "", "", "", "The equipment remains the property of the owner.") + extra)
	options := client.SubmitOptions{Type: typeName, Reference: fmt.Sprint(typeName, n)}
	receipt, err := s.Submit(s.t.Context(), "form.pdf", bytes.NewReader(file), int64(len(file)), options)
	s.check(err)
	r, err := s.Wait(s.t.Context(), receipt.ID, nil)
	s.check(err)
	return r
}

// exportedText returns the content of an export, or the XML of its worksheets.
func (s schemaSite) exportedText(req doc.Export) string {
	file, err := s.Export(s.t.Context(), req)
	s.check(err)
	raw, err := io.ReadAll(file)
	if s.check(errors.Join(err, file.Close())); req.Format != doc.ExportXLSX {
		return string(raw)
	}
	workbook, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	s.check(err)
	var text strings.Builder
	for _, entry := range workbook.File {
		content, err := fs.ReadFile(workbook, entry.Name)
		s.check(err)
		text.Write(content)
	}
	return text.String()
}

func TestReviewNever_EveryOutputReportsTheHolds(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s, ctx := startSchemaSite(t, nil), t.Context()
	s.importSchema("rental/schema", `{"required":["ref","weeklyRate"],
		"properties":{"ref":{"type":"string"},"weeklyRate":{"type":"number"}}}`)
	s.check(s.PutType(ctx, doc.Type{Name: "loan", Title: "Loan", Needed: []string{"ref", "weekly_rate"}, Fields: []doc.FieldSpec{
		{Name: "ref", Type: doc.Identifier, Labels: []string{"ref"}},
		{Name: "weekly_rate", Type: doc.Money, Labels: []string{"weekly rate"}},
	}}))
	for _, name := range []string{"rental", "loan"} {
		for n := range 2 {
			_, err := s.Review(ctx, s.submitHireForm(name, n, "").ID, doc.Correction{Approve: true})
			s.check(err)
		}
		_, err := s.SetReviewMode(ctx, name, doc.ReviewNever)
		s.check(err)
		if r := s.submitHireForm(name, 2, ""); len(r.DataProblems)+len(r.DataDoubts) > 0 || len(r.DataStatuses) != 2 {
			t.Errorf("an ordinary %s has %+v, %+v and %v", name, r.DataProblems, r.DataDoubts, r.DataStatuses)
		}
		for n, c := range []struct{ quote, content string }{
			{"CANCELLED", "BT /F 30 Tf 200 400 Td (CANCELLED) Tj ET\n"},
			{"Revised weekly rate", "BT /F 11 Tf 70 648 Td (Revised weekly rate: 99.00) Tj ET\n"},
		} {
			r := s.submitHireForm(name, 3+n, c.content)
			if r.State != doc.StateDone || !strings.Contains(fmt.Sprint(r.DataDoubts), c.quote) {
				t.Errorf("the %s with %q is %s, with the doubts %+v", name, c.quote, r.State, r.DataDoubts)
			}
			for _, req := range []doc.Export{
				{Format: doc.ExportCSV}, {Format: doc.ExportLines}, {Format: doc.ExportXLSX}, {Format: doc.ExportXLSX, Readable: true},
			} {
				for _, req.Query.Type = range []string{name, ""} {
					if req.Query.Reference = r.Reference; !strings.Contains(s.exportedText(req), c.quote) {
						t.Errorf("the export %+v lacks %q", req, c.quote)
					}
				}
			}
		}
	}
}
