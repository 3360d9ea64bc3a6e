package read

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/mrz"
	"github.com/recto-edge/recto/node/extract/read/ocr/legible"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// Facts is what is known about a document before its words are interpreted.
type Facts struct {
	Summary             // its Warnings include those about single pages
	MRZ     []doc.Field // from a machine-readable zone
	Codes   []doc.Field // from payment and trade codes (EPC, Swiss QR, GS1)
	Form    []doc.Field // filled-in PDF form fields
}

// CollectFacts returns what exact sources state about the document with the given pages.
func CollectFacts(file Summary, pages []doc.Page) Facts {
	facts := Facts{Summary: file}
	facts.Warnings = slices.Clone(file.Warnings)
	for _, p := range pages {
		for _, warning := range p.WarningDetails {
			facts.Warnings = append(facts.Warnings, warning.OnPage(p.Number))
		}
		if p.GuessedEncoding != "" && !facts.HasGuessedEncoding() {
			facts.Warnings = append(facts.Warnings, doc.NewWarning(doc.WarnEncodingGuessed, p.GuessedEncoding))
		}
		facts.Codes = append(facts.Codes, symbol.Fields(p.Symbols, p.Number)...)
		facts.Form = append(facts.Form, p.Form...)
	}
	if legible.IsBlank(pages) {
		facts.Warnings = append(facts.Warnings, doc.NewWarning(doc.WarnScanEmpty))
	}
	facts.MRZ, _ = mrz.Read(Zones(pages))
	return facts
}

// HasGuessedEncoding reports whether the character encoding of the pages or of the e-invoice was guessed.
func (f Facts) HasGuessedEncoding() bool {
	return doc.Result{WarningDetails: f.Warnings}.HasWarning(doc.WarnEncodingGuessed)
}
