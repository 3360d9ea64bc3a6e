package office_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestExcel_CoveredCellsAreNotRead(t *testing.T) {
	t.Parallel()
	var rows strings.Builder
	for row := 1; row <= 3; row++ {
		rows.WriteString("<row>")
		for _, column := range "ABCD" {
			fmt.Fprintf(&rows, `<c t="inlineStr"><is><t>%c%d</t></is></c>`, column, row)
		}
		rows.WriteString("</row>")
	}
	for ranges, want := range map[string]string{
		"A1:B1":              "A1 C1 D1 A2 B2 C2 D2 A3 B3 C3 D3",
		"B1:B3":              "A1 B1 C1 D1 A2 C2 D2 A3 C3 D3",
		"B2:C3":              "A1 B1 C1 D1 A2 B2 D2 A3 D3",
		"B3:D3 A1:C2":        "A1 D1 D2 A3 B3",
		"B1:XFD1048576":      "A1 B1 A2 A3",
		"A1 B2:B2 D3:A1 :B2": "A1 B1 C1 D1 A2 B2 C2 D2 A3 B3 C3 D3",
	} {
		merges := `<mergeCell ref="` + strings.ReplaceAll(ranges, " ", `"/><mergeCell ref="`) + `"/>`
		got := summarise(t, map[string]string{
			"xl/workbook.xml":            `<workbook><sheets><sheet name="A" id="rId1"/></sheets></workbook>`,
			"xl/_rels/workbook.xml.rels": links(loose, "worksheet", "sheet.xml"),
			"xl/sheet.xml":               "<worksheet><sheetData>" + rows.String() + "</sheetData><mergeCells>" + merges + "</mergeCells></worksheet>",
		})
		if got != want {
			t.Errorf("with %s merged: got %s, want %s", ranges, got, want)
		}
	}
}

func TestWord_FieldInstructionsAreNotRead(t *testing.T) {
	t.Parallel()
	const begin = `<r><fldChar fldCharType="begin"/></r>`
	marks := map[string]string{
		"{": begin, "|": `<r><fldChar fldCharType="separate"/></r>`, "}": `<r><fldChar fldCharType="end"/></r>`,
		"¶": "</p><p>", "deleted{": "<del>" + begin + "</del>",
		"simple": `<fldSimple instr="MERGEFIELD No"><r><t>9</t></r></fldSimple>`,
		"box{":   `<r><fldChar fldCharType="begin"><ffData><checkBox><checked/></checkBox></ffData></fldChar></r>`,
	}
	for content, want := range map[string]string{
		"{ !IF { !MERGEFIELD | 2041 } { !MERGEFIELD | 2041 } | 2041 }": "2041",
		"{ !IF { !MERGEFIELD | !2041 } | 2041 }":                       "2041",
		"{ !IF simple box{ !FORMCHECKBOX } | 2041 }":                   "2041",
		"{ !IF Paid ¶ { !REF | in } ¶ full | Open }":                   "Open",
		"{ !IF { !IF { !REF | a } | b } | { !REF | c } d }":            "c d",
		"{ !SET { !FILLIN | 9 } } 2041":                                "2041",
		"box{ !FORMCHECKBOX } Paid":                                    "☒ Paid",
		"{ !TOC | { !HYPERLINK | One } ¶ Two }":                        "One Two",
		"{ !REF One ¶ { !IF 9 | Two } Three":                           "One Two Three",
		"| } One deleted{ Two }":                                       "One Two",
	} {
		var runs strings.Builder
		for part := range strings.FieldsSeq(content) {
			switch instruction, isInstruction := strings.CutPrefix(part, "!"); {
			case marks[part] != "":
				runs.WriteString(marks[part])
			case isInstruction:
				runs.WriteString("<r><instrText>" + instruction + "</instrText></r>")
			default:
				runs.WriteString(`<r><t xml:space="preserve">` + part + " </t></r>")
			}
		}
		if got := summarise(t, map[string]string{"word/document.xml": "<document><body><p>" + runs.String() + "</p></body></document>"}); got != want {
			t.Errorf("%s: got %q, want %q", content, got, want)
		}
	}
}
