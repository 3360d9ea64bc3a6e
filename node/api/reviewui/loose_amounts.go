package reviewui

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/ui"
)

// looseRoles lists the roles that a reviewer can give to a loose amount, in the order of their number keys.
var looseRoles = []doc.TotalRole{
	doc.TotalNote, doc.TotalPayment, doc.TotalCredit, doc.TotalRetention, doc.TotalWithholding,
	doc.TotalDiscountAfterTax, doc.TotalArrears,
}

// addLooseAmounts adds the amounts without a role to the question about the calculation of view, and highlights them.
func addLooseAmounts(view *ui.Review, rec doc.Record, pages []doc.Page) {
	b := viewBuilder{pages: pages}
	for i, amount := range rec.Result.LooseAmounts {
		if amount.Role != "" || !awaitsReview(rec) || !isFirstAtPlace(rec.Result.LooseAmounts, i) {
			continue
		}
		loose := ui.LooseAmount{
			LooseAmount: amount, Key: fmt.Sprintf("a%d", i), Place: placeKey(amount), Roles: looseRoles,
			Crop: b.cropAround(doc.Field{Page: amount.Page, Box: &amount.Box}),
		}
		line := totals.LineAt(rec.Result, amount)
		loose.IsCounted = amount.AmongTotals && line.Role != ""
		switch isDeducted := strings.HasPrefix(line.Amount, "-"); {
		case amount.AssumedRole != "":
			loose.Roles = append([]doc.TotalRole{doc.TotalNote}, totals.RolesInsteadOf(rec.Result, amount)...)
		case loose.IsCounted && amount.InTotal && isDeducted:
			loose.Roles = []doc.TotalRole{doc.TotalNote}
		case amount.InTotal, loose.IsCounted && !isDeducted:
			loose.Roles = []doc.TotalRole{doc.TotalNote, doc.TotalArrears}
		}
		view.Calculation.Loose = append(view.Calculation.Loose, loose)
		if amount.Page > 0 && amount.Page <= len(view.Pages) {
			page, box := &view.Pages[amount.Page-1], ui.NewBox(loose.Key, "", amount.Amount, amount.Box, false)
			box.Check = true
			page.Boxes = append(page.Boxes, box)
		}
	}
	for i, row := range view.Calculation.Amounts {
		if len(view.Calculation.Loose) > 0 && awaitsOnlyRoles(row.Value) {
			view.Calculation.Amounts[i].ToCheck, view.Calculation.Amounts[i].Value.Why = false, nil
		}
	}
}

// isFirstAtPlace reports whether amounts[i] receives the answer about its place, which may have been questioned twice.
func isFirstAtPlace(amounts []doc.LooseAmount, i int) bool {
	return !slices.ContainsFunc(amounts[:i], func(a doc.LooseAmount) bool { return a.IsAt(amounts[i].Page, amounts[i].Box) })
}

// awaitsOnlyRoles reports whether value has failed only the final check, and has no question of its own from that check.
func awaitsOnlyRoles(value ui.Value) bool {
	return len(value.Holds) == 0 && len(value.Why) == 1 && value.Why[0].About == accept.FinalCheck.Code
}

func placeKey(a doc.LooseAmount) string {
	return fmt.Sprintf("%d,%d,%d,%d,%d", a.Page, a.Box[0], a.Box[1], a.Box[2], a.Box[3])
}

// amountRolesFromForm returns the roles that a submitted review form gives to the loose amounts of result.
func amountRolesFromForm(result doc.Result, form url.Values) (roles []doc.AmountRole) {
	for i, amount := range result.LooseAmounts {
		if role := form.Get("role." + placeKey(amount)); role != "" && isFirstAtPlace(result.LooseAmounts, i) {
			roles = append(roles, doc.AmountRole{Page: amount.Page, Box: amount.Box, Role: doc.TotalRole(role)})
		}
	}
	return roles
}
