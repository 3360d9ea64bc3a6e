package forms

import (
	"net/url"
	"regexp"
	"testing"
)

func TestNewName(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"Scanner Inbox": "scanner-inbox", " Účtárna – 2. patro ": "uctarna-2-patro", "Büro/Straße": "buro-strasse",
		"scans_2": "scans_2", "_scans": "scans", "qwen2.5": "qwen2-5", "": "",
	} {
		form := url.Values{"name": {typed}}
		if got := NewName(form, "_"); got != want || form.Get("name") != want {
			t.Errorf("%q becomes %q, and %q in the form; want %q", typed, got, form.Get("name"), want)
		}
	}
	if got := NewName(url.Values{"name": {"a.b"}, "editing": {"true"}}, ""); got != "a.b" {
		t.Errorf("editing renames a.b to %q", got)
	}
}

func TestNewNameKeepsUnusualTextsApart(t *testing.T) {
	t.Parallel()
	const long = "Invoices from the copier on the second floor, "
	valid, seen := regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,39}$`), map[string]bool{}
	for _, typed := range []string{"Счета", "請求書", "Scan Счета", "Scan Акты", "???", long + "east", long + "west"} {
		got := NewName(url.Values{"name": {typed}}, "")
		if !valid.MatchString(got) || seen[got] {
			t.Errorf("%q becomes %q, which is invalid or taken", typed, got)
		}
		seen[got] = true
	}
}
