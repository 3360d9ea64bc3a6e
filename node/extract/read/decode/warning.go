package decode

import "github.com/recto-edge/recto/node/doc"

// addWarning appends w to both lists of warnings of f.
func (f *File) addWarning(w doc.Warning) {
	f.Warnings, f.WarningDetails = append(f.Warnings, w.Text), append(f.WarningDetails, w)
}

// addWarning appends w to both lists of warnings of p.
func (p *Page) addWarning(w doc.Warning) {
	p.Warnings, p.WarningDetails = append(p.Warnings, w.Text), append(p.WarningDetails, w)
}

// ReportsUncalculated reports whether w names cells whose formula has no stored result.
func ReportsUncalculated(w doc.Warning) bool {
	return w.Code == doc.WarnPartOmitted && w.Params["reason"] == reasonUncalculated
}
