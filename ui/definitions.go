package ui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// definedMessages returns the texts of a language that package doc defines, so that the message files do not repeat
// them: the titles of export formats, and the English texts of findings.
func definedMessages(language string) messages {
	m := messages{}
	for _, format := range doc.ExportFormats {
		m["export_format."+string(format)] = format.Title()
	}
	if language != Languages[0] {
		return m
	}
	for key, format := range WarningFormats() {
		m[serverGroup+key] = format
	}
	for _, code := range doc.HoldCodes() {
		m["hold."+string(code)] = code.Sentence()
	}
	for _, code := range doc.ReasonCodes() {
		m["waits_because."+string(code)] = code.Summary()
		group := "waiting."
		if code.IsControl() {
			group = "finding."
		}
		m[group+string(code)] = code.Title()
		if advice := code.Advice(); advice != "" {
			m[group+string(code)+"_text"] = advice
		}
	}
	return m
}

// composedWarnings are translated in two steps: as "%s was left out: %s", and then their cause.
var composedWarnings = []doc.WarningCode{doc.WarnPartUnsupported, doc.WarnPartNotMail, doc.WarnWinmailDamaged}

// WarningFormats returns the English formats of the warnings, by the key of their translations.
func WarningFormats() map[string]string {
	formats := map[string]string{}
	for _, code := range doc.WarningCodes() {
		full, short := code.Formats()
		if full != "" && !slices.Contains(composedWarnings, code) {
			formats["warning."+string(code)] = full
		}
		if short != "" {
			formats["warning."+string(code)+".short"] = short
		}
	}
	return formats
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
