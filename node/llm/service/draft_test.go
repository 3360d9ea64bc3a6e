package service

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// wageSlip is a paper of which nobody knows yet what it calls things.
var wageSlip = []string{"Kontor Nord Ltd", "Statement of earnings", "For|Anna Berger", "Period|November 2026", "Taken off|GBP", "Health insurance|251.85", "Wage tax|402.10", "Paid to you|2450.00"}

// put has a page of lines on the site whose cells are parted by "|".
func (s *site) put(n int, lines ...string) doc.Record {
	r := s.add(n, "1.00")
	p := doc.Page{Number: 1, Width: 1200, Height: 60 * (len(lines) + 2), Source: doc.FromText}
	for n, l := range lines {
		for c, cell := range strings.Split(l, "|") {
			x := 40 + 400*c
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Line: n, Confidence: 1, Box: doc.Box{x, 60 * (n + 1), x + 10*len(w), 60*(n+1) + 20}})
				x += 10*len(w) + 7
			}
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.words[r.ID] = doc.Reading{Pages: []doc.Page{p}}
	return r
}

var described = doc.Type{Name: "payslips", Title: "Payslips", Fields: []doc.FieldSpec{
	{Name: "employee", Title: "Employee", Type: doc.Name, Labels: []string{"Employee"}},
	{Name: "month", Title: "Month", Type: doc.Text, Labels: []string{"Month"}},
	{Name: "net_pay", Title: "Net pay", Type: doc.Text, Labels: []string{"Net pay"}},
	{Name: "deductions", Title: "Deductions", Type: doc.Table, Labels: []string{"Deductions"}, Columns: []doc.FieldSpec{{Name: "description", Type: doc.Text}, {Name: "amount", Type: doc.Text}}},
}}

// TestDraft: a described type gets the captions and kinds of its example, by a model that finds the values.
func TestDraft(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{Labels: llmtest.Labels{"slip": {
		"employee": "Anna Berger", "month": "November 2026", "net_pay": "2450.00", "deductions": `[["Health insurance","251.85"],["Wage tax","402.10"]]`,
	}}})
	s.change(func(c *doc.LLMSettings) {
		c.Providers = []doc.Provider{{Name: "near", Kind: doc.ProviderCompatible, URL: s.server.URL + "/v1", Model: "small-local", On: true, LAN: true, Abilities: doc.ModelCapabilities{Schema: true}}}
	})
	got, err := s.Draft(t.Context(), described, s.put(1, wageSlip...).ID)
	if err != nil {
		t.Fatal(err)
	}
	want := "employee name For/Employee, month text Period/Month, net_pay money Paid to you/Net pay, deductions table Deductions (description text Taken off, amount money GBP)"
	if text := writeFields(got.Fields); text != want {
		t.Errorf("\n got %s\nwant %s", text, want)
	}
}

// TestDraft_WithoutAModel: captions that say the same in other words are found all the same, and so is what their values are.
func TestDraft_WithoutAModel(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{})
	s.change(func(c *doc.LLMSettings) { c.Providers = nil })
	got, err := s.Draft(t.Context(), described, s.put(1, "Kontor Nord Ltd", "Employee name|Anna Berger", "Pay month|November 2026", "Net amount payable|2450.00").ID)
	if err != nil {
		t.Fatal(err)
	}
	if text := writeFields(got.Fields[:3]); text != "employee name Employee name/Employee, month text Pay month/Month, net_pay money Net amount payable/Net pay" {
		t.Errorf("got %s", text)
	}
}

// TestDraft_WeakModel: what a small model copies badly spoils no field, and the type is recognised by what the paper calls itself.
func TestDraft_WeakModel(t *testing.T) {
	t.Parallel()
	s := newSite(t, llmtest.Config{Labels: llmtest.Labels{"slip": {"employee": "Berger", "month": "2026", "net_pay": "450"}}})
	s.change(func(c *doc.LLMSettings) {
		c.Providers = []doc.Provider{{Name: "near", Kind: doc.ProviderCompatible, URL: s.server.URL + "/v1", Model: "small-local", On: true, LAN: true, Abilities: doc.ModelCapabilities{Schema: true}}}
	})
	got, err := s.Draft(t.Context(), described, s.put(1, "Kontor Nord Ltd", "Payslip", "Employee name|Anna Berger", "Pay month|November 2026", "Net amount payable|2450.00").ID)
	if err != nil {
		t.Fatal(err)
	}
	if text := writeFields(got.Fields[:3]); text != "employee name Employee name/Employee, month text Pay month/Month, net_pay money Net amount payable/Net pay" {
		t.Errorf("got %s", text)
	}
	if !slices.Contains(got.Keywords, "Payslip") {
		t.Errorf("it is recognised by %q", got.Keywords)
	}
}

// strange are papers that no rule was written for, each as somebody describes it, with an example and another one of its kind.
var strange = []struct {
	name, described string // fields: name:title:kind, of a table with columns in brackets
	example, next   []string
	on, want        map[string]string // the values of the example as a model copies them, and those of the next
	alone           []string          // that are read of the next without any model
}{
	{
		"a beekeeper's hive card", "hive:Hive:text queen:Queen:text inspected:Inspected on:date harvest:Honey harvest:number",
		[]string{"Imkerei Sonnental", "Stockkarte", "Volk Nr.|B-17", "Königin|blau, 2025", "Durchsicht am|14.05.2026", "Geschleuderter Honig|18,5 kg"},
		[]string{"Imkerei Sonnental", "Stockkarte", "Volk Nr.|B-22", "Königin|grün, 2024", "Durchsicht am|02.06.2026", "Geschleuderter Honig|21,0 kg"},
		map[string]string{"hive": "B-17", "queen": "blau, 2025", "inspected": "14.05.2026", "harvest": "18,5 kg"},
		map[string]string{"hive": "B-22", "queen": "grün, 2024", "inspected": "2026-06-02", "harvest": "21"}, nil,
	},
	{
		"a mooring bill", "boat:Boat:text berth:Berth:text nights:Nights:number fee:Harbour fee:money",
		[]string{"Port de Kerlouan", "Quittance d'escale", "Nom du bateau|Marie-Jeanne", "Place de port|C 14", "Nombre de nuits|3", "Taxe perçue|57,00 EUR"},
		[]string{"Port de Kerlouan", "Quittance d'escale", "Nom du bateau|Albatros", "Place de port|A 2", "Nombre de nuits|7", "Taxe perçue|133,00 EUR"},
		map[string]string{"boat": "Marie-Jeanne", "berth": "C 14", "nights": "3", "fee": "57,00 EUR"},
		map[string]string{"boat": "Albatros", "berth": "A 2", "nights": "7", "fee": "133.00"}, nil,
	},
	{
		"a school report", "pupil:Pupil:name year:School year:text marks:Marks:table(subject:Subject:text,mark:Mark:text)",
		[]string{"Northgate School", "Report", "Pupil's name|Ada Quinn", "School year|2025/26", "Subject|Mark", "Mathematics|A", "History|B", "Music|A"},
		[]string{"Northgate School", "Report", "Pupil's name|Ben Holt", "School year|2025/26", "Subject|Mark", "Mathematics|C", "History|A", "Geography|B"},
		map[string]string{"pupil": "Ada Quinn", "year": "2025/26", "marks": `[["Mathematics","A"],["History","B"],["Music","A"]]`},
		map[string]string{"pupil": "Ben Holt", "year": "2025/26", "marks": "Mathematics C, History A, Geography B"}, []string{"pupil", "year", "marks"},
	},
	{
		"a vet's vaccination record", "animal:Animal:text chip:Chip number:identifier vaccine:Vaccine:text due:Next due:date",
		[]string{"Clínica Los Pinos", "Cartilla de vacunación", "Nombre del animal|Luna", "Microchip|981020000123456", "Vacuna puesta|Rabisin", "Próxima dosis|12/03/2027"},
		[]string{"Clínica Los Pinos", "Cartilla de vacunación", "Nombre del animal|Toby", "Microchip|981020000987654", "Vacuna puesta|Nobivac", "Próxima dosis|30/09/2027"},
		map[string]string{"animal": "Luna", "chip": "981020000123456", "vaccine": "Rabisin", "due": "12/03/2027"},
		map[string]string{"animal": "Toby", "chip": "981020000987654", "vaccine": "Nobivac", "due": "2027-09-30"}, []string{"animal", "chip"},
	},
	{
		"a laboratory report", "patient:Patient:name born:Date of birth:date sample:Sample number:identifier reported:Date reported:date",
		[]string{"Harrowgate Infirmary", "Laboratory report", "Patient: Hannah Whitlock|Specimen number: 26-118834", "Date of birth: 17 Mar 1961|Reported: 15/12/2026 11:42"},
		[]string{"Harrowgate Infirmary", "Laboratory report", "Patient: Owen Pritchard|Specimen number: 26-119201", "Date of birth: 2 Nov 1988|Reported: 16/12/2026 17:05"},
		map[string]string{"patient": "Hannah Whitlock", "born": "17 Mar 1961", "sample": "26-118834", "reported": "15/12/2026"},
		map[string]string{"patient": "Owen Pritchard", "born": "1988-11-02", "sample": "26-119201", "reported": "2026-12-16"}, []string{"patient", "born", "sample", "reported"},
	},
	{
		"a lift inspection", "lift:Lift number:text inspector:Inspector:name load:Rated load:number passed:Result:text",
		[]string{"Safety of lifts", "Inspection sheet", "Lift no.|L-204", "Inspected by|Cora Lund", "Rated load in kg|630", "Outcome|no defects"},
		[]string{"Safety of lifts", "Inspection sheet", "Lift no.|L-311", "Inspected by|Dan Ruiz", "Rated load in kg|1000", "Outcome|rope worn"},
		map[string]string{"lift": "L-204", "inspector": "Cora Lund", "load": "630", "passed": "no defects"},
		map[string]string{"lift": "L-311", "inspector": "Dan Ruiz", "load": "1000", "passed": "rope worn"}, []string{"lift", "inspector", "load"},
	},
}

// TestDraft_StrangePapers: of six kinds of paper, described in other words and languages than they are printed in, a model
// that saw one example lets the next be read without it; without a model, what captions say alike is read.
func TestDraft_StrangePapers(t *testing.T) {
	t.Parallel()
	for _, paper := range strange {
		for _, model := range []bool{true, false} {
			s := newSite(t, llmtest.Config{Labels: llmtest.Labels{"it": paper.on}})
			s.change(func(c *doc.LLMSettings) {
				c.Providers = nil
				if model {
					c.Providers = []doc.Provider{{Name: "near", Kind: doc.ProviderCompatible, URL: s.server.URL + "/v1", Model: "small-local", On: true, LAN: true, Abilities: doc.ModelCapabilities{Schema: true}}}
				}
			})
			got, err := s.Draft(t.Context(), doc.Type{Name: "strange", Title: "Strange", Fields: fieldsSaid(paper.described)}, s.put(1, paper.example...).ID)
			if err != nil {
				t.Fatal(err)
			}
			next, err := s.ExtractWithType(t.Context(), s.put(2, paper.next...), got)
			if err != nil {
				t.Fatal(err)
			}
			found := 0
			for name, want := range paper.want {
				f := next.Field(name)
				right := f != nil && (f.Value == want || rowsSaid(*f) == want)
				if found += map[bool]int{true: 1}[right]; !right && (model || slices.Contains(paper.alone, name)) {
					t.Errorf("%s, with a model: %v: %s is %+v, want %s (%s)", paper.name, model, name, f, want, writeFields(got.Fields))
				}
			}
			t.Logf("%s, with a model: %v: %d of %d", paper.name, model, found, len(paper.want))
		}
	}
}

func rowsSaid(f doc.Field) string {
	var rows []string
	for _, row := range f.Rows {
		var cells []string
		for _, c := range row {
			cells = append(cells, c.Value)
		}
		rows = append(rows, strings.Join(cells, " "))
	}
	return strings.Join(rows, ", ")
}

var fieldSaid = regexp.MustCompile(`(\w+):([^:]+):(\w+)(?:\(([^)]*)\))?(?: |,|$)`)

func fieldsSaid(text string) []doc.FieldSpec {
	var out []doc.FieldSpec
	for _, m := range fieldSaid.FindAllStringSubmatch(text, -1) {
		out = append(out, doc.FieldSpec{Name: m[1], Title: m[2], Type: doc.FieldType(m[3]), Labels: []string{m[2]}, Columns: fieldsSaid(m[4])})
	}
	return out
}

func writeFields(fields []doc.FieldSpec) string {
	var out []string
	for _, f := range fields {
		text := strings.TrimSpace(fmt.Sprintf("%s %s %s", f.Name, f.Type, strings.Join(f.Labels, "/")))
		if len(f.Columns) > 0 {
			text += " (" + writeFields(f.Columns) + ")"
		}
		out = append(out, text)
	}
	return strings.Join(out, ", ")
}
