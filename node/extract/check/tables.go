package check

import (
	"slices"
	"strconv"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

// checkTables adds to res the warnings about the printed words for which its tables do not account.
func checkTables(d find.Document, res *doc.Result, found find.Found) {
	pages := sync.OnceValue(func() *coverage.Document { return coverage.NewDocument(d.Pages) })
	for _, spec := range d.Type.Fields {
		scope, ok := found.Tables[spec.Name]
		table := lookup.FieldOrZero(res.Fields, spec.Name)
		// The tables and columns of a built-in type are optional, and so are those that reviewers leave empty.
		isRequested := types.IsCustom(d.Type) && !scope.IsTaught && !scope.IsPriced
		if !ok || len(table.Rows) == 0 && !isRequested {
			continue
		}
		var report coverage.Report
		switch items, _ := lineitems.Spec(d.Type); {
		case !scope.IsPriced:
			report = pages().Check(spec, table, res.Fields)
		case items.Name != spec.Name: // lineitems.Check reports on the items of an invoice
			report = lineitems.FindOmissions(pages(), spec, table, res.Fields)
			report.Skipped = nil // totals are expected
		}
		if !isRequested {
			report.Columns = nil
		}
		isBalanced := slices.Contains(table.Checks, accept.Sum)
		if schema, ok := statement.SchemaOf(d.Type); ok && schema.TableName() == spec.Name && isBalanced {
			report.Rows, report.Skipped = nil, nil // the balances show that other amounts are not transactions
		}
		if scope.IsTaught {
			isSkipped := func(row coverage.Finding) bool { return scope.SkipsRow(row.Place) }
			report = coverage.Report{Rows: slices.DeleteFunc(report.Rows, isSkipped)}
		}
		addTableWarnings(res, spec.Name, report)
	}
}

// addTableWarnings adds the warnings of report to res, and gives each of their holds the place of its first finding.
func addTableWarnings(res *doc.Result, table string, report coverage.Report) {
	for _, w := range report.Warnings(table) {
		findings := report.Findings(w.Code)
		isReported := slices.ContainsFunc(res.WarningDetails, func(old doc.Warning) bool { // by the reader
			n, _ := strconv.Atoi(old.Params["count"])
			isSameKind := old.Code == w.Code || old.Code == doc.WarnCellsUnreadable && w.Code == doc.WarnTextOmitted
			return isSameKind && old.Params["field"] == table && n >= len(findings)
		})
		if isReported {
			continue
		}
		res.AddWarnings(w)
		res.DescribeHolds(func(h *doc.ReviewHold) {
			if h.Text == w.Text {
				h.Box, h.Quote = &findings[0].Box, w.Params["quote"]
			}
		})
	}
}
