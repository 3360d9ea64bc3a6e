package reader_test

import (
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// convertDisplayed returns the documents in the named fixtures, with their Markdown in Saved.
func convertDisplayed(t *testing.T, names ...string) (results []reader.FileResult) {
	t.Helper()
	var paths []string
	for _, name := range names {
		paths = append(paths, "testdata/displayed/"+name)
	}
	options := reader.FileOptions{Workers: 1, Format: "markdown", Save: func(write func(io.Writer) error) (string, error) {
		var text strings.Builder
		err := write(&text)
		return strings.ReplaceAll(text.String(), `\`, ""), err
	}}
	err := reader.Extract(t.Context(), options, paths, func(r reader.FileResult) error {
		if r.Error != nil {
			return r.Error
		}
		if r.Saved != "" {
			results = append(results, r)
		}
		return nil
	})
	if err != nil || len(results) < len(names) {
		t.Fatalf("%d results, %v", len(results), err)
	}
	return results
}

func TestMarkdownHasWhatTheFileDisplays(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	patterns := map[string]string{
		"equation.docx":         `4 1/2 %.*Share: 1/3.*10⁶`,
		"placeholder.docx":      `Approved by: \| +\|`,
		"powers.docx":           `10¹².*10¹⁰ CFU`,
		"redline.pdf":           `~~£?900~~ ?£?950.*~~12~~ ?24`,
		"symbols.docx":          `50 µg.*12 µg/kg.*−20 °C.*25±2.*☐ Yes +☑ No`,
		"inserted-html.docx":    `6\.5 bar.*End of report`,
		"pasted-scan.docx":      `receipt is below.*42\.00`,
		"inch.csv":              `\| Bolt, zinc \| 4 \|.*\| Pipe 3" long \|`,
		"note.txt":              `<Accounts Payable>.*\+ 10\.00`,
		"outline-watermark.pdf": `Invoice number: AJ-2041.*768\.00`,
		"uncalculated.xlsx":     `was left out: the formula`,
		"white-account.docx":    `hidden text`,
	}
	for _, r := range convertDisplayed(t, slices.Sorted(maps.Keys(patterns))...) {
		want := patterns[filepath.Base(r.File)]
		if want == "" || !regexp.MustCompile("(?s)"+want).MatchString(r.Saved+r.SavedNote) {
			t.Errorf("%s does not match %q:\n%s%s", r.File, want, r.Saved, r.SavedNote)
		}
	}
}

func TestInvoicesFollowPagesFootersAndWatermarks(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	results := convertDisplayed(t, "unused-footer.docx", "watermark.docx", "outline-watermark.pdf", "three-invoices.docx")
	if got := results[0].Values("iban"); !slices.Equal(got, []string{"GB33TEST40404011223344"}) {
		t.Errorf("with an unused footer, the IBAN is %q", got)
	}
	for _, r := range results[1:3] {
		if !slices.ContainsFunc(r.Holds, func(h doc.ReviewHold) bool { return h.Code == doc.HoldCancelled }) {
			t.Errorf("%s has the holds %v", r.File, r.Holds)
		}
	}
	var got []string
	for _, r := range results[3:] {
		got = slices.Concat(got, r.Values("invoice_number"), r.Values("gross_total"))
	}
	if want := []string{"AJ-2041", "768.00", "AJ-2042", "1176.00", "AJ-2043", "1584.00"}; !slices.Equal(got, want) {
		t.Errorf("the mail merge gives %q, want %q", got, want)
	}
}
