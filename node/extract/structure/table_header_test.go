package structure_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const farmRows = "Amber|310|4.5|720;Birch|335|6.1|815;Cedar|362|7.4|904"

func TestFiguresInAHeader(t *testing.T) {
	t.Parallel()
	const head, named = "Site|Farms|Share|Silos;", "[Site|Farms|Share|Silos];"
	for name, c := range map[string]struct{ header, want string }{
		"column numbers": {head + "1|2|3|4;", named},
		"in brackets":    {head + "|(1)|(2)|(3);", named},
		"letters":        {head + "(a)|(b)|(c)|(d);", named},
		"a formula":      {head + "1|2|3|4=2x3;", named},
		"an entry":       {head + "Alder|1|2|3;", named + "Alder|1|2|3;"},
		"losses":         {head + "Alder|(1)|(2)|(3);", named + "Alder|(1)|(2)|(3);"},
		"units":          {head + "|(1000 ha)|(%)|($ 000);", "[Site|Farms (1000 ha)|Share (%)|Silos ($ 000)];"},
		"ranges":         {"Site|0-14|15-64|65+;", "[Site|0-14|15-64|65+];"},
	} {
		if got := describeTables(printPages(c.header + farmRows)); got != c.want+farmRows {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestUprightHeadings(t *testing.T) {
	t.Parallel()
	reading := printPages(";;;" + farmRows)
	page := &reading.Pages[0]
	for below, text := range map[string]string{"310": "Farms", "4.5": "Share", "720": "Silos"} {
		w := page.Words[slices.IndexFunc(page.Words, func(w doc.Word) bool { return w.Text == below })]
		x, y, h := w.Box[0], w.Box[1], w.Box.H()
		w.Text, w.Box = text, doc.Box{x, y - 4*h, x + h, y - h}
		page.Words = append(page.Words, w)
	}
	if got := describeTables(reading); got != "[|Farms|Share|Silos];"+farmRows {
		t.Errorf("got %s", got)
	}
}

func TestUpperHeadingsCoverTheColumnsBelowTheirCentre(t *testing.T) {
	t.Parallel()
	const page = `
               Land                     Staff
Site      Farms     Silos     Young     Adult     Older
Amber     31000     45000     72000     11000     23000
Birch     33500     61000     81500     12000     27000
Cedar     36200     74000     90400     14000     29000`
	const want = "[Site|Land Farms|Land Silos|Staff Young|Staff Adult|Staff Older];Amber"
	if got := describeTables(fixturetest.Pages("\n\n\n\n" + page)); !strings.HasPrefix(got, want) {
		t.Errorf("got %s", got)
	}
}
