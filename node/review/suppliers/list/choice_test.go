package list

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestColumnSelection(t *testing.T) {
	const file = "Kreditor;Firma;Name;Kontonummer;Intern\n70001;Anker KG;Jana Ohlsen;47110000;A7\n"
	for _, c := range []struct {
		selection doc.ColumnSelection
		want      string // number, name, number of accounts and of doubts; then each choice
	}{
		{doc.ColumnSelection{}, "70001 Anker KG 1 2; number false [1] 4; name false [2] 3"},
		{doc.ColumnSelection{Number: "kontonummer"}, "47110000 Anker KG 0 1; number true 1 [4]; name false [2] 3"},
		{doc.ColumnSelection{Number: "1", Name: "3"}, "70001 Jana Ohlsen 1 0; number true [1] 4; name true 2 [3]"},
		{doc.ColumnSelection{Number: "Intern", Name: "Firma"}, "A7 Anker KG 1 0; number true 1 4 [5]; name true [2] 3"},
	} {
		r, err := Read("list.csv", []byte(file), Options{Columns: c.selection})
		if err != nil {
			t.Fatal(err)
		}
		s := r.Suppliers[0]
		got := fmt.Sprint(s.Number, " ", s.Name, " ", len(s.Accounts), len(r.Doubts))
		for _, choice := range r.Choices {
			got += fmt.Sprintf("; %s %t", choice.Field, choice.Chosen)
			for _, o := range choice.Options {
				got += fmt.Sprintf(map[bool]string{true: " [%d]", false: " %d"}[o.Used], o.Column)
			}
		}
		if got != c.want {
			t.Errorf("%+v: got %q, want %q", c.selection, got, c.want)
		}
	}
	for _, column := range []string{"Nummer", "0", "6"} {
		_, err := Read("list.csv", []byte(file), Options{Columns: doc.ColumnSelection{Number: column}})
		if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "Kreditor, Firma") {
			t.Errorf("column %s: got %v", column, err)
		}
	}
}

func TestChosenNameColumnKeepsRowsWithoutIt(t *testing.T) {
	r, err := Read("list.csv", []byte("Kreditor;Firma;Name\n1;Anker KG;Jana Ohlsen\n2;;Piet Harms\n"), Options{Columns: doc.ColumnSelection{Name: "Firma"}})
	if err != nil || len(r.Suppliers) != 2 || r.Suppliers[1].Name != "Piet Harms" {
		t.Errorf("got %+v, %v", r.Suppliers, err)
	}
}
