package ui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// definedMessages returns the texts of a language that package doc defines, so that the message files do not repeat
// them: the titles of export formats, and the English sentences of holds and review reasons.
func definedMessages(language string) messages {
	m := messages{}
	for _, format := range doc.ExportFormats {
		m["export_format."+string(format)] = format.Title()
	}
	if language != Languages[0] {
		return m
	}
	for _, code := range doc.HoldCodes() {
		m["hold."+string(code)] = code.Sentence()
	}
	for _, code := range doc.ReasonCodes() {
		m["waits_because."+string(code)] = code.Summary()
	}
	return m
}

// formatMenu returns the names of formats for a menu. Excel comes first, because most users of the pages want it.
func formatMenu(formats []doc.ExportFormat) (names []string) {
	for _, format := range formats {
		at := len(names)
		if format == doc.ExportXLSX {
			at = 0
		}
		names = slices.Insert(names, at, string(format))
	}
	return names
}
