package ui

import (
	"testing/fstest"
	"time"
)

func examplePanels(frame Frame) PanelPage {
	statuses := []Connection{
		{Name: "erp", At: "//erp.example", State: "trouble", Since: time.Now(), Why: "no answer", Waits: -1, Of: "messages"},
		{Name: "/srv/scans", Member: "cellar", State: "ok", Waits: 2, Of: "documents"},
	}
	listing := Listing{Icon: "mail", Manual: "inputs.md#example"}
	return PanelPage{Frame: frame, Group: "outputs", Selected: "example", Panels: []Panel{
		{Kind: PanelExportTemplates, Listing: listing, Template: PanelExportTemplates, Data: exampleExportTemplates(frame), InUse: true},
		{Kind: "example", Listing: listing, Template: PanelNamed, Data: exampleNamed(frame), Statuses: statuses},
	}}
}

func exampleNamed(frame Frame) SectionPage {
	return SectionPage{
		Frame: frame, Kind: "example", At: "/destinations/example", Error: "no", Tried: "logs", Selected: true,
		Configured: []Connection{{At: "/srv/scans", Member: "box1", State: "ok"}},
		Backups:    []BackupList{{Schedule: "new"}, {Schedule: "nightly", Restore: "recto backup restore x", Rows: []BackupRow{{File: "x", Full: true}, {File: "y"}, {Error: "no"}}}},
		Trouble:    "no answer", List: []Connection{{Name: "logs", State: "ok"}, {Name: "old", State: "paused"}},
		Fields: []SectionField{{Name: "address", Form: "text"}, {Name: "key", Form: "secret"}, {Name: "trust", Form: "file"}},
		Folds: []SectionFold{{Name: "more", Fields: []SectionField{
			{Name: "key", Form: "language"}, {Name: "key", Form: "type", Options: []Option{{Value: "invoice", Text: "Invoice"}}},
			{Name: "key", Form: "mailboxes", Options: []Option{{Value: "smtp"}}}, {Name: "sees", Form: "scopes", Scopes: []GroupScope{{Options: []Option{{Text: "Invoice"}}}}},
		}}},
	}
}

// exampleSection is what a package of connections brings.
var exampleSection = Section{Name: "example", Path: "/destinations/example", Listing: Listing{Group: "inputs", Icon: "mail"}, Files: fstest.MapFS{
	"en.json": texts("Examples"), "de.json": texts("Beispiele"), "fr.json": texts("Exemples"),
}}

func texts(title string) *fstest.MapFile {
	return &fstest.MapFile{Data: []byte(`{"example": {"title": "` + title + `", "lead": "-", "heading": "-", "add": "-", "none": "-", "address": "-", "key": "-", "trust": "-"}}`)}
}
