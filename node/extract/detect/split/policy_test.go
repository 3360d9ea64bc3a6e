package split

import (
	"os"
	"regexp"
	"testing"
)

func TestEverySignHasPoints(t *testing.T) {
	source, err := os.ReadFile("signs.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := regexp.MustCompile(`sign = "(\w+)"`).FindAllStringSubmatch(string(source), -1)
	if len(declared) != len(shippedWeights().Points) {
		t.Errorf("signs.go has %d signs, and points.json %d", len(declared), len(shippedWeights().Points))
	}
	for _, m := range declared {
		if _, ok := shippedWeights().Points[sign(m[1])]; !ok {
			t.Errorf("points.json lacks %s", m[1])
		}
	}
}

func TestDecide(t *testing.T) {
	first := []sign{numberedAsFirst, ownDate, hasAddress, headedAsType}
	with := func(more ...sign) []sign { return append(more, first...) }
	for name, c := range map[string]struct {
		signs            []sign
		scan, oneProgram string
	}{
		"no evidence":                    {nil, "ask", "keep"},
		"a clause goes on":               {[]sign{clauseGoesOn}, "keep", "keep"},
		"a letter":                       {[]sign{hasOpening}, "ask", "ask"},
		"an unrelated first page":        {first, "split", "ask"},
		"an attachment":                  {with(namesIssuer), "ask", "ask"},
		"a receipt that is passed on":    {with(sharesAmount, ownNumber, knownFirstPage), "ask", "ask"},
		"a shared number":                {with(sharesNumbers), "ask", "ask"},
		"only the recipient's number":    {with(sharesNumbers, ownNumber), "split", "ask"},
		"the same layout":                {with(sameLayout), "ask", "ask"},
		"with other figures":             {with(sameLayout, otherFigures), "split", "ask"},
		"a print run":                    {with(sameLayout, otherFigures, ownNumber, previousEnded), "split", "split"},
		"a count that goes on":           {with(countGoesOn, ownNumber), "ask", "ask"},
		"the document's number":          {with(citesDocument, knownFirstPage), "ask", "ask"},
		"an enclosure":                   {with(headedEnclosure), "ask", "ask"},
		"a reviewed first page":          {[]sign{knownFirstPage, sharesHeader}, "split", "split"},
		"a reviewed later page":          {with(knownLaterPage), "keep", "keep"},
		"a bill in a later page's place": {[]sign{knownLaterPage, mayBeOtherBill}, "ask", "ask"},
		"another organisation's page":    {[]sign{countComplete, otherIssuer, citesDocument}, "ask", "ask"},
	} {
		s := signs{}
		for _, name := range c.signs {
			s.set(name, true)
		}
		for isOneProgram, want := range map[bool]string{false: c.scan, true: c.oneProgram} {
			got := "ask"
			switch d := decide(s, false, func() bool { return isOneProgram }); d.confidence {
			case 0:
				got = "keep"
			case SplitAt:
				got = "split"
			}
			if got != want {
				t.Errorf("%s, from one program %v: got %s, want %s", name, isOneProgram, got, want)
			}
		}
		if decide(s, true, func() bool { return false }).confidence >= SplitAt {
			t.Errorf("%s is split although only a person may do that", name)
		}
	}
}

func TestDecide_AsksAboutATitleThatNothingTiesToTheDocument(t *testing.T) {
	scanned := func() bool { return false }
	looksAlike := signs{hasTitle: 1, sameMargin: 1, fewWords: 1, sharesWords: 0.5, afterInvoice: 1}
	if d := decide(looksAlike, false, scanned); d.confidence == 0 || d.confidence >= SplitAt {
		t.Errorf("got %+v, want a question", d)
	}
	looksAlike[namesIssuer] = 1
	if d := decide(looksAlike, false, scanned); d.confidence != 0 {
		t.Errorf("a page that names the issuer: got %+v, want it kept", d)
	}
}

func TestIsUsualAttachment(t *testing.T) {
	for name, c := range map[string]struct {
		signs signs
		want  bool
	}{
		"a list of calls":                  {signs{}, true},
		"somebody's form":                  {signs{headedAsType: 1}, false},
		"the supplier's delivery note":     {signs{headedAsType: 1, sharesNumbers: 1}, true},
		"another letter of the supplier":   {signs{hasOpening: 1, sharesNumbers: 1, sharesHeader: 1}, false},
		"the same letter":                  {signs{hasOpening: 1, knownText: 1}, true},
		"a letter that cites the document": {signs{hasOpening: 1, citesDocument: 1}, true},
	} {
		if got := c.signs.isUsualAttachment(); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
