package e2e_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

var admissionType = doc.Type{
	Name: "admission", Title: "Admission", Keywords: []string{"Admission"},
	Fields: []doc.FieldSpec{
		{Name: "patient", Type: doc.Identifier, Labels: []string{"Patient number"}, Required: true},
		{Name: "name", Type: doc.Text, Labels: []string{"Patient name"}, Required: true},
	},
	Rules: []doc.Rule{{Check: "name == patients[patient].name", Message: "The name is not this patient's."}},
}

func admissionPDF(number, name string) []byte {
	return pdfOfPages(fmt.Sprintf("BT /F 12 Tf 72 720 Td (Admission) Tj 0 -40 Td (Patient number: %s) Tj 0 -30 Td (Patient name: %s) Tj ET\n", number, name))
}

// uploadAdmission returns the processed form of a patient.
func uploadAdmission(s *controlledSite, number, name string) doc.Record {
	s.t.Helper()
	file := admissionPDF(number, name)
	receipt, err := s.admin.Submit(s.t.Context(), number+".pdf", bytes.NewReader(file), int64(len(file)), client.SubmitOptions{Type: "admission"})
	s.check(err)
	return s.processed(receipt.ID)
}

// listObjects returns the files with the content of lists on the disk of m.
func listObjects(m *nodetest.Member) []string {
	files, _ := filepath.Glob(filepath.Join(m.Data, "*", "lists", "*.gz"))
	return files
}

// countListObjects returns the number of listObjects in a site.
func countListObjects(site *nodetest.Site) (n int) {
	for _, m := range site.Members {
		n += len(listObjects(m))
	}
	return n
}

// The loader and the sweep of lists begin before the node can check that it is current.
func TestReferenceLists_SurviveARestart(t *testing.T) {
	t.Parallel()
	site := nodetest.Start(t, 1)
	m, ctx := site.Members[0], t.Context()
	const file = "No;Name\n004711;Anna Canary\n"
	if _, err := m.ImportReferenceList(ctx, "patients", strings.NewReader(file), int64(len(file)), reflist.ImportOptions{File: "patients.csv"}); err != nil {
		t.Fatal(err)
	}
	m.Stop()
	m.Start()
	if entries, err := m.ReferenceList(ctx, "patients", 0, 10); err != nil || fmt.Sprint(entries.Rows) != "[[004711 Anna Canary]]" {
		t.Errorf("after a restart, the list has %v (%v)", entries.Rows, err)
	}

	m.Stop()
	if err := os.RemoveAll(filepath.Dir(listObjects(m)[0])); err != nil {
		t.Fatal(err)
	}
	m.Start()
	if _, err := m.ReferenceList(ctx, "patients", 0, 10); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("without its file, the list gives %v", err)
	}
}

func TestReferenceLists_Cluster(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.New(t, nil)
	first, second := site.Add(), site.Add()
	site.Settle()
	s, ctx := atMember(t, site, first), t.Context()
	admin := s.key("admin", "")
	importList := func(m *nodetest.Member, file string) {
		t.Helper()
		_, err := m.ImportReferenceList(ctx, "patients", strings.NewReader(file), int64(len(file)), reflist.ImportOptions{File: "patients.csv"})
		s.check(err)
	}
	s.check(first.PutType(ctx, admissionType))
	s.await("health names the rule", func() bool {
		_, got := s.send(admin, "GET", "/api/v1/health", "")
		return strings.Contains(got, "list_missing")
	})
	const patients = "No;Name\n004711;Anna Canary\n004799;Bert Canary\n"
	importList(second, patients)

	third := site.Add()
	site.Settle()
	joined := atMember(t, site, third)
	waiting := uploadAdmission(joined, "004712", "Carla Kranz")
	if failed := waiting.OpenRuleFailures(); waiting.State != doc.StateReview || len(failed) != 1 || failed[0].List != "patients" {
		t.Fatalf("the document is %s with %+v", waiting.State, failed)
	}
	nearest := documentPath(waiting.ID) + "/nearest-entries"
	clerk, outsider := s.key("reviewer", "admission"), s.key("reviewer", "invoice")
	if got := joined.must(clerk, "GET", nearest, ""); !strings.Contains(got, `"rows":[["004711","Anna Canary"],["004799"`) {
		t.Errorf("the nearest entries are %s", got)
	}
	for a, path := range map[*actor]string{
		clerk: "/api/v1/lists/patients", s.key("integration", ""): "/api/v1/lists/patients", s.key("integration", "admission"): nearest,
	} {
		if status, _ := joined.send(a, "GET", path, ""); status != http.StatusForbidden {
			t.Errorf("%s answers %s with the status %d", path, a.name, status)
		}
	}
	s.check(first.SetReferenceListAccess(ctx, "patients", []string{"receipt"}))
	for _, a := range []*actor{clerk, outsider} {
		for _, path := range []string{nearest, "/api/v1/lists", "/api/v1/lists/patients", "/settings/lists/patients", "/review/" + string(waiting.ID)} {
			if _, got := joined.send(a, "GET", path, ""); strings.Contains(got, "Canary") || strings.Contains(got, "patients.csv") {
				t.Errorf("%s shows the list to %s", path, a.name)
			}
		}
	}
	if status, _ := s.send(s.key("operator", "admission"), "DELETE", "/api/v1/lists/patients?force=true", ""); status != http.StatusForbidden {
		t.Errorf("a limited key's deletion has the status %d", status)
	}

	importList(first, patients+"004712;Carla Kranz\n")
	s.await("the waiting document is checked again", func() bool { return len(s.processed(waiting.ID).OpenRuleFailures()) == 0 })
	s.await("only the new list is stored", func() bool { return countListObjects(site) == 3 })
	stream, err := third.Backup(ctx)
	s.check(err)
	backup, err := io.ReadAll(stream)
	s.check(err)
	s.check(stream.Close())

	if err := second.DeleteReferenceList(ctx, "patients", false); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("deleting a list that a rule uses gives %v", err)
	}
	s.check(second.DeleteReferenceList(ctx, "patients", true))
	s.await("the content is deleted", func() bool { return countListObjects(site) == 0 })
	log := s.must(admin, "GET", "/api/v1/audit/entries", "")
	if !strings.Contains(log, "entries=3 replaced=2") || !strings.Contains(log, "list.delete") {
		t.Errorf("the audit log has %s", log)
	}
	if strings.Contains(log+site.Logs()+s.must(admin, "GET", documentPath(waiting.ID)+"/revisions", ""), "Canary") {
		t.Error("an entry has reached a log or a record")
	}

	empty := nodetest.Start(t, 1).Members[0]
	_, err = empty.Restore(ctx, bytes.NewReader(backup), int64(len(backup)))
	s.check(err)
	entries, err := empty.ReferenceList(ctx, "patients", 2, 10)
	if got := fmt.Sprint(entries.Rows, entries.List.VisibleTo); err != nil || got != "[[004712 Carla Kranz]] [receipt]" {
		t.Errorf("the restored list has %s (%v)", got, err)
	}
}

func TestReferenceLists_ExtractionRevealsNoEntryWithoutAccess(t *testing.T) {
	t.Parallel()
	s, ctx := newSiteWithoutPayments(t), t.Context()
	const patients = "No;Name\n004711;Anna Roth\n"
	_, err := s.admin.ImportReferenceList(ctx, "patients", strings.NewReader(patients), int64(len(patients)), reflist.ImportOptions{File: "patients.csv"})
	s.check(err)
	s.check(s.admin.PutType(ctx, admissionType))
	// revealsEntries reports whether the results differ in more than the printed values.
	revealsEntries := func(a *actor) bool {
		c, err := client.New(s.url, a.key, client.TLS{})
		s.check(err)
		defer c.Close()
		outcomes := map[string]bool{}
		for _, file := range [][]byte{admissionPDF("004711", "Anna Roth"), admissionPDF("004711", "Bert Kranz"), admissionPDF("004712", "Anna Roth")} {
			out, err := c.ExtractAs(ctx, bytes.NewReader(file), int64(len(file)), "admission")
			s.check(err)
			outcomes[fmt.Sprint(out.Verdict, out.Problems, out.Doubts)] = true
		}
		return len(outcomes) > 1
	}
	clerk := s.key("reviewer", "admission")
	for a, want := range map[*actor]bool{s.key("station", ""): false, s.key("integration", ""): true, s.key("reviewer", ""): true, clerk: true} {
		if revealsEntries(a) != want {
			t.Errorf("the rules of the %s read the list: %t", a.name, !want)
		}
	}
	s.check(s.admin.SetReferenceListAccess(ctx, "patients", []string{"receipt"}))
	if revealsEntries(clerk) {
		t.Error("the rules read a list outside the access scope")
	}
}

func TestRules_ShowTheCauseInPlaceOfTheMessage(t *testing.T) {
	t.Parallel()
	s := newSiteWithoutPayments(t)
	s.check(s.admin.PutType(t.Context(), admissionType))
	const cause = "The list patients is missing or cannot be read."
	r, admin := uploadAdmission(s, "004711", "Anna Roth"), s.key("admin", "")
	if got := ruleMessages(r); len(got) != 1 || got[0] != cause {
		t.Errorf("the review reasons have %q", got)
	}
	hint := textBetween(s.must(admin, "GET", "/review/"+string(r.ID), ""), `data-item="name"`, "</html>")
	for name, text := range map[string]string{"inbox": s.must(admin, "GET", "/review", ""), "field": hint} {
		if !strings.Contains(text, cause) || strings.Contains(text, "is not this patient") {
			t.Errorf("the %s shows %s", name, visibleText(text))
		}
	}
}

func TestReferenceLists_Pages(t *testing.T) {
	t.Parallel()
	c := openReviewScreen(t, "admin")
	s := c.site
	s.check(s.admin.PutType(t.Context(), admissionType))
	file := filepath.Join(t.TempDir(), "Patients.csv")
	s.check(os.WriteFile(file, []byte("Town;Patient no.;Name\nUlm;004711;J\xfcrgen M\xfcller\nUlm;004713;Anna Abel\nK\xf6ln;004799;Bert Gr\xf6\xdfer\n"), 0o600))
	c.do("open the page", browser.Navigate(s.url+"/settings/lists"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	c.click(`[data-add]`)
	c.do("choose the file", chromedp.SetUploadFiles(chromedp.CSS(`#add input[type=file]`), []string{file}))
	c.click(`#add .primary`)
	c.shows(`main`, "same key: 2 = 3")
	c.shows(`[data-list-preview]`, "Jürgen Müller")
	c.shot("lists-preview")
	c.do("choose the key", chromedp.SetValue(chromedp.CSS(`[name=key]`), "patient_no"))
	c.click(`[data-list-preview] .primary[value=preview]`)
	c.shows(`[data-entries] thead`, "patient_no (key)")
	c.click(`[data-list-preview] [value=import]`)
	c.shows(`main`, "First entries")
	c.shows(`[data-entries]`, "Bert Größer")
	c.shot("lists-list")
	if left, _ := filepath.Glob(filepath.Join(s.admin.Data, "*", "lists", "uploads", "*")); len(left) > 0 {
		t.Errorf("the uploaded file is still stored: %v", left)
	}

	shorter := filepath.Join(t.TempDir(), "Patients.csv")
	s.check(os.WriteFile(shorter, []byte("Patient no.;Name;Born\n004711;Jürgen Müller;03/04/1958\n004713;Anna Abel;05/06/1960\n"), 0o600))
	c.click(`.page-acts .primary`)
	c.do("choose a shorter file", chromedp.SetUploadFiles(chromedp.CSS(`#add input[type=file]`), []string{shorter}))
	c.click(`#add .primary`)
	c.shows(`[data-unreadable]`, "Rules cannot read 2 cells. Lines: 2, 3.")
	c.shows(`[data-list-preview]`, "The file lacks 1 of the list’s 3 entries")
	c.shot("lists-formats")
	c.do("choose the format", chromedp.SetValue(chromedp.CSS(`[data-format=born]`), "born=month-first"))
	c.click(`[data-list-preview] [value=import]`)
	c.shows(`main`, "would remove 1 of the list's 3 entries")
	c.click(`[name=force]`)
	c.click(`[data-list-preview] [value=import]`)
	c.shows(`main`, "First entries")
	c.shows(`[data-entries] thead`, "Date (month first)")

	r := uploadAdmission(s, "004718", "Anna Abel")
	c.open("/review/", r.ID)
	c.shows(`[data-rule] [data-nearest]:has(+ .overrule) li`, "004713 Anna Abel")
	c.expect("no entry is chosen", `document.querySelector('[data-item=patient] [data-entry]').value === '004718'`)
	c.shot("lists-review")
	c.click(`[data-rule] [data-nearest] [data-reading="004713"]`)
	c.expect("the key is entered", `document.querySelector('[data-item=patient] [data-entry]').value === '004713'`)
	c.approveAnyway()
	if got := c.stored(r.ID, "the document is done", isDone).Result.Field("patient").Value; got != "004713" {
		t.Errorf("the patient is %s", got)
	}
}

func TestReferenceLists_BlockListKeepsBlocking(t *testing.T) {
	t.Parallel()
	s, ctx := newControlledSite(t), t.Context()
	importList := func(name, file string, o reflist.ImportOptions) error {
		_, err := s.admin.ImportReferenceList(ctx, name, strings.NewReader(file), int64(len(file)), o)
		return err
	}
	const blocked = "No,Since\n004702,03/04/2026\n004711,05/06/2026\n"
	s.check(importList("blocked", blocked, reflist.ImportOptions{Formats: reflist.Formats{"since": reflist.DayFirst}}))
	s.check(importList("patients", "No,Name\n004717,Anna Roth\n", reflist.ImportOptions{}))
	typ := admissionType
	typ.Rules = []doc.Rule{{Check: "patient not in blocked", Message: "Blocked."}, admissionType.Rules[0]}
	s.check(s.admin.PutType(ctx, typ))
	if failed := uploadAdmission(s, "004717", "Anna Roth").OpenRuleFailures(); len(failed) > 0 {
		t.Errorf("a key that its name confirms is taken for a similar one: %+v", failed)
	}
	if failed := uploadAdmission(s, "004717", "Bert Kranz").OpenRuleFailures(); len(failed) != 2 || !strings.Contains(failed[0].Cause, "may be meant") {
		t.Errorf("an unverified key beside a blocked one has the failures %+v", failed)
	}
	cut := blocked[:strings.Index(blocked, "004711")]
	for file, want := range map[string]doc.Code{cut + "0047": doc.Invalid, cut: doc.Conflict} {
		if err := importList("blocked", file, reflist.ImportOptions{}); doc.CodeOf(err) != want {
			t.Errorf("importing %q gives %v", file, err)
		}
	}
	s.check(importList("blocked", cut, reflist.ImportOptions{Force: true}))
	entries, err := s.admin.ReferenceList(ctx, "blocked", 0, 10)
	if got := fmt.Sprint(entries.List.Types, entries.Rows); err != nil || got != "[{no text } {since date day-first}] [[004702 03/04/2026]]" {
		t.Errorf("the list has %s (%v)", got, err)
	}
}
