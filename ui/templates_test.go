package ui

import "testing"

// A page is parsed when somebody opens it; that each can be is found out here.
func TestPages_CanBeParsed(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range Languages {
		p, err := u.In(language).parsed()
		if err != nil {
			t.Fatalf("%s: %v", language, err)
		}
		for _, name := range pages {
			if _, err := p.pageTemplate(name); err != nil {
				t.Errorf("%s: %v", language, err)
			}
		}
		if _, err := p.pageTemplate("none"); err == nil {
			t.Errorf("%s: a page that there is not is parsed", language)
		}
	}
}
