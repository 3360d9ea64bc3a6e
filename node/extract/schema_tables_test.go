package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const (
	binColumns = `"bin":{"type":"string"},"stock":{"type":"integer"}`
	binHeader  = "Bin                    Stock     Spare\n"
	firstBins  = "A1                     12        3\nA2                     14        5\n"
	lastBin    = "B1                     19        7\n"
)

// listSchema returns the schema of a list of objects with the given properties.
func listSchema(properties string) string {
	return `{"type":"array","items":{"type":"object","properties":{` + properties + `}}}`
}

func TestGroupsFillAPropertyOrANestedList(t *testing.T) {
	t.Parallel()
	const (
		headed = binHeader + "Depot: Leeds\n" + firstBins + "Depot: Bath\n" + lastBin
		column = "Depot     Bin     Stock\nLeeds     A1      12\n          A2      14\nBath      B1      19"
		nested = `[{"depot":"Leeds","bins":[{"bin":"A1","stock":12},{"bin":"A2","stock":14}]},` +
			`{"depot":"Bath","bins":[{"bin":"B1","stock":19}]}]`
		flat = `[{"depot":"Leeds","bin":"A1","stock":12},{"depot":"Leeds","bin":"A2","stock":14},` +
			`{"depot":"Bath","bin":"B1","stock":19}]`
	)
	for name, c := range map[string]struct {
		properties, page, want string
		status                 doc.ValueStatus
	}{
		"a property":       {binColumns, headed, flat, doc.ValuePrinted},
		"without a label":  {binColumns, strings.ReplaceAll(headed, "Depot: ", ""), flat, doc.ValueGuessed},
		"a nested list":    {`"bins":` + listSchema(binColumns), headed, nested, doc.ValuePrinted},
		"a grouped column": {`"bins":` + listSchema(binColumns), column, nested, doc.ValuePrinted},
	} {
		got := judgeAsSchema(t, listSchema(`"depot":{"type":"string"},`+c.properties), fixturetest.Pages(c.page))
		hasRightDoubts := got.Values["/0/depot"].Status == c.status && c.status.IsDoubtful() == (len(got.Doubts) > 0)
		if string(got.Data) != c.want || !got.Complete || !hasRightDoubts || len(got.Warnings) > 0 {
			t.Errorf("%s: got %s, %v, %v, %q", name, got.Data, got.Problems, got.Doubts, got.Warnings)
		}
	}
}

func TestSchemaReportsWhatATableLeavesOut(t *testing.T) {
	t.Parallel()
	const note = "\n\nThe bins below were counted on the following day, after the night shift had ended.\n\n\n"
	for name, c := range map[string]struct {
		end        string
		want       doc.WarningCode
		isComplete bool
	}{
		"nothing":           {"B2                     n/a       1", "", true},
		"a total":           {"Total                  45        15", doc.WarnRowsSkipped, true},
		"a word":            {"B2                     twelve    1", doc.WarnCellsUnreadable, true},
		"an unreadable row": {"                       Twelve    1", doc.WarnRowsOmitted, false},
		"a stray row":       {note + note + lastBin, doc.WarnRowsOmitted, false},
	} {
		page := fixturetest.Pages(binHeader + firstBins + lastBin + c.end)
		result, _ := readAsSchema(t, listSchema(binColumns), page)
		isWanted := func(w doc.Warning) bool { return w.Code == c.want && w.Params["count"] == "1" }
		if all := result.WarningDetails; (c.want != "" || len(all) > 0) && !slices.ContainsFunc(all, isWanted) {
			t.Errorf("%s: warnings %q, want %q", name, result.Warnings, c.want)
		}
		got := judgeAsSchema(t, listSchema(binColumns), page)
		if got.Complete != c.isComplete || len(got.Problems)+len(got.Doubts)+len(got.Warnings) != len(result.Warnings) {
			t.Errorf("%s: got %s, %v, %v, %q", name, got.Data, got.Problems, got.Doubts, got.Warnings)
		}
		result.ResetTableWarnings("items")
		if len(result.Warnings) > 0 || result.HasHold(doc.HoldIncomplete, doc.HoldConflictingValues) {
			t.Errorf("%s: replacing the table leaves %q and %v", name, result.Warnings, result.Holds)
		}
	}
}

func TestHeadingsAreMappedForEachTable(t *testing.T) {
	t.Parallel()
	const want = `[{"bin":"A1","stock":12},{"bin":"A2","stock":14},{"bin":"B1","stock":19},{"bin":"B2","stock":21}]`
	for name, pages := range map[string][]string{
		"another order": {binHeader + firstBins, "Spare     Stock     Bin\n7         19        B1\n1         21        B2"},
		"side by side":  {"Bin    Stock    Bin    Stock\nA1     12       B1     19\nA2     14       B2     21"},
	} {
		if got := judgeAsSchema(t, listSchema(binColumns), fixturetest.Pages(pages...)); string(got.Data) != want {
			t.Errorf("%s: got %s", name, got.Data)
		}
	}
}

func TestWordInASentenceIsNoLabel(t *testing.T) {
	t.Parallel()
	const (
		schema = `{"properties":{"borrower":{"type":"string"},"permit_number":{"type":"string"},
			"valid_until":{"type":"string","format":"date"}}}`
		start = "No advance will be paid until the agent has every paper from the\n"
	)
	for page, want := range map[string]string{
		start + "Borrower at least ten days before the closing, and until it is content": `{}`,
		start + "Borrower or its bank.": `{}`,
		"Permit holders must keep an extinguisher within reach.\nPermit numbers are given out at the gate.": `{}`,
		start + "Borrower: Example Mills Ltd":                           `{"borrower":"Example Mills Ltd"}`,
		"Borrower     the owner of the mill and all of his heirs":       `{"borrower":"the owner of the mill and all of his heirs"}`,
		"The offer that we made is valid until 3 May 2026 at our desk.": `{"valid_until":"2026-05-03"}`,
	} {
		if got := judgeAsSchema(t, schema, fixturetest.Pages("Notice\n\n"+page)); string(got.Data) != want {
			t.Errorf("%q: got %s, want %s", page, got.Data, want)
		}
	}
}

func TestSchemaReportsASimilarTable(t *testing.T) {
	t.Parallel()
	const rows = "C1                     21        8\nC2                     25        2\n"
	for header, isComplete := range map[string]bool{
		"Yard                   Unknown   Lost\n":              false, // may be a row
		"\n\nAnnex\nBin                    Stock     Age\n":    false,
		"\n\nVehicles\nVan                    Seats     Age\n": true,
	} {
		page := fixturetest.Pages(binHeader + firstBins + lastBin + header + rows)
		got := judgeAsSchema(t, listSchema(binColumns+`,"spare":{"type":"integer"}`), page)
		if got.Complete != isComplete {
			t.Errorf("%q: got %s, %v", header, got.Data, got.Problems)
		}
	}
}

func TestShortTablesNeitherLoseNorGainRowsSilently(t *testing.T) {
	t.Parallel()
	const (
		columns = `"description":{"type":"string"},"amount":{"type":"number"}`
		head    = "Description        Amount\n"
		rows    = "Basic pay          400.00\nOvertime           180.50\n"
		bonus   = "Bonus              300.00\n"
		gap     = "\n\n\n\n\n\n\n\n\n\n\n\n"
		wide    = "Description        Amount     Hours\nBasic pay          400.00     16\nOvertime           180.50     8\n"
		coded   = "Code           Description     Amount\nA-1            Basic pay       400.00\n" +
			"B-2            Overtime        180.50\n"
		want = `[{"description":"Basic pay","amount":400},{"description":"Overtime","amount":180.5}]`
	)
	omitted, skipped := []doc.WarningCode{doc.WarnRowsOmitted}, []doc.WarningCode{doc.WarnRowsSkipped}
	for name, c := range map[string]struct {
		page string
		want []doc.WarningCode
	}{
		"a distant row":         {head + rows + gap + bonus, omitted},
		"a distant, sparse row": {wide + gap + bonus, skipped},
		"a distant total":       {head + rows + gap + "Total pay          580.50", nil},
		"another section":       {head + rows + gap + "Last year\n" + bonus, nil},
		"a translated header":   {head + "Bezeichnung        Betrag\n" + rows, skipped},
		"a currency":            {head + "Of Payment         GBP\n" + rows, skipped},
		"a signature line":      {coded + "\nReceived by    Signature", skipped},
	} {
		page := fixturetest.Pages("Payslip\n\n" + c.page)
		result, _ := readAsSchema(t, listSchema(columns), page)
		hasCode := func(w doc.Warning, code doc.WarningCode) bool { return w.Code == code }
		got := judgeAsSchema(t, listSchema(columns), page)
		if string(got.Data) != want || !slices.EqualFunc(result.WarningDetails, c.want, hasCode) {
			t.Errorf("%s: got %s, %q", name, got.Data, result.Warnings)
		}
	}
}

func TestUnreadColumnIsADoubtWithAPlace(t *testing.T) {
	t.Parallel()
	schema := listSchema(binColumns + `,"weight":{"type":"number"}`)
	page := fixturetest.Pages("Bin     Stock     Spare     Lost\nA1      12        3         8\nA2      14        5         6")
	result, _ := readAsSchema(t, schema, page)
	hasPlace := slices.ContainsFunc(result.Holds, func(h doc.ReviewHold) bool {
		return h.Warning == doc.WarnColumnsUnread && h.Quote == "3" && h.Page == 1 && h.Box != nil
	})
	if got := judgeAsSchema(t, schema, page); !hasPlace || !got.Complete || len(got.Doubts) != 1 {
		t.Errorf("got %s, %v, holds %+v", got.Data, got.Doubts, result.Holds)
	}
}
