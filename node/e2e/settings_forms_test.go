package e2e_test

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func TestSettingsForms(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := newControlledSite(t)
	anna := s.person(s.key("admin", ""), "anna", "admin", "")
	want := func(page string, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(page, part) {
				t.Errorf("the page lacks %s:\n%s", part, page)
			}
		}
	}
	const name, shown = "Scanner <Inbox>", "Scanner &lt;Inbox&gt;"
	_, page := s.send(anna, "POST", "/destinations/folders", url.Values{"name": {name}, "address": {"relative"}}.Encode())
	want(page, `name="name" value="`+shown)
	s.must(anna, "POST", "/destinations/folders", url.Values{"name": {name}, "address": {t.TempDir()}}.Encode())
	want(s.must(anna, "GET", "/settings/inputs", ""), "<bdi>"+shown, ">scanner-inbox</code>")
	const model = "provider=openai&key=secret&limit=10&send=unredacted"
	s.must(anna, "POST", "/cloud/models", model)
	want(s.must(anna, "GET", "/cloud", ""), `action="/cloud/models/`+doc.DefaultLLM+`/on"`)
	_, page = s.send(anna, "POST", "/cloud/models", model)
	want(page, "has already been added")

	s.must(anna, "POST", "/suppliers/us", "at=-1&name=Brise+GmbH")
	for at, dialog := range map[string]string{"0": "company-0", "-1": "add"} {
		_, page = s.send(anna, "POST", "/suppliers/us", "name=Brise+AG&country=Nowhere&at="+at)
		open := regexp.MustCompile(`id="([\w-]+)"[^>]*data-open`).FindAllStringSubmatch(page, -1)
		if len(open) != 1 || open[0][1] != dialog {
			t.Errorf("after an error, the open dialogs are %q, want %s", open, dialog)
		}
	}
}
