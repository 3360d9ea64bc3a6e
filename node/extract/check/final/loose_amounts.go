package final

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final/loose"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// maxOpenAmounts limits the loose amounts about which a reviewer is asked one by one.
const maxOpenAmounts = 20

// payableFields returns the names of the total and the amount due, if t is the invoice type or a user's type like it.
// Otherwise total is "".
func payableFields(t doc.Type) (total, due string) {
	if t.Name == types.Invoice {
		return grossField, dueField
	}
	if total = nameWithRole(t, doc.RoleTotal); len(t.Schema) > 0 || !t.IsInvoice() {
		return "", ""
	}
	if i := validate.SumsOf(t).Due; i >= 0 {
		due = t.Fields[i].Name
	}
	return total, due
}

func nameWithRole(t doc.Type, role doc.Role) string {
	if i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Role() == role }); i >= 0 {
		return t.Fields[i].Name
	}
	return ""
}

// findLooseAmounts returns the amounts that need a role, and the stored amounts that have one. An e-invoice states its
// amount due, and so has none. byLabel has the positions of those that an approval of their label can explain.
func (v *invoice) findLooseAmounts() (found []doc.LooseAmount, byLabel map[doc.LooseAmount]loose.Position) {
	totalName, dueName := payableFields(v.docType)
	total, due := v.field(totalName), v.field(dueName)
	if total.Value == "" || total.Source == doc.FromXML {
		return nil, nil
	}
	stored := slices.DeleteFunc(slices.Clone(v.LooseAmounts), func(a doc.LooseAmount) bool {
		// A doubt about the total outlasts a model's values. The other amounts are found again, unless new values explain them.
		isLasting := a.InTotal != a.AmongTotals
		return a.Role == "" && !isLasting
	})
	found, byLabel = mergeByPlace(stored, v.findDebtsAmongItems()), map[doc.LooseAmount]loose.Position{}
	if isRefund := signed(due.Value) < 0 && signed(total.Value) > 0; !isRefund {
		for _, a := range v.scanPages(total, due, found) {
			role := totals.LineAt(&v.Result, a.LooseAmount).Role
			affectsOnlyDue := a.Position == loose.Elsewhere || a.Position == loose.Repeat
			if dueName == "" && affectsOnlyDue || a.Position == loose.BeforeDue && v.isKnownPayment(role, a.Text) {
				continue
			}
			if a.Position == loose.Repeat || a.Position == loose.BeforeDue && (role != doc.TotalUnknown || v.hasUsualCalculation()) {
				byLabel[a.LooseAmount] = a.Position
			}
			found = append(found, a.LooseAmount)
		}
	}
	return mergeByPlace(found, v.findLooseAmongTotals()), byLabel
}

// isKnownPayment reports whether a line with the given role and text is a payment by its label or by an earlier review.
// A copy of the invoice type stores no lines, so its roles show neither.
func (v *invoice) isKnownPayment(role doc.TotalRole, text string) bool {
	mayReducePrice := slices.ContainsFunc([]locale.Kind{"discounts", "applied credits", "billed before", "billed to date"},
		func(kind locale.Kind) bool { return locale.Has(kind, text) })
	return v.docType.Name == types.Invoice && role == doc.TotalPayment && !mayReducePrice
}

// mergeByPlace returns the first amount of lists at each place. It discards a language model's answer about an amount
// among the totals.
func mergeByPlace(lists ...[]doc.LooseAmount) (out []doc.LooseAmount) {
	byAmount := map[string][]int{} // a long document has thousands of amounts
	for _, a := range slices.Concat(lists...) {
		equal := byAmount[a.Amount]
		k := slices.IndexFunc(equal, func(i int) bool { return out[i].IsAt(a.Page, a.Box) || a.IsAt(out[i].Page, out[i].Box) })
		if k < 0 {
			byAmount[a.Amount], out = append(equal, len(out)), append(out, a)
		} else if first := &out[equal[k]]; a.AmongTotals && isModelNote(*first) {
			*first = a
		}
	}
	return out
}

func isModelNote(a doc.LooseAmount) bool {
	return a.Source == doc.FromLLMLocal || a.Source == doc.FromLLMCloud
}

// scanPages returns the amounts on all pages that neither the calculation nor kept accounts for.
func (v *invoice) scanPages(total, due doc.Field, kept []doc.LooseAmount) []loose.Amount {
	in := loose.Invoice{
		Text: v.text, Fields: v.Fields, Currency: cmp.Or(v.field(currencyField).Value, total.Currency),
		Date: v.field(nameWithRole(v.docType, doc.RoleIssueDate)).Value,
		Net:  v.amount(netField), Tax: v.amount(taxField), Total: magnitude(total.Value), Due: magnitude(cmp.Or(due.Value, total.Value)),
		Arrears: v.amount(totals.FieldOf(doc.TotalArrears)), IsPayable: signed(cmp.Or(due.Value, total.Value)) > 0,
	}
	if in.Due == 0 && !v.isPrintedInPlace(due) { // the payment may cover only a part
		in.Due = in.Total
	}
	if v.isPrintedInPlace(total) && !hasDecimals(total) {
		in.WholeTotal = &doc.Place{Page: total.Page, Box: *total.Box}
	}
	for _, name := range []string{total.Name, due.Name, netField, taxField, itemSumField} {
		spec, _ := v.docType.Field(name)
		in.Labels = append(in.Labels, spec.Labels...)
	}
	v.addCalculation(&in)
	v.addSubtotals(&in)
	for _, amount := range v.payable {
		in.Payable = append(in.Payable, value.Abs(amount)*cent)
	}
	for _, a := range kept {
		in.Places = append(in.Places, doc.Place{Page: a.Page, Box: a.Box})
	}
	return loose.Find(in)
}

// addSubtotals adds the amounts of which the total consists to in.
func (v *invoice) addSubtotals(in *loose.Invoice) {
	sums := validate.SumsOf(v.docType)
	net, tax := v.fieldAt(sums.Net), v.fieldAt(sums.Tax)
	in.Subtotals = append(v.subtotals(), in.Total, in.Arrears)
	if signed(tax.Value) != 0 && value.Abs(magnitude(net.Value)+magnitude(tax.Value)-in.Total) < unit {
		in.Subtotals = append(in.Subtotals, magnitude(net.Value), magnitude(tax.Value))
		in.IsTaxed = len(v.field(taxesTable).Rows) > 1 || v.isPrinted(net) && v.isPrinted(tax)
	}
}

// addCalculation adds the amounts and places that the calculation explains to in.
func (v *invoice) addCalculation(in *loose.Invoice) {
	add := func(f doc.Field) {
		if in.Known = append(in.Known, magnitude(f.Value)); f.Box != nil {
			in.Places = append(in.Places, doc.Place{Page: f.Page, Box: *f.Box})
		}
		for _, n := range v.numbersAt(f) { // the number may extend beyond the box
			if n.equals(magnitude(f.Value)) {
				in.Places = append(in.Places, doc.Place{Page: n.page, Box: n.box})
			}
		}
	}
	in.Known = append(v.subtotals(), in.Total, in.Due)
	var running int64
	for _, line := range v.Totals {
		if base := magnitude(line.Base); base > 0 {
			in.Known = append(in.Known, base, base+magnitude(line.Amount))
		}
		in.Rates = append(in.Rates, magnitude(line.Rate))
		switch line.Role {
		case doc.TotalUnexplained:
		case doc.TotalNote:
			in.Known = append(in.Known, magnitude(line.Amount))
		case doc.TotalResult, doc.TotalIncludedTax:
			add(fieldOf(line))
		default:
			add(fieldOf(line))
			running += signed(line.Amount)
			if in.Known = append(in.Known, running); signed(line.Amount) < 0 || line.Role == doc.TotalArrears {
				in.Deducted = append(in.Deducted, magnitude(line.Amount))
			}
		}
	}
	for _, f := range v.amountFields() {
		isDeduction := f.Name == paidField || slices.Contains(totals.DeductionFields(), f.Name)
		if !isDeduction && (f.Accepted || v.docType.RequiresVerified(f.Name)) {
			add(f)
		}
	}
	c := v.calculation
	for _, n := range []int64{c.Paid, c.Credit, c.Withheld, c.Retained} {
		in.Deducted = append(in.Deducted, magnitude(c.Format(n)))
	}
	in.Deducted = append(in.Deducted, in.Total-in.Due)
}

// checkLooseAmounts returns a failure for each loose amount without a role, unless a reviewer has checked what to pay.
func checkLooseAmounts(t doc.Type, res doc.Result) (failures []Failure) {
	for _, a := range res.LooseAmounts {
		if field := heldField(t, &res, a); a.Role == "" && !isReviewed(*res.Field(field)) {
			failures = append(failures, Failure{Field: field, Warning: warningAbout(a)})
		}
	}
	return failures
}

func warningAbout(a doc.LooseAmount) doc.Warning {
	if a.AssumedRole != "" {
		return doc.NewWarning(doc.WarnRoleAssumed, a.Amount, a.Page)
	}
	return doc.NewWarning(doc.WarnLooseAmount, a.Amount, a.Page)
}

// heldField returns the name of the field of res that the role of a may change.
func heldField(t doc.Type, res *doc.Result, a doc.LooseAmount) string {
	if a.AssumedRole != "" { // a type from a schema has these amounts too
		return nameWithRole(t, doc.RoleTotal)
	}
	total, due := payableFields(t)
	if a.InTotal || a.AmongTotals || res.Field(due) == nil {
		return total
	}
	return due
}

// storeLooseAmounts sets res.LooseAmounts. An amount that a reviewer of the same supplier has called a note needs no
// other answer. match may be nil. hasMore reports that there are more open amounts than res lists.
func storeLooseAmounts(t doc.Type, res *doc.Result, pages []doc.Page, match *template.Match, payable []int64) (hasMore bool) {
	if total, _ := payableFields(t); total == "" {
		res.LooseAmounts = nil
		return false
	}
	v := newInvoice(t, *res, pages)
	v.payable = payable
	found, byLabel := v.findLooseAmounts()
	doubted, open := v.findDoubtedTerms(), 0
	res.LooseAmounts = nil
	var breakdown string
	if !slices.ContainsFunc(found, func(a doc.LooseAmount) bool { return a.InTotal || loose.MentionsDeduction(a.Text) }) {
		breakdown = match.FindBreakdown(t, res.Fields, found)
	}
	for _, a := range found {
		approval := cmp.Or(breakdown, match.FindNote(res.SellerName(), a))
		if approval == "" && match != nil && len(match.Samples) > 0 && byLabel[a] == loose.BeforeDue {
			approval = match.FindLabel(t, res.Fields, doc.Field{Page: a.Page, Box: &a.Box})
		}
		if approval == "" && byLabel[a] == loose.Repeat {
			approval = match.FindRepeat(t, res.Fields, a)
		}
		isDoubted := slices.ContainsFunc(doubted, func(f doc.Field) bool { return a.IsAt(f.Page, *f.Box) })
		if a.Role == "" && approval != "" && !v.isEarlierDebt(a) && !isDoubted {
			a = dismissAmount(t, res, a, approval)
		}
		if a.Role == "" {
			open++
		}
		if a.Role != "" || open <= maxOpenAmounts {
			res.LooseAmounts = append(res.LooseAmounts, a)
		}
	}
	return open > maxOpenAmounts
}

// dismissAmount records in res that the named approval has answered the question about a, and returns a as a note.
func dismissAmount(t doc.Type, res *doc.Result, a doc.LooseAmount, approval string) doc.LooseAmount {
	res.DismissedHolds = append(slices.Clip(res.DismissedHolds), doc.DismissedHold{Hold: holdFor(t, res, a), Templates: []string{approval}})
	a.Role = doc.TotalNote
	return a
}

func holdFor(t doc.Type, res *doc.Result, a doc.LooseAmount) doc.ReviewHold {
	h, _ := warningAbout(a).Hold()
	h.Field, h.Box, h.Quote = heldField(t, res, a), &a.Box, a.Text
	return h
}

// holdLooseAmounts raises a hold for each loose amount of res that has no role, and makes the amount to pay unverified.
// If hasMore is true, it adds a hold that only an approval clears.
func holdLooseAmounts(t doc.Type, res *doc.Result, hasMore bool) {
	for _, a := range res.LooseAmounts {
		if a.Role != "" {
			continue
		}
		h := holdFor(t, res, a)
		addHold(res, Failure{Field: h.Field, Warning: warningAbout(a), cause: doc.Field{Page: a.Page, Box: h.Box, Raw: a.Text}})
		res.AddHolds(h) // equal amounts on a page share their warning
		if f := res.Field(h.Field); f.Accepted && !isReviewed(*f) {
			res.Fields = slices.Clone(res.Fields)
			accept.Record(res.Field(h.Field), accept.FinalCheck)
			res.Fields = accept.Decide(t, res.Fields)
		}
	}
	if hasMore {
		res.AddHolds(doc.ReviewHold{Code: doc.HoldLooseAmount})
	}
}

// isLoose reports whether the amount f is among the stored loose amounts, and so has a question of its own.
func (v *invoice) isLoose(f doc.Field) bool {
	return f.Box != nil && slices.ContainsFunc(v.LooseAmounts, func(a doc.LooseAmount) bool {
		return a.IsAt(f.Page, *f.Box) && !isModelNote(a)
	})
}
