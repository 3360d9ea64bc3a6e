package request_test

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCellsStayInTheirColumns(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		pages [][]string
		want  string
	}{
		"a heading without its first cell": {[][]string{{"\t1996\t1993", "Austria\t59\t54", "Spain\t\t22"}}, " | 1996 | 1993;Austria | 59 | 54;Spain |  | 22"},
		"a short row before a full one":    {[][]string{{"Italy\t\t7\t8", "Spain\t1\t2\t3"}}, "Italy |  | 7 | 8;Spain | 1 | 2 | 3"},
		"a single cell":                    {[][]string{{"Tag\tNote\tPrice", "\t\t4.50", "Shelves"}}, "Tag | Note | Price; |  | 4.50;Shelves"},
		"a table that continues": {
			[][]string{{"Date\tText\tDebit\tCredit", "1 May\tRent\t9.00"}, {"Page 2", "2 May\tWages\t\t5.00"}},
			"Date | Text | Debit | Credit;1 May | Rent | 9.00 | ;Page 2;2 May | Wages |  | 5.00",
		},
		"a text across two columns": {
			[][]string{{"Text\tDebit\tCredit", "Balance brought forward from the last page\t\t5.00"}},
			"Text | Debit | Credit;Balance brought forward from the last page | 5.00",
		},
	} {
		m := &model{}
		m.read(t, input(typeOf(t, stockList), reading(c.pages...), doc.CloudPage))
		if got := strings.Join(sentLines(m.requests[0]), ";"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMergedCellsAreDivided(t *testing.T) {
	t.Parallel()
	words := reading([]string{"Stop\tEarly\tLate", "Belmont\t10:04p\t11:10p"})
	words.Pages[0].Words[4].Box[2] = words.Pages[0].Words[5].Box[0] - 20 // too close for a new cell
	m := &model{}
	m.read(t, input(typeOf(t, stockList), words, doc.CloudPage))
	if got := sentLines(m.requests[0])[1]; got != "Belmont | 10:04p | 11:10p" {
		t.Errorf("got %q", got)
	}
}

func TestTablesWithEmptyCellsGoAsImages(t *testing.T) {
	t.Parallel()
	full := slices.Repeat([]string{"Italy\t1\t2\t3"}, 4)
	sparse := append(slices.Clone(full), "Spain\t\t2\t3")
	for _, c := range []struct {
		pages            [][]string
		allow            doc.DisclosureLevel
		maxPages, images int
	}{
		{[][]string{full, sparse}, doc.CloudImage, doc.AllPages, 1},
		{slices.Repeat([][]string{sparse}, 10), doc.CloudImage, doc.AllPages, 8},
		{[][]string{sparse}, doc.CloudPage, doc.AllPages, 0},
		{[][]string{sparse}, doc.CloudImage, 0, 0}, // settings of an earlier release
	} {
		in, m := input(typeOf(t, stockList), reading(c.pages...), c.allow), &model{}
		in.Settings.MaxPages, in.Provider.Abilities.Pictures, in.Provider.Pictures = c.maxPages, true, &doc.ImageTokenRule{}
		in.Picture = func(context.Context, int) ([]byte, error) {
			var b bytes.Buffer
			err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)), nil)
			return b.Bytes(), err
		}
		if got := m.read(t, in); len(m.requests) != 1 || len(m.requests[0].Pictures) != c.images || len(got.Images) > 0 {
			t.Errorf("%s, limit %d: %d requests, %d images, incomplete text on %v", c.allow, c.maxPages, len(m.requests), len(m.requests[0].Pictures), got.Images)
		}
	}
}
