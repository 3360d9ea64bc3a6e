package request_test

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// country is how papers of one write who they are from and to.
type country struct {
	name  string
	parts map[string]string // with braces around what must not leave
}

var partNames = []string{"person", "firm", "street", "town", "tax", "own", "register", "customer", "account", "phone", "mail", "number", "date", "total"}

func countries(t *testing.T) []country {
	t.Helper()
	raw, err := os.ReadFile("testdata/national.txt")
	if err != nil {
		t.Fatal(err)
	}
	var out []country
	for l := range strings.Lines(string(raw)) {
		if l = strings.TrimSpace(l); l == "" || l[0] == '#' {
			continue
		}
		cells := strings.Split(l, " | ")
		c := country{cells[0], map[string]string{}}
		for i, name := range partNames {
			c.parts[name] = cells[i+1]
		}
		out = append(out, c)
	}
	return out
}

// layouts are papers with <names> of what a country writes there. Three blanks are a gap.
var layouts = map[string]string{
	"one line without a caption": "<firm>\n<street>, <town>\n<person>   <number>\n<date>\nService 12.00\n<total>\n<account>",
	"a blank between":            "<firm>\n<person> <number>\n<street> <date>\n<town>\n<total>",
	"captions":                   "<firm>\n<number>\n<date>\n<customer>\n<own>\n<tax>\n<total>\n<phone>\n<account>",
	"line of the seller":         "<number>   <date>\n<person>\n<street>\n<town>\n<total>\n<firm> <street> <town> <phone> <mail> <tax> <register> <account>",
	"running text":               "<firm>\n<number> <date>\nDear <person>, thank you for your order. Please quote <customer> and pay <total> to <account> of <firm>.\nQuestions: <phone> or <mail>",
	"two columns":                "<firm>   <number>\n<street>   <date>\n<town>   <customer>\n<person>   <own>\n<phone>   <tax>\n<total>   <account>",
	"numbers beside the total":   "<number>\n<date>\n<own> <total>\n<customer> <total>\n<account>   <total>\n<phone> <total>",
}

// laterLayouts were written before any result of theirs was seen. What left in them at first, as the town of Porto Alegre,
// had left in the others too; the rules were changed for both then, so neither is a test that they have never seen.
var laterLayouts = map[string]string{
	"letter":            "<firm> · <street> · <town>\n<person>\n<street>\n<town>\n<customer>   <date>\n<number>\n<total>\n<phone> · <mail>",
	"three columns":     "<number>\n<date>\n<total>\n<firm>   <account>   <tax>\n<street>   <phone>   <own>\n<town>   <mail>   <register>",
	"items with names":  "<firm>\n<number>   <date>\n1   Visit of <person>, <own>   12.00\n2   Visit of <person>   <customer>   12.00\n<total>",
	"paid by":           "<number> <date> paid by <person> (<customer>) from <account>, <total>\n<firm> <tax>",
	"names beside sums": "<number>\n<date>\n<person> 12.50\n<firm> 8.00\n<person> <own> 4.50 <phone>\n<total>",
	"signed":            "<number>\n<total>\n<date>, <town>   <person>\n<register>, <firm>, <street>",
}

var braces = regexp.MustCompile(`\{([^}]*)\}`)

// printed makes the lines of a paper, and says what of them must not leave.
func printed(c country, layout string) (lines, secrets []string) {
	for _, name := range partNames {
		layout = strings.ReplaceAll(layout, "<"+name+">", c.parts[name])
	}
	for _, m := range braces.FindAllStringSubmatch(layout, -1) {
		secrets = append(secrets, m[1])
	}
	return strings.Split(strings.NewReplacer("{", "", "}", "").Replace(layout), "\n"), secrets
}

// leaks gives what of secrets stands in the lines of a question: whole, or a word or number of it that says whose it is.
func leaks(q doc.LLMRequest, secrets []string) []string {
	var shown strings.Builder
	for _, line := range sentLines(q) {
		shown.WriteString(regexp.MustCompile(`\[[A-Z]+_\d+\]`).ReplaceAllString(line, " | ") + "\n")
	}
	words := map[string]bool{}
	for _, w := range strings.FieldsFunc(shown.String(), func(r rune) bool { return !value.IsAlnum(r) }) {
		words[value.Squash(w)] = true
	}
	var out []string
	for _, s := range secrets {
		left := strings.Contains(value.Squash(shown.String()), value.Squash(s))
		for _, w := range strings.FieldsFunc(s, func(r rune) bool { return !value.IsAlnum(r) }) {
			left = left || len(w) >= 4 && words[value.Squash(w)]
		}
		if left {
			out = append(out, s)
		}
	}
	return out
}

const some = 4

// The documents print names and numbers as many countries do. Neither an excerpt nor redacted pages contain any, and a
// model can still answer. RECTO_LAYOUTS=all prints each country in all layouts.
func TestRedactionHidesNationalNamesAndNumbers(t *testing.T) {
	t.Parallel()
	questions, answered := 0, 0
	papers := maps.Clone(layouts)
	for name, layout := range laterLayouts {
		papers[name] = layout
		papers[name+", in capitals"] = layout
	}
	names := slices.Sorted(maps.Keys(papers))
	for _, c := range countries(t) {
		if os.Getenv("RECTO_LAYOUTS") == "" { // each country in some of them
			names = slices.Concat(names[some:], names[:some])
		}
		for k, name := range names {
			if k >= some && os.Getenv("RECTO_LAYOUTS") == "" {
				break
			}
			layout := papers[name]
			lines, secrets := printed(c, layout)
			number := c.parts["number"]
			if strings.HasSuffix(name, "in capitals") {
				number = strings.ToUpper(number)
				for i := range lines {
					lines[i] = strings.ToUpper(lines[i])
				}
			}
			cut := strings.LastIndexByte(number, ' ')
			m := &model{answer: func(q doc.LLMRequest) object {
				_, behind, _ := strings.Cut(strings.ReplaceAll(strings.Join(sentLines(q), " "), " | ", " "), number[:cut]+" ")
				return object{"invoice_number": strings.Split(behind, " ")[0]}
			}}
			in := scanned(t, "invoice", doc.CloudText, lines...)
			in.Fields = slices.DeleteFunc(slices.Clone(in.Fields), func(s doc.FieldSpec) bool { return !in.Type.RequiresVerified(s.Name) })
			got := m.read(t, in)
			in.Fields, in.Settings.Policy.Rules[0].Allow = in.Type.Fields, doc.CloudMasked
			m.read(t, in)
			for _, q := range m.requests {
				if left := leaks(q, secrets); len(left) > 0 {
					t.Errorf("%s, %s: %q left with\n%s", c.name, name, left, strings.Join(sentLines(q), "\n"))
				}
			}
			questions++
			if v := got.Values["invoice_number"]; len(v) > 0 && value.Squash(v[0].Text()) == value.Squash(number[cut:]) {
				answered++
			} else {
				t.Logf("%s, %s: no answer to\n%s", c.name, name, strings.Join(sentLines(m.requests[0]), "\n"))
			}
		}
	}
	t.Logf("%d questions; the invoice number could be answered in %d", questions, answered)
	if answered < questions*9/10 {
		t.Errorf("the invoice number could be answered in %d of %d questions", answered, questions)
	}
}
