package export

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result"
)

// VerdictLists names the lists of a verdict, in the order of their columns and of the result of [Findings].
var VerdictLists = []string{"problems", "doubts", "unchecked"}

// Findings returns the lists of the verdict that result.Of has added to r.
func Findings(r doc.Record) [][]doc.ExtractionProblem {
	return [][]doc.ExtractionProblem{r.DataProblems, r.DataDoubts, r.DataUnchecked}
}

// formatFindings returns a line such as "disputed /total: the value is disputed" for each of findings.
func formatFindings(findings []doc.ExtractionProblem) string {
	lines := make([]string, len(findings))
	for i, f := range findings {
		lines[i] = strings.TrimSuffix(strings.TrimSpace(f.Code+" "+f.Pointer)+": "+f.Message, ": ")
	}
	return strings.Join(lines, "\n")
}

// withDataColumns returns columns followed by one for each of the named lists about the data. A name that is taken gets a prefix.
func withDataColumns(columns []column, lists ...string) []column {
	for _, list := range lists {
		name := "data_" + list
		for slices.ContainsFunc(columns, func(c column) bool { return c.name == name }) {
			name = "schema_" + name
		}
		columns = append(columns, column{name, kindText})
	}
	return columns
}

// withVerdictColumn returns columns followed by that of the verdict, which gets a prefix if its name is taken.
func withVerdictColumn(columns []column) []column {
	name := "verdict"
	for slices.ContainsFunc(columns, func(c column) bool { return c.name == name }) {
		name = "document_" + name
	}
	return append(columns, column{name, kindText})
}

// withVerdict returns r with its data and its verdict. The file of a single table repeats the verdict in each row, so it
// gets only the codes and the pointers, and no payment instruction.
func (f *File) withVerdict(r doc.Record) doc.Record {
	r = result.Of(f.types, r, f.request.Sure)
	if f.request.Table == "" {
		return r
	}
	r.Data, r.DataCurrency, r.DataCurrencies, r.DataUnits, r.DataStatuses, r.DataHandwritten, r.Payment = nil, "", nil, nil, nil, nil, nil
	for _, findings := range Findings(r) {
		for i := range findings {
			findings[i].Message = ""
		}
	}
	return r
}

// addHandwritten adds a column to out, a row of the file's first table: the pointers of the handwritten values of r,
// or in the file of a single table, the names of the row's handwritten cells.
func (f *File) addHandwritten(out *row, r doc.Record) {
	if f.encoder.layout == nestedTables {
		return // addVerdict has added the derived members
	}
	entries := slices.Clip(r.DataHandwritten)
	for _, cell := range out.fields {
		if f.request.Table != "" && cell.Handwritten {
			entries = append(entries, cell.Name)
		}
	}
	out.add(strings.Join(entries, "\n"), false)
}

// addVerdict adds the verdict of r to out, a finished row of the file's first table.
func (f *File) addVerdict(out *row, r doc.Record) {
	if f.encoder.layout == nestedTables {
		out.derived = r.Derived()
		return
	}
	for _, findings := range Findings(r) {
		out.add(formatFindings(findings), false)
	}
}
