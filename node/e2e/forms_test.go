package e2e_test

import (
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// formSite is a node with something for each form to edit.
type formSite struct {
	*controlledSite
	anna     *actor
	fixtures *strings.Replacer
	receiver string // the address of a webhook receiver
}

func newFormSite(t *testing.T) formSite {
	t.Helper()
	site := nodetest.StartWithDefaults(t, 1)
	s := formSite{controlledSite: atMember(t, site, site.Members[0])}
	_, err := s.admin.SetCompanies(t.Context(), []doc.Company{{Name: "Brise Kontor GmbH", Country: "DE", Currency: "EUR"}})
	s.check(err)
	admin := s.key("admin", "")
	s.anna = s.person(admin, "anna", "admin", "")
	invitation := "/welcome?user=ben&token=" + s.invite(admin, "ben").Get("token")
	key, err := s.admin.NewKey(t.Context(), client.KeyRequest{Name: "copier", Role: "station"})
	s.check(err)
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)
	s.receiver = receiver.URL
	s.must(admin, "POST", "/api/v1/webhooks", `{"name":"erp","url":"`+receiver.URL+`","private":["127.0.0.1"]}`)
	s.must(admin, "PUT", "/api/v1/lists/wards", wardList)
	s.must(s.anna, "POST", "/cloud/models", "provider=openai&limit=10&send=unredacted") // stored, but never asked
	s.must(s.anna, "POST", "/settings/approval", "type=invoice&threshold.invoice=5000")
	s.must(s.anna, "POST", "/datev", "consultant=1001&client=1&year=2026-01-01&expense=4900")
	_, _, supplier := s.navigate(s.anna, "/suppliers", "/suppliers", url.Values{"name": {"Nordlicht AG"}})
	done := s.finish(testInvoice{number: "F-1"})
	review := s.upload("F-2.pdf", testInvoice{number: "F-2", net: 9000}.pdf())
	s.finish(testInvoice{number: "F-0", net: 200}) // its copy withdraws it
	duplicate := s.uploadWaiting(testInvoice{number: "F-0", net: 200, heading: "Invoice (reprint)"}, doc.ReasonDuplicate)
	account := s.uploadWaiting(testInvoice{number: "F-3", net: 300, iban: germanIBAN(9)}, doc.ReasonNewAccount)
	pages := s.upload("F-4.pdf", pdfOfPages(testInvoice{number: "F-4", net: 400}.page(), termsPage))
	s.addScanner()
	s.fixtures = strings.NewReplacer(
		"{duplicate}", string(duplicate.ID), "{account}", string(account.ID), "{pages}", string(pages.ID),
		"{invitation}", invitation, "{key}", key.Key.ID, "{model}", doc.DefaultLLM, "{supplier}", strings.TrimPrefix(supplier, "/suppliers/"),
		"{done}", string(done.ID), "{review}", string(review.ID), "{long}", strings.Repeat("x", 300),
	)
	return s
}

// addScanner adds a scanner that only states its capabilities.
func (s formSite) addScanner() {
	const capabilities = `<ScannerCapabilities><Version>2.6</Version><MakeAndModel>Flatbed</MakeAndModel><Platen><PlatenInputCaps>
<MaxWidth>2550</MaxWidth><MaxHeight>3508</MaxHeight></PlatenInputCaps></Platen></ScannerCapabilities>`
	scanner := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, capabilities) }))
	s.t.Cleanup(scanner.Close)
	s.must(s.anna, "POST", "/destinations/scanner", "name=flatbed&address="+scanner.URL)
	s.await("the scanner can be used", func() bool { return strings.Contains(s.must(s.anna, "GET", "/scan", ""), `id="scan"`) })
}

// newSiteWithoutUsers returns a new node, whose setup link is the fixture {setup}.
func newSiteWithoutUsers(t *testing.T) formSite {
	t.Helper()
	site := nodetest.Start(t, 1)
	link := regexp.MustCompile(`/setup\?token=\S+`).FindString(site.Members[0].Console.String())
	return formSite{controlledSite: atMember(t, site, site.Members[0]), anna: newActor("anna", "", ""), fixtures: strings.NewReplacer("{setup}", link)}
}

// newSiteOnCopiedFolder returns a node that has suspended erasure, because its data folder is a copy.
func newSiteOnCopiedFolder(t *testing.T) formSite {
	t.Helper()
	n := newBucketNode(t, blobtest.StartMinio(t).Config(t))
	n.Start()
	n.Stop()
	n.replaceWithCopy(n.copyData())
	n.Start()
	s := formSite{controlledSite: atMember(t, n.site, n.Member), fixtures: strings.NewReplacer()}
	s.anna = s.person(s.key("admin", ""), "anna", "admin", "")
	return s
}

// newSiteWithRetiringModel returns a node whose model has a successor. The model is stored, but never asked.
func newSiteWithRetiringModel(t *testing.T) formSite {
	t.Helper()
	site := nodetest.Start(t, 1)
	s := formSite{controlledSite: atMember(t, site, site.Members[0]), fixtures: strings.NewReplacer()}
	s.anna = s.person(s.key("admin", ""), "anna", "admin", "")
	model := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(model.Close)
	settings := secondReaderSettings(model.URL, false)
	settings.Providers[0].Ends, settings.Providers[0].Successor = "2026-01-01", doc.DefaultLLM
	_, err := s.admin.SetLLMSettings(t.Context(), settings)
	s.check(err)
	return s
}

// TestForms submits an invalid value to every form. The form must keep all that was entered, apart from secrets, and the
// audit log must record no change. A new route of a form has to be listed in forms_cases_test.go.
func TestForms(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newFormSite(t)
	cases := slices.Clone(formCases)
	for _, kind := range connectionKinds {
		cases = append(cases, formCase{route: "/destinations/" + kind, page: "/destinations/" + kind, invalid: "name=+"})
	}
	routes := map[string]api.Route{}
	for _, r := range s.admin.Routes() {
		if !r.Page || r.Method == http.MethodGet {
			continue
		}
		routes[r.Path] = r
		switch {
		case slices.ContainsFunc(cases, func(c formCase) bool { return c.route == r.Path }), acceptsAnyInput.MatchString(r.Path):
		case !buttonRoutes.MatchString(r.Path):
			t.Errorf("add the route %s to formCases or, if its form has only a button, to buttonRoutes", r.Path)
		case strings.Contains(r.Path, ":"):
			missing := regexp.MustCompile(`:\w+`).ReplaceAllString(r.Path, "none")
			cases = append(cases, formCase{route: r.Path, path: missing, invalid: "do=it"})
		}
	}
	for _, c := range cases {
		if c.site == nil {
			s.checkForm(c, routes)
		} else {
			t.Run(c.route, func(t *testing.T) { c.site(t).checkForm(c, routes) })
		}
	}
}

// checkForm submits the invalid value of c, and checks that the audit log records a refusal.
func (s formSite) checkForm(c formCase, routes map[string]api.Route) {
	route, ok := routes[c.route]
	if !ok {
		s.t.Errorf("there is no form with the route %s", c.route)
		return
	}
	var events []doc.AuditEvent
	if c.page == "" {
		events = s.auditedChanges(func() { s.send(s.anna, "POST", s.fixtures.Replace(c.path), s.fixtures.Replace(c.invalid)) })
	} else {
		events = s.submitInvalid(c, routes)
	}
	isAudited := !slices.Contains(quiet, route.Action)
	if isAudited && len(events) == 0 || slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return e.Status < http.StatusBadRequest }) {
		s.t.Errorf("%s: an invalid value is logged as %+v, want a refusal", c.route, events)
	}
}

// submitInvalid changes every control of a form, submits it with an invalid value, and checks that the response has the
// form as it was submitted. It returns the audit events of the submission.
func (s formSite) submitInvalid(c formCase, routes map[string]api.Route) []doc.AuditEvent {
	parse := func(query string) url.Values {
		values, err := url.ParseQuery(s.fixtures.Replace(query))
		s.check(err)
		return values
	}
	address, query, isPosted := strings.Cut(c.page, " ")
	var posted url.Values
	if isPosted {
		posted = parse(query)
	}
	_, page, address := s.navigate(s.anna, "/", s.fixtures.Replace(address), posted)
	if c.list != "" {
		page = s.submitFile(s.anna, c.page, "list.csv", c.list)
	}
	forms := slices.DeleteFunc(s.parseForms(page), func(f pageForm) bool { return !f.hasInput() })
	for _, f := range forms {
		path, _, _ := strings.Cut(f.targets[0], "?")
		for route := range routes {
			if _, isLiteral := routes[path]; buttonRoutes.MatchString(route) && f.targetOf(route) == f.targets[0] && path != "" && (!isLiteral || path == route) {
				s.t.Errorf("%s has controls on %s: move it from buttonRoutes to formCases", route, address)
			}
		}
	}
	i := slices.IndexFunc(forms, func(f pageForm) bool { return f.targetOf(c.route) != "" })
	if i < 0 {
		s.t.Errorf("%s: %s has no such form", c.route, address)
		return nil
	}
	target, entered := forms[i].targetOf(c.route), forms[i].values(true)
	maps.Copy(entered, parse(c.invalid))
	sent := maps.Clone(entered)
	for name, values := range parse(c.added) {
		sent[name] = slices.Concat(sent[name], values)
	}
	events := s.auditedChanges(func() { _, page, _ = s.navigate(s.anna, address, target, sent) })
	if strings.Contains(page, typedSecret) || !strings.Contains(page, `role="alert"`) {
		s.t.Errorf("%s: the response has a secret, or no error", c.route)
	}
	var lost []string
	for _, f := range s.parseForms(page) {
		if f.targetOf(c.route) != target || f.isCovered() {
			continue
		}
		lost = []string{}
		shown := f.values(false)
		for _, control := range forms[i].controls {
			name := attributeOf(control, "name")
			isSecret := attributeOf(control, "type") == "password" || entered.Get(name) == typedSecret
			isOffered := attributeOf(control, "type") != "checkbox" && attributeOf(control, "type") != "radio" || !parse(c.invalid).Has(name)
			isKept := slices.Equal(shown[name], entered[name]) || slices.Equal(shown[name], append(entered[name], "")) // with a new row
			if attributeOf(control, "type") != "hidden" && !isSecret && isOffered && !isKept {
				lost = append(lost, name)
			}
		}
		if len(lost) == 0 {
			return events
		}
	}
	s.t.Errorf("%s: the response does not show the form as it was submitted; lost: %q", c.route, slices.Compact(lost))
	return events
}

func TestFormsSaveWhatWasMeant(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newFormSite(t)
	s.wantAudited(s.anna, "POST", "/destinations/webhooks", "name=none&private=127.0.0.1&url="+s.receiver, "anna webhook.add 400 none")
	s.wantAudited(s.anna, "POST", "/cloud/caps", "month=1,000", "anna cloud.set 200 limit=1000.00 USD")
	s.wantAudited(s.anna, "POST", "/cloud/caps", "month=2,500.00", "anna cloud.set 200 limit=2500.00 USD")
	s.wantAudited(s.anna, "POST", "/settings/approval", "type=invoice&threshold.invoice=10,000", "anna type.put 200 invoice two_people_from=10000")
	if list := s.must(s.anna, "GET", "/api/v1/documents?least=1,000", ""); !strings.Contains(list, `"matched":1`) {
		t.Errorf("from 1,000, the list is %.200s", list)
	}
	for _, page := range []string{"/people", "/cloud"} {
		for _, f := range s.parseForms(s.must(s.anna, "GET", page, "")) {
			if strings.HasSuffix(f.targets[0], "/remove") && (f.node.FirstChild.Data != "details" || hasAttribute(f.node.FirstChild, "open")) {
				t.Errorf("%s takes one click", f.targets[0])
			}
		}
	}

	var device string
	for path, values := range map[string]string{"/keys": "name=erp&role=reader&days=0", "/destinations/stations": "name=Hall&way=https&type=receipt"} {
		_, page, _ := s.navigate(s.anna, "/", path, nil)
		values += "&newest_key=" + textBetween(page, `name="newest_key" value="`, `"`)
		device += s.must(s.anna, "POST", path, values)
		if status, _ := s.send(s.anna, "POST", path, values); status != http.StatusConflict {
			t.Errorf("reloading %s gets status %d, want a refusal", path, status)
		}
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPut, s.url+"/api/v1/documents/scan.txt", strings.NewReader("A scanned page"))
	s.check(err)
	req.SetBasicAuth("hall", textBetween(device, `name="password" value="`, `"`))
	res, err := http.DefaultClient.Do(req)
	s.check(err)
	defer res.Body.Close()
	var receipt doc.Receipt
	s.check(json.NewDecoder(res.Body).Decode(&receipt))
	if got := s.processed(receipt.ID).Kind(); got != "receipt" {
		t.Errorf("the upload of a device for receipts has the type %q", got)
	}
}
