package office_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/office"
)

func TestSmallFilesThatExpandAreRefused(t *testing.T) {
	longWord := strings.Repeat("x", 100_000)
	repeatedRows := func(text string) string {
		return `<table><table-row number-rows-repeated="5000"><table-cell number-columns-repeated="60"><p>` + text + `</p></table-cell></table-row></table>`
	}
	for name, parts := range map[string]map[string]string{
		"nested repeated cells": openDocumentParts(nestedRepeatedCells(20), ""),
		"repeated long text":    openDocumentParts(repeatedRows(longWord), ""),
		"many repeated rows":    openDocumentParts(strings.Repeat(repeatedRows(" "), 2000), ""),
		"shared string":         excelParts(strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 1000), "<si><t>"+longWord+"</t></si>", ""),
	} {
		z := packStored(t, parts)
		var err error
		used := allocatedBy(func() {
			var document office.Document
			if document, err = office.Office(z, office.Recognise(z)); err == nil {
				_, err = office.Pages(document.Blocks)
			}
		})
		if !errors.Is(err, office.ErrLarge) || used > 64<<20 {
			t.Errorf("%s: error %v after allocating %d MB", name, err, used>>20)
		}
	}
}

func TestOverlongNumberFormatIsIgnored(t *testing.T) {
	lines, _ := read(t, excelParts(`<row><c><v>1.5</v></c></row>`, "", "0.00"+strings.Repeat(`\x`, 1000)))
	same(t, lines, "1.5")
}

func TestDeeplyWrappedParagraphsAreNotCopiedPerLevel(t *testing.T) {
	body := strings.Repeat("<sdt>", 400) + strings.Repeat("<p/>", 5000) + strings.Repeat("</sdt>", 400)
	for _, parts := range []map[string]string{wordParts(body, "", ""), openDocumentParts(body, "")} {
		if used := allocatedBy(func() { checkOffice(t, parts) }); used > 64<<20 {
			t.Errorf("allocated %d MB", used>>20)
		}
	}
}

func TestUnclosedFormattingElements(t *testing.T) {
	var distinct strings.Builder
	for i := range 300 {
		fmt.Fprintf(&distinct, "<b id=%d>", i)
	}
	if _, err := office.HTML("<p>" + distinct.String() + strings.Repeat("<p>x", 6000)); !errors.Is(err, office.ErrLarge) {
		t.Errorf("300 elements reopened in 6000 paragraphs: error %v, want ErrLarge", err)
	}
	if _, err := office.HTML("<table>" + strings.Repeat("<tr><td><font size=2><b>Total<td><font size=1>9.00", 4000)); err != nil {
		t.Errorf("a table with unclosed elements in each cell: %v", err)
	}
}
