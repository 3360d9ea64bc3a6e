package decode_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestHiddenCharactersOfPDFWords(t *testing.T) {
	const dark, at = "0 0 0.4 rg 40 490 300 30 re f ", "BT /F 12 Tf 50 500 Td "
	for name, c := range map[string]struct {
		content, want string
		warnings      int
	}{
		"white digit":       {at + "1 g (9) Tj 0 g (216.00) Tj ET", "216.00", 1},
		"pale digit":        {at + "0.96 g (9) Tj 0 g (216.00) Tj ET", "216.00", 1},
		"white minus":       {at + "(216.00) Tj 1 g (-) Tj ET", "216.00", 1},
		"no ink before":     {at + "3 Tr (9) Tj 0 Tr (216.00) Tj ET", "216.00", 1},
		"no ink after":      {at + "(216.00) Tj 3 Tr (-) Tj ET", "216.00", 1},
		"tiny before":       {at + "/F 0.5 Tf (9) Tj /F 12 Tf (216.00) Tj ET", "216.00", 1},
		"tiny within":       {at + "(21) Tj /F 0.5 Tf (9) Tj /F 12 Tf (6.00) Tj ET", "216.00", 1},
		"squeezed":          {at + "(2) Tj 1 Tz (9) Tj 100 Tz (16.00) Tj ET", "216.00", 1},
		"below a digit":     {at + "(21) Tj 1 g [(9) 556] TJ 0 g (6.00) Tj ET", "216.00", 1},
		"covered digit":     {at + "(9216.00) Tj ET 1 g 48 497 8.6 14 re f", "216.00", 1},
		"covered thousand":  {at + "(9,216.00) Tj ET 1 g 48 497 11.9 14 re f", "216.00", 1},
		"covered minus":     {at + "(-216.00) Tj ET 1 g 48 497 6 14 re f", "216.00", 1},
		"clipped digit":     {"56.6 490 200 30 re W n " + at + "(9216.00) Tj ET", "216.00", 1},
		"drawn separately":  {at + "(216.00) Tj 0 -40 Td (End) Tj -6.5 40 Td 1 g (9) Tj ET", "216.00 End", 1},
		"below other words": {at + "1 g (999.00) Tj 0 g 0 -40 Td (End) Tj 0 40 Td (216.00) Tj ET", "216.00 End", 1},
		"white padding":     {at + "(Due) Tj 1 g (____) Tj 0 g (216.00) Tj ET", "Due 216.00", 1},
		"dark on dark":      {dark + at + "(9) Tj 1 g (216.00) Tj ET", "216.00", 1},
		"white on dark":     {dark + at + "1 g (-1,216.00) Tj ET", "-1,216.00", 0},
		"two colours":       {at + "1 0 0 rg (-) Tj 0 g (216) Tj 0.6 g (.00) Tj ET", "-216.00", 0},
		"small and pale":    {at + "0.8 g /F 5 Tf (-1,216.00) Tj ET", "-1,216.00", 0},
	} {
		p := firstPage(t, pdf(page{text: visible + c.content}))
		got := strings.TrimPrefix(texts(p), "Invoice number 4711 Total 119,00 ")
		if got != c.want || len(p.Warnings) != c.warnings {
			t.Errorf("%s: got %q with the warnings %q, want %q", name, got, p.Warnings, c.want)
		}
	}
}

// Rendering moves a glyph by up to a pixel, which is the whole width of a small comma.
func TestSmallPunctuationIsVisibleAtEveryPosition(t *testing.T) {
	const number, count = "-1.941,10:1", 400
	var content strings.Builder
	for i := range count {
		size, x, y := 4+i%7, 30+float64(i%8)*68+float64(i)*0.013, 800-float64(i/8)*15.07
		fmt.Fprintf(&content, "BT /F %d Tf %.3f %.3f Td (%s) Tj ET ", size, x, y, number)
	}
	if p := firstPage(t, pdf(page{text: content.String()})); strings.Count(texts(p), number) != count || p.Dropped > 0 {
		t.Errorf("%d of %d numbers lost a character", p.Dropped, count)
	}
}

func TestHiddenCharactersOfHTML(t *testing.T) {
	t.Parallel()
	for source, warnings := range map[string]int{
		`<span style="color:#fff">9</span>216.00`:                                          1,
		`<font color=white>9</font>216.00`:                                                 1,
		`216.00<i style="color:rgba(0,0,0,0)">-</i>`:                                       1,
		`21<i style="font-size:0">9</i>6.00`:                                               1,
		`21<i hidden>9</i>6.00`:                                                            1,
		`<p style="background:navy;color:white"><i style="color:rgb(0 0 128)">9</i>216.00`: 1,
		`<p style="background:url(a.png)"><i style="color:white">9</i>216.00`:              1,
		`<p style="background:url(a.png);color:white">216<b>.00</b>`:                       0,
		`<table><tr bgcolor="#003366"><td style="color:white">216.00</table>`:              0,
		`<link rel=stylesheet href=a.css><div class=banner><p style="color:white">216.00`:  0,
		`<p style="position:absolute;color:white">216.00`:                                  0,
		`2&#x200b;1&zwnj;6&#x2060;.&shy;0&#xfeff;0`:                                        0,
	} {
		if pages, got := statedPages(t, "<html>"+source); rowsOf(pages) != "216.00" || len(got) != warnings {
			t.Errorf("%s: got %q with the warnings %q", source, rowsOf(pages), got)
		}
	}
}
