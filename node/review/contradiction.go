package review

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/result/derive"
)

// IsContradiction reports whether a warning concerns a correction that the page or the settings contradict.
func IsContradiction(code doc.WarningCode) bool {
	return code == doc.WarnCorrectionContradicted || code == doc.WarnCorrectionOwnCompany
}

// warnAboutContradictions adds a warning to after for each value that a reviewer has changed since before, and that
// the page or the settings contradict. The reviewer's value is used all the same. The warnings about values that the
// reviewer left unchanged stay.
func (s *Service) warnAboutContradictions(t doc.Type, words doc.Reading, before doc.Result, after *doc.Result) {
	baseline := fields.Baseline{Type: t, Fields: before.Fields, Pages: words.Pages}
	if s.Companies != nil {
		baseline.MasterData = masterdata.New(s.Companies(), nil)
	}
	warnings := slices.DeleteFunc(slices.Clone(after.WarningDetails), func(w doc.Warning) bool {
		return IsContradiction(w.Code) && !slices.Equal(before.Values(w.Params["field"]), after.Values(w.Params["field"]))
	})
	hasNewRole := slices.ContainsFunc(after.LooseAmounts, func(a doc.LooseAmount) bool {
		return a.AssumedRole != "" && a.Role != "" && a.Role != doc.TotalNote && !slices.Contains(before.LooseAmounts, a)
	})
	for _, spec := range t.Fields {
		if hasNewRole && totals.IsAmountField(spec.Name) {
			continue // the amounts follow from the role that the reviewer was asked for
		}
		if f := after.Field(spec.Name); f != nil && derive.IsDerived(*f) {
			continue // the reviewer changed only its inputs
		}
		old := before.Field(spec.Name)
		switch c, shown := baseline.Check(spec.Name, after.Fields); {
		case c == fields.OwnCompany:
			warnings = append(warnings, doc.NewWarning(doc.WarnCorrectionOwnCompany, spec.Name, shown))
		case c != fields.Uncontradicted && old.Source != doc.FromPerson:
			warnings = append(warnings, doc.NewWarning(doc.WarnCorrectionContradicted, spec.Name, shown))
		}
	}
	after.SetWarnings(warnings)
}
