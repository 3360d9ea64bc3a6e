package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func certificateText(n int, withheld string) string {
	return fmt.Sprintf(`Harbour Tax Office
Withholding certificate

Certificate code          WH-10%d
Tax withheld              %s

Issued under the revenue act
Keep this certificate for ten years`, n, withheld)
}

// officeWithCertificates has approved two certificates, on which the tax is printed and confirmed as given.
func officeWithCertificates(t *testing.T, fieldType doc.FieldType, printed, confirmed string) *office {
	o := newOffice(t, doc.Type{Name: "certificate", Title: "Withholding certificate", Fields: []doc.FieldSpec{
		{Name: "code", Title: "Certificate code", Type: doc.Identifier}, {Name: "tax", Title: "Tax withheld", Type: fieldType},
	}})
	for n := range 2 {
		o.approve(printedFrom(doc.FromText, certificateText(n, printed)), "tax", confirmed)
	}
	return o
}

// A number such as 840.000 has two readings. The confirmed numbers decide, whatever their size.
func TestConfirmedNumbersDecideOnTheThousandsSeparator(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ confirmed, confirmedValue, next, want string }{
		{"1.204.000", "1204000", "840.000", "840000"},
		{"1,204,000", "1204000", "840,000", "840000"},
		{"12,04,000", "1204000", "84,000", "84000"},
		{"204.000", "204000", "1.840.000", "1840000"},
		{"204.000", "204000", "840.000", "840000"},
		{"1,204,000.000", "1204000", "840.000", "840"},
		{"1 204.000", "1204", "840.000", "840"},
		{"204,000", "204", "840,000", "840"},
	} {
		for fieldType, decimals := range map[doc.FieldType]string{doc.Money: ".00", doc.Number: ""} {
			o := officeWithCertificates(t, fieldType, c.confirmed, c.confirmedValue+decimals)
			what := fmt.Sprintf("%s %s after %s", fieldType, c.next, c.confirmed)
			got := o.wantRoute(what, printedFrom(doc.FromText, certificateText(2, c.next)), doc.RouteLocal)
			if f := got.Field("tax"); f == nil || f.Value != c.want+decimals {
				t.Errorf("%s: got %+v, want %s", what, f, c.want+decimals)
			}
		}
	}
}

// A confirmed text keeps its spelling on later documents, but a text that differs in a sign is another value.
func TestConfirmedSpellingDoesNotReplaceAnotherValue(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fieldType                      doc.FieldType
		printed, confirmed, next, want string
	}{
		{doc.Text, "Grade AA+", "Grade AA+", "Grade AA-", "Grade AA-"},
		{doc.Text, "Grade AA+", "Grade AA+", "Grade AA", "Grade AA"},
		{doc.Text, "12.5 mg", "12.5 mg", "1.25 mg", "1.25 mg"},
		{doc.Text, "< 5 ppm", "< 5 ppm", "5 ppm", "5 ppm"},
		{doc.Text, "< 5 ppm", "< 5 ppm", "< 5 ppm", "< 5 ppm"},
		{doc.Text, "5 ppm", "5 ppm", "<= 5 ppm", "<= 5 ppm"},
		{doc.Text, "-> 5 bags", "5 bags", "-> 6 bags", "6 bags"},
		{doc.Identifier, ">> 4711", "4711", ">> 4712", "4712"},
		{doc.Text, "5 C", "5 C", "-5 C", "-5 C"},
		{doc.Identifier, "B1-23", "B1-23", "B12-3", "B12-3"},
		{doc.Text, "Avon AP PARATUS, Ltd.", "Avon Apparatus Ltd", "Avon AP PARATUS, Ltd.", "Avon Apparatus Ltd"},
	} {
		o := officeWithCertificates(t, c.fieldType, c.printed, c.confirmed)
		got := o.read(printedFrom(doc.FromText, certificateText(2, c.next)))
		if f := got.Field("tax"); f == nil || f.Value != c.want || c.next == c.printed && !f.Accepted {
			t.Errorf("%q after %q: got %+v, want %q", c.next, c.confirmed, f, c.want)
		}
	}
}

func TestValueWithANewNeighbourWaits(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fieldType                 doc.FieldType
		printed, confirmed, usual string
		unusual                   []string
	}{
		{doc.Number, "7.25", "7.25", "5.25", []string{"< 5.25", "<5.25", "- 5.25", "≥ 5.25", "5.25 - 7.50", "5 1/2", "5½", "5.25 %"}},
		{doc.Number, "7.25 mW", "7.25", "5.25mW", []string{"5.25 MW", "5.25 kilowatts", "5.25"}},
		{doc.Money, "$7.25", "7.25", "$5.25", []string{"$5.25 million", "$5.25 Dr", "< $5.25", "$5.25 - $9.00"}},
		{doc.Percent, "7.25 %", "7.25", "5.25 %", []string{"5.25 ‰", "> 5.25 %"}},
		{doc.Date, "4 April 2026", "2026-04-04", "5 June 2026", []string{"1 - 5 June 2026", "5 June 2026 (cancelled)"}},
		{doc.Identifier, "AB-1234", "AB-1234", "AB-1235", []string{"AB-1235 A", "AB-1235 (void)"}},
	} {
		o := officeWithCertificates(t, c.fieldType, c.printed, c.confirmed)
		o.wantRoute(c.usual, printedFrom(doc.FromText, certificateText(2, c.usual)), doc.RouteLocal)
		for _, next := range c.unusual {
			o.wantRoute(next, printedFrom(doc.FromText, certificateText(2, next)), doc.RouteReview)
		}
	}
}

func TestNoticeInTheLayoutOfAnOwnTypeWaitsUntilOneIsConfirmed(t *testing.T) {
	t.Parallel()
	o := newOffice(t, doc.Type{Name: "levy", Title: "Levy", Fields: []doc.FieldSpec{{Name: "sum", Title: "Sum", Type: doc.Money}}})
	o.requested = "levy" // no keyword identifies the type
	for n := range 2 {
		o.approve(printedFrom(doc.FromText, certificateText(n, "12.50")), "sum", "12.50")
	}
	o.requested = ""
	for n, want := range []bool{true, false} {
		text := strings.Replace(certificateText(2+n, "12.50"), "Withholding certificate", "Quotation", 1)
		if got := o.read(printedFrom(doc.FromText, text)); got.Type != doc.TypeNotice || got.IsTypeUncertain() != want {
			t.Errorf("quotation %d: type %s (%v), evidence %v", n, got.Type, got.TypeConfidence, got.TypeEvidence)
		}
		o.approve(printedFrom(doc.FromText, text))
	}
}
