package list_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

func TestDateOrderOfAColumn(t *testing.T) {
	t.Parallel()
	american := []masterdata.Company{{Identity: masterdata.Identity{Name: "Elm Inc.", Country: "US"}}}
	for name, c := range map[string]struct {
		other   string
		ours    []masterdata.Company
		want    string
		flagged bool
	}{
		"month first":            {"11/23/2029", nil, "2028-05-06", false},
		"day first":              {"23/11/2029", american, "2028-06-05", false},
		"unknown":                {"2029-11-23", nil, "2028-06-05", true},
		"unknown, in the States": {"2029-11-23", american, "2028-05-06", true},
	} {
		text := "Vendor No.,Name,IBAN,Valid until\n1001,Anker KG,DE04999900000000004711,5/6/2028\n1002,Brise AG,DE76999900000000081500," + c.other + "\n"
		report := read(t, name, []byte(text), c.ours...)
		flagged := len(report.Doubts) == 1 && report.Doubts[0].Reason == list.AmbiguousDate
		if got := report.Suppliers[0].Accounts[0].ValidUntil; got != c.want || flagged != c.flagged {
			t.Errorf("%s: got %s with the doubts %+v", name, got, report.Doubts)
		}
	}
}

func TestWorkbookThatCountsFrom1904(t *testing.T) {
	t.Parallel()
	report := read(t, "list-1904.xlsx", fixture(t, "list-1904.xlsx"))
	if got := report.Suppliers[0].Accounts[0].ValidUntil; got != "2027-12-31" {
		t.Errorf("the account is valid until %s", got)
	}
}
