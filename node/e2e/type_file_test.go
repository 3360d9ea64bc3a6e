package e2e_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

const referralFile = `{"name": "referral", "title": "Referral", "instructions": "Use the date of signing.", "fields": [
	{"name": "patient", "type": "identifier"}, {"name": "name", "type": "name"},
	{"name": "start", "type": "date"}, {"name": "end", "type": "date"}, {"name": "sessions", "type": "number"}]}`

// addType runs "recto types add" on a file with the given text.
func (p *process) addType(text string, flags ...string) string {
	p.t.Helper()
	path := filepath.Join(p.t.TempDir(), "type.json")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		p.t.Fatal(err)
	}
	return p.command("", append([]string{"types", "add", path}, flags...)...)
}

// withMembers returns the JSON object text with the members of the object changes.
func withMembers(t *testing.T, text, changes string) string {
	t.Helper()
	members := map[string]json.RawMessage{}
	for _, object := range []string{text, changes} {
		if err := json.Unmarshal([]byte(object), &members); err != nil {
			t.Fatal(err)
		}
	}
	out, _ := json.Marshal(members)
	return string(out)
}

func TestTypeFile_MovesToAnotherInstallation(t *testing.T) {
	t.Parallel()
	test, live := newProcess(t), newProcess(t)
	for _, p := range []*process{test, live} {
		p.start()
		p.ready()
	}
	const schema = `{"title": "Permit", "type": "object", "properties": {"start": {"type": "string", "format": "date"}}}`
	const settings = `{"rules": [{"check": "FIELD <= received", "message": "In the future."}], "due_within": "2d", "review": "all",
		"targets": {"default": {"precision": 0.95}, "fields": {"FIELD": {"precision": 0.97}}}}`
	test.addType(referralFile)
	test.addType(schema)
	test.addType(withMembers(t, test.command("", "types", "show", "receipt"), `{"title": "Till receipt"}`))
	files := map[string]string{}
	for name, field := range map[string]string{"referral": "start", "permit": "start", "receipt": "date", "delivery_note": "delivery_date"} {
		test.addType(withMembers(t, test.command("", "types", "show", name), strings.ReplaceAll(settings, "FIELD", field)))
		files[name] = test.command("", "types", "show", name)
		before := live.command("", "types", "ls", "--json")
		diff := live.addType(files[name], "--dry-run")
		if !strings.Contains(diff, `+ review: "all"`) || !strings.Contains(diff, "In the future.") || live.command("", "types", "ls", "--json") != before {
			t.Errorf("the dry run of %s has stored something, or printed:\n%s", name, diff)
		}
		live.addType(files[name])
		if got := live.command("", "types", "show", name); got != files[name] || !strings.Contains(got, "0.97") {
			t.Errorf("%s has arrived as\n%s", name, got)
		}
	}

	live.addType(referralFile)
	live.addType(schema, "--name", "permit")
	for name, file := range files {
		if diff := live.addType(file, "--dry-run"); !strings.Contains(diff, "0 differences") {
			t.Errorf("a file without settings has changed %s:\n%s", name, diff)
		}
	}

	var local struct{ Key string }
	raw, err := os.ReadFile(filepath.Join(live.data, "local.json"))
	if err != nil || json.Unmarshal(raw, &local) != nil {
		t.Fatalf("the key of the command line: %v", err)
	}
	admin, err := client.New("http://"+live.addr, local.Key, client.TLS{})
	if err != nil {
		t.Fatal(err)
	}
	events, _, err := admin.AuditEvents(t.Context(), url.Values{"action": {"targets"}, "about": {"referral"}})
	if err != nil || len(events) == 0 || events[0].Detail != "review=all" {
		t.Errorf("audit events %+v, error %v", events, err)
	}
	_, secret, _ := admin.CreateKey(t.Context(), "deploy", "operator", time.Time{})
	operator, err := client.New("http://"+live.addr, secret, client.TLS{})
	if err != nil {
		t.Fatal(err)
	}
	file, _ := operator.TypeFile(t.Context(), "referral")
	file.Rules, file.DueWithin, file.Review = &[]doc.Rule{}, new(""), doc.ReviewNever
	if _, err := operator.PutTypeFile(t.Context(), file); doc.CodeOf(err) != doc.Forbidden || live.command("", "types", "show", "referral") != files["referral"] {
		t.Errorf("an operator loosens the review setting: %v", err)
	}
	file.Review = doc.ReviewAll
	if got, err := operator.PutTypeFile(t.Context(), file); err != nil || len(*got.Rules) > 0 || *got.DueWithin != "" || got.Review != doc.ReviewAll {
		t.Errorf("an operator removes the rules: %+v, error %v", got, err)
	}

	test.addType(strings.ReplaceAll(referralFile, `"start"`, `"begin"`), "--rename", "start=begin")
	if got := test.command("", "types", "show", "referral"); !strings.Contains(got, "begin <= received") {
		t.Errorf("the rule has not followed its field:\n%s", got)
	}
}

func TestTypeEditor_RefusesPastedSettingsThatItCannotSave(t *testing.T) {
	t.Parallel()
	p := startedProcess(t)
	p.addType(withMembers(t, referralFile, `{"review": "all"}`))
	shown := p.command("", "types", "show", "referral")
	for changes, want := range map[string]string{
		`{}`: "", `{"targets": {"default": {"precision": 0.9}}}`: "targets", `{"review": "uncertain"}`: "review",
	} {
		form, _ := json.Marshal(map[string]any{"draft": doc.Type{Name: "referral"}, "schema": withMembers(t, shown, changes)})
		for _, path := range []string{"/new-type/preview", "/types/referral/edit"} {
			_, page, err := p.call(http.MethodPost, path, strings.NewReader(string(form)))
			if got := textBetween(string(page), "cannot change the member ", ":"); err != nil || !strings.HasSuffix(got, want) || want == "" && got != "" {
				t.Errorf("%s with %s refuses %q (%v), want %q", path, changes, got, err, want)
			}
		}
	}
}
