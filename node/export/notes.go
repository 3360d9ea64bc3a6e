package export

import (
	"encoding/xml"
	"fmt"
	"strings"
)

// cellNotes lists the cells of a table's sheets that get an Excel note. A file with very many notes opens slowly,
// so only the first maxNotes cells get one; the others are only highlighted.
type cellNotes []cellNote

// cellNote is the position of a cell that has an Excel note.
type cellNote struct{ sheet, row, column int32 }

const maxNotes = 5000 // per table

// notesDrawing is the element with which a worksheet refers to its notes.
const notesDrawing = `<legacyDrawing r:id="rId1"/>`

// notesContentType returns the element that declares the notes of the worksheet whose file has the given base name.
func notesContentType(file string) string {
	return `<Override PartName="/xl/notes/` + file + `.xml" ContentType="` + openXML + `officedocument.spreadsheetml.comments+xml"/>`
}

// add records a note for a cell, unless maxNotes has been reached.
func (n *cellNotes) add(sheet, row, column int) {
	if len(*n) < maxNotes {
		*n = append(*n, cellNote{int32(sheet), int32(row), int32(column)})
	}
}

// forSheet returns the notes of one sheet.
func (n cellNotes) forSheet(sheet int) cellNotes {
	from, to := 0, 0
	for i, c := range n { // sorted by sheet
		if c.sheet < int32(sheet) {
			from = i + 1
		}
		if c.sheet <= int32(sheet) {
			to = i + 1
		}
	}
	return n[from:to]
}

// writeNotes adds the Excel notes (cell comments) of one worksheet to the workbook. file is the base name of the
// worksheet's file, and cells lists the cells that get a note. It writes three ZIP entries: the comments, their
// VML drawing and the relationships.
func (s *xlsxWriter) writeNotes(file string, cells cellNotes) error {
	note := escapeXML(s.style.note)
	var texts, shapes, ids strings.Builder
	for i, c := range cells {
		fmt.Fprintf(&texts, `<comment ref="%s%d" authorId="0"><text><t>%s</t></text></comment>`, columnLetters(int(c.column)), c.row, note)
		fmt.Fprintf(&shapes, `<v:shape id="_x0000_s%d" type="#_x0000_t202" style="position:absolute;visibility:hidden" fillcolor="#ffffe1" o:insetmode="auto"><v:fill color2="#ffffe1"/>`+
			`<v:shadow on="t" color="black" obscured="t"/><v:path o:connecttype="none"/><v:textbox/><x:ClientData ObjectType="Note"><x:MoveWithCells/><x:SizeWithCells/>`+
			`<x:Anchor>%d, 15, %d, 2, %d, 15, %d, 4</x:Anchor><x:AutoFill>False</x:AutoFill><x:Row>%d</x:Row><x:Column>%d</x:Column></x:ClientData></v:shape>`,
			shapesPerBlock+1+i, c.column+1, c.row-1, c.column+2, c.row+2, c.row-1, c.column)
		if (i+1)%shapesPerBlock == 0 { // the next shape ID is in a new block
			fmt.Fprintf(&ids, ",%d", 1+(i+1)/shapesPerBlock)
		}
	}
	for _, f := range [][2]string{
		{"xl/notes/" + file + ".xml", xml.Header + `<comments xmlns="` + nsSpreadsheet + `"><authors><author>Recto</author></authors><commentList>` + texts.String() + `</commentList></comments>`},
		{"xl/notes/" + file + ".vml", `<xml xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office" xmlns:x="urn:schemas-microsoft-com:office:excel">` +
			`<o:shapelayout v:ext="edit"><o:idmap v:ext="edit" data="1` + ids.String() + `"/></o:shapelayout><v:shapetype id="_x0000_t202" coordsize="21600,21600" o:spt="202" path="m,l,21600r21600,l21600,xe">` +
			`<v:stroke joinstyle="miter"/><v:path gradientshapeok="t" o:connecttype="rect"/></v:shapetype>` + shapes.String() + `</xml>`},
		{"xl/worksheets/_rels/" + file + ".xml.rels", xml.Header + `<Relationships xmlns="` + nsPackage + `relationships"><Relationship Id="rId1" Type="` + nsOfficeRels + `/vmlDrawing" Target="../notes/` + file + `.vml"/>` +
			`<Relationship Id="rId2" Type="` + nsOfficeRels + `/comments" Target="../notes/` + file + `.xml"/></Relationships>`},
	} {
		if err := s.writeZipEntry(f[0], f[1]); err != nil {
			return err
		}
	}
	return nil
}

// shapesPerBlock is the number of VML shape IDs in each block listed in a drawing's idmap.
const shapesPerBlock = 1024
