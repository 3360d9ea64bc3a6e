package rules

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

func TestSimilarEntriesMustPassToo(t *testing.T) {
	blocked, err := reflist.New([]string{"key", "reason"}, "key", [][]string{{"004717", "unpaid"}, {"B-2", "stolen"}, {"A-1", ""}})
	if err != nil {
		t.Fatal(err)
	}
	status, err := reflist.New([]string{"key", "reason", "ward"}, "key", [][]string{{"004711", "", "A"}, {"004717", "unpaid", "B"}})
	if err != nil {
		t.Fatal(err)
	}
	const passes, fails, similar = "passes", "fails", "may be meant"
	for check, want := range map[string][2]string{ // for an unverified and a verified patient
		`patient not in blocked`:                                                   {similar, passes},
		`not (count > 0 and patient in blocked)`:                                   {similar, passes},
		`(patient in blocked) == false`:                                            {similar, passes},
		`patient not in blocked or count > 0`:                                      {passes, passes},
		`patient not in ["004717", "B-2"]`:                                         {similar, passes},
		`patient not in ["00-4711"]`:                                               {similar, similar},
		`patient not in ["991234"]`:                                                {passes, passes},
		`patient in blocked`:                                                       {fails, fails},
		`count(codes, # in blocked) == 0`:                                          {similar, similar},
		`count(codes, # in blocked) < 2`:                                           {similar, similar},
		`not any(codes, # in blocked)`:                                             {similar, similar},
		`"A1" not in blocked or "B2" not in blocked and count > 0`:                 {similar, similar},
		`count > 0 and ("A1" not in blocked or not present(blocked["A1"].reason))`: {passes, passes},
		`not present(status[patient].reason)`:                                      {similar, passes},
		`status[patient].ward != "B"`:                                              {similar, passes},
		`status[patient].ward != "C"`:                                              {passes, passes},
		`status[patient].ward == "A"`:                                              {passes, passes},
	} {
		for i, isVerified := range []bool{false, true} {
			in := input(t, 0)
			in.Lists, in.Fields[0].Source, in.Fields[0].Accepted = lists{"blocked": blocked, "status": status}, doc.FromOCR, isVerified
			got := passes
			if failures := Of(referral(check)).Judge(t.Context(), in); len(failures) > 0 {
				if got = failures[0].Cause; got == "" {
					got = fails
				} else if failures[0].List == "" && !strings.Contains(check, "in [") {
					t.Errorf("%s: the failure names no list: %s", check, got)
				}
			}
			if !strings.Contains(got, want[i]) {
				t.Errorf("%s, verified %t: got %q, want %q", check, isVerified, got, want[i])
			}
		}
	}
}

func TestAmbiguousNotationIsRefused(t *testing.T) {
	for check, want := range map[string]string{
		`total not in [57,70]`: "57,70 may be one number or two", `total <= 57,70`: "57,70 may be", `total < (1,5)`: "1,5 may be",
		`total <= 1.000`: "write 1000 or 1", `total <= 1.125`: "write 1125 or 1.1250", `total <= 1.000.000`: "thousands",
		`total <= 500 // 100`: "comment", `total /* net */ <= 500`: "comment", "town != \"ä\" // a\n and total <= 500": "comment",
		`total not in [57, 70]`: "", `round(total*19/100,2) < 1000.125`: "", `total > 0.125 and town != "a // 1,5 1.000"`: "", `total / 2 < 1`: "",
	} {
		typ := referral(check)
		_, err := Compile(typ)
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", check, err, want)
		}
		if isHeld := len(Of(typ).Judge(t.Context(), input(t, 0))) == 1; isHeld != (want != "") || isHeld != (len(Of(typ).Invalid()) == 1) {
			t.Errorf("%s: when stored, it holds the document: %t", check, isHeld)
		}
	}
	stored := referral(`patient not in blocked and total <= 1.000`)
	if set, err := CompileUpdate(stored, stored.Rules); err != nil || len(set.Lists()) != 1 {
		t.Errorf("a type with an unchanged rule cannot be saved, or loses its list: %v", err)
	}
	typ := doc.Type{Fields: []doc.FieldSpec{{Name: "contains", Type: doc.Text}}, Rules: []doc.Rule{{Check: `contains == "nuts"`, Message: "Wrong."}}}
	if _, err := Compile(typ); err == nil || !strings.Contains(err.Error(), "name of an operator") {
		t.Errorf("a field that is named like an operator gives %v", err)
	}
}
