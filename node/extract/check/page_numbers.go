package check

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/pagination"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/statement"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// checkPageNumbers adds the printed page numbers to the page account of res, and holds the document if pages are
// missing, repeated or out of order. approvals may dismiss the hold about a missing last page, and may be nil.
func checkPageNumbers(in Input, res *doc.Result, approvals *template.Match) {
	pages := in.Account.Pages()
	report := pagination.Check(pagination.Document{Account: in.Account, Inserts: in.Document.Inserts, Wordings: in.Found.PageCountWordings})
	res.PageAccount = withPrintedNumbers(res.PageAccount, report.Numbered)
	if len(in.Document.Facts.Invoice) > 0 {
		return // the XML is the content of an e-invoice
	}
	var dismissedBy []string
	raise := func(w doc.Warning, at pagination.Numbered, habit string) {
		hold, _ := w.Hold()
		hold.Page, hold.Quote, hold.Habit = at.Page, at.Text, habit
		if place, ok := findQuote(pages, at.Text, at.Page); ok && at.Text != strconv.Itoa(at.Number) {
			hold.Box = &place.Box
		}
		if habit != "" {
			dismissedBy = approvals.LastPageDismissedBy(hold)
		}
		if dismissedBy != nil {
			res.DismissedHolds = append(res.DismissedHolds, doc.DismissedHold{Hold: hold, Templates: dismissedBy, Params: w.Params})
		} else if !slices.ContainsFunc(res.WarningDetails, w.Equal) {
			res.AddWarnings(w)
			res.DescribeHolds(func(h *doc.ReviewHold) {
				if w.Raised(*h) {
					*h = hold
				}
			})
		}
	}
	for _, gap := range report.Gaps {
		missing, count, habit := formatNumbers(gap.Missing), gap.At.Of, ""
		if count == 0 {
			raise(doc.NewWarning(doc.WarnPagesMissing, missing), gap.At, "")
			continue
		}
		if report.LacksOnlyLastPage() {
			habit = fmt.Sprintf("last of %d pages", count) // stored samples have this text
		}
		raise(doc.NewWarning(doc.WarnPagesMissing, missing, count), gap.At, habit)
		if in.Document.Type.Name == types.BankStatement || statement.HasRead(res.Fields) {
			raise(doc.NewWarning(doc.WarnStatementPagesMissing, count-len(gap.Missing), count), gap.At, "")
		}
	}
	for _, at := range report.Repeated {
		raise(doc.NewWarning(doc.WarnPageRepeated, at.Page, at.Number), at, "")
	}
	for _, at := range report.Misplaced {
		raise(doc.NewWarning(doc.WarnPagesOutOfOrder, at.Page, at.Number), at, "")
	}
}

// LacksPages reports whether the printed numbers show that pages are missing. inserts is as in find.Document.
func LacksPages(account pageroles.Account, inserts []int) bool {
	return len(pagination.Check(pagination.Document{Account: account, Inserts: inserts}).Gaps) > 0
}

// withPrintedNumbers returns the page account with the numbers of the numbered pages.
func withPrintedNumbers(account []doc.PageEntry, numbered []pagination.Numbered) []doc.PageEntry {
	for _, n := range numbered {
		i, exists := slices.BinarySearchFunc(account, n.Page, func(e doc.PageEntry, page int) int { return e.Page - page })
		if !exists {
			account = slices.Insert(account, i, doc.PageEntry{Page: n.Page, Role: doc.PageContent})
		}
		account[i].Printed, account[i].Of = n.Number, n.Of
	}
	return account
}

// formatNumbers returns ascending numbers as a print dialogue takes them, such as "2, 4-6".
func formatNumbers(numbers []int) string {
	var ranges []string
	for from, to := 0, 0; from < len(numbers); from, to = to+1, to+1 {
		for to+1 < len(numbers) && numbers[to+1] == numbers[to]+1 {
			to++
		}
		text := strconv.Itoa(numbers[from])
		if to > from {
			text += "-" + strconv.Itoa(numbers[to])
		}
		ranges = append(ranges, text)
	}
	return strings.Join(ranges, ", ")
}
