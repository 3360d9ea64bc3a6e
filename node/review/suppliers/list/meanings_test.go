package list_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

// statusList returns a list with a supplier for each of the values, which are separated by vertical bars.
func statusList(heading, values string) []byte {
	text := "Supplier No;Name;" + heading + "\n"
	for i, v := range strings.Split(values, "|") {
		text += fmt.Sprintf("%d;Haulage %c Ltd;%s\n", 7001+i, 'A'+i%26, v)
	}
	return []byte(text)
}

// blocks returns a letter for each supplier: B if the list blocks it, L if it lifts a block, and a dash if it does neither.
func blocks(r list.Report) (out string) {
	for _, s := range r.Suppliers {
		switch {
		case s.Blocked == nil:
			out += "-"
		case *s.Blocked:
			out += "B"
		default:
			out += "L"
		}
	}
	return out
}

func TestOnlyKnownStatusesLiftABlock(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ heading, values, want, notes string }{
		{"Blocked", "no|yes|", "LBL", ""},
		{"Status", "Active|Inactive|", "LB-", ""},
		{"Status", "Active|Hold Payments|Blocked for payment|gesperrt seit 03/2026|ARCHIVED|not blocked", "LBBBBL", ""},
		{"Status", "A|I|A", "BBB", "Status:A Status:I"},
		{"Status", "Active|Active until June|In dispute|0", "LBBB", "Status:Active until June Status:In dispute Status:0"},
		{"Active", "t|f|t", "LBL", ""},
		{"Actief", "WAAR|ONWAAR", "LB", ""},
		{"Aktywny", "PRAWDA|FAŁSZ", "LB", ""},
		{"Active", "x||NULL", "LBB", "Active: Active:NULL"},
		{"Active", "|", "--", ""},
		{"Inactive", "F|T|F", "LBL", ""},
		{"On hold", "0.0|1.0|NULL|-1|0,00", "LBLBL", ""},
		{"On hold", "n/a|#N/A", "LB", "On hold:#N/A"},
		{"Zahlsperre", "|A|N|*", "LBBB", "Zahlsperre:A Zahlsperre:N Zahlsperre:*"},
		{"Blocked until", "|31.12.2020|31.12.2998|for good", "LLBB", "Blocked until:for good"},
		{"Payment stop", "no|yes|no", "-B-", "Payment stop:yes"},
		{"HOLD_ALL_PAYMENTS_FLAG", "N|Y|N", "-B-", "HOLD_ALL_PAYMENTS_FLAG:Y"},
		{"Stato", "Attivo|Bloccato", "-B", "Stato:Bloccato"},
		{"Ödeme yasağı", "0|1", "--", "Ödeme yasağı"},
		{"Hold date", "|2026-03-01", "--", "Hold date"},
		{"Mahnsperre", "0|1", "--", ""},
		{"Account holder", "Ada|Bob", "--", ""},
	} {
		r := read(t, c.heading, statusList(c.heading, c.values))
		var notes []string
		for _, d := range r.Doubts {
			notes = append(notes, d.Value)
		}
		if got := blocks(r); got != c.want || strings.Join(notes, " ") != c.notes {
			t.Errorf("%s with %s: got %s and the notes %q, want %s and %q", c.heading, c.values, got, notes, c.want, c.notes)
		}
	}
}

func TestStatusesAreCountedAndAnswered(t *testing.T) {
	t.Parallel()
	file := statusList("Status", "A|I|a|Active")
	answered, err := list.Read("list.csv", file, list.Options{Statuses: map[string]doc.StatusMeaning{"status:a": "active", "Status:Active": "active", "Status:Z": "active"}})
	want := "[{Status:A Status A 2 active true} {Status:Active Status Active 1 active false} {Status:I Status I 1 unknown false}]"
	if got := fmt.Sprint(answered.Statuses); err != nil || got != want || blocks(answered) != "LBLL" || len(answered.Answers) != 1 {
		t.Fatalf("got %s, %s and the answers %v: %v", got, blocks(answered), answered.Answers, err)
	}
	for key, want := range map[string]string{"Status:I": "L-LL", "Status:A": "-B-L"} {
		r, err := list.Read("list.csv", file, list.Options{Remembered: answered.Answers, Statuses: map[string]doc.StatusMeaning{key: doc.MeaningIgnored}})
		if err != nil || blocks(r) != want {
			t.Errorf("with %s ignored: got %s, want %s: %v", key, blocks(r), want, err)
		}
	}
	r, err := list.Read("list.csv", statusList("Group", "North|Legal case"), list.Options{Statuses: map[string]doc.StatusMeaning{"Group:Legal case": "blocked"}})
	if err != nil || blocks(r) != "-B" {
		t.Errorf("an answer about an unused column gives %s: %v", blocks(r), err)
	}
}

func TestManyStatusesAllBlock(t *testing.T) {
	t.Parallel()
	values := make([]string, 250)
	for i := range values {
		values[i] = fmt.Sprint("case ", i)
	}
	r := read(t, "list.csv", statusList("Status", strings.Join(values, "|")))
	if len(r.Statuses) != 200 || r.MoreStatuses != 50 || blocks(r) != strings.Repeat("B", 250) {
		t.Errorf("got %d and %d statuses, and %s", len(r.Statuses), r.MoreStatuses, blocks(r))
	}
}

func TestUnusedColumnsAreReported(t *testing.T) {
	t.Parallel()
	r := read(t, "list.csv", []byte("Name;Remarks;Empty;Buyer\nAnker KG;;;Ada\nBrise AG;late;;\n"))
	unused := slices.DeleteFunc(r.Columns, func(c list.Column) bool { return c.Field != list.Nothing })
	if got := fmt.Sprint(unused); got != "[{ 2 Remarks  late} { 4 Buyer  Ada}]" {
		t.Errorf("got %s", got)
	}
}
