package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final/loose"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/imported/recheck"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// explainLooseAmounts makes a note of each loose amount that a confirming model calls information. The page must not
// suggest otherwise, by a word for a deduction or by printing the remainder. A model gives no other role.
func (m *merger) explainLooseAmounts() {
	payable := m.out.Field(m.totalName())
	if !m.confirms || payable == nil || !m.agreed[payable.Name] {
		return
	}
	if due := m.out.Field(prompt.DueField); due != nil {
		payable = due
	}
	m.out.LooseAmounts = slices.Clone(m.out.LooseAmounts)
	for i, a := range m.out.LooseAmounts {
		hasRemainder := slices.ContainsFunc(m.out.LooseAmounts, func(o doc.LooseAmount) bool {
			return thousandths(a.Amount)+thousandths(o.Amount) == value.Abs(thousandths(payable.Value))
		})
		if a.Role == "" && !a.InTotal && !a.AmongTotals && !hasRemainder && !loose.MentionsDeduction(a.Text) && m.response.IsInformation(a.Amount) {
			m.out.LooseAmounts[i].Role, m.out.LooseAmounts[i].Source = doc.TotalNote, m.source
		}
	}
}

// answerOnAmounts returns what package recheck needs to judge the loose amounts that a schema has inherited.
func (m *merger) answerOnAmounts() *recheck.Answer {
	effectOf := func(amount string) recheck.Effect {
		switch effects := m.response.EffectsOf(amount); {
		case len(effects) == 0:
			return recheck.Unstated
		case slices.Contains(effects, prompt.EffectChangesPayment):
			return recheck.ChangesPayment
		case m.response.IsInformation(amount):
			return recheck.Information
		}
		return recheck.Unclear
	}
	return &recheck.Answer{Agreed: m.agreed, EffectOf: effectOf, IsInProse: m.isInProse}
}
