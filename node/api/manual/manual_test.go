package manual

import (
	"io/fs"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/docs"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/ui"
)

var linkPattern = regexp.MustCompile(`<(?:a href|img src)="([^"]+)"`)

// Every link within the manual, and every help link of the web interface, leads to an existing file and heading.
func TestLinksAndAnchorsExist(t *testing.T) {
	t.Parallel()
	bodies := map[string]string{}
	err := fs.WalkDir(docs.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if _, isFile := mediaTypes[path.Ext(name)]; isFile {
			bodies[name] = ""
			return nil
		}
		source, err := fs.ReadFile(docs.Files, name)
		if err != nil {
			return err
		}
		view, err := render(name, source)
		if bodies[name] = string(view.Body); view.Heading == "" || strings.Contains(bodies[name], ` style="`) {
			t.Errorf("%s has no title, or an inline style", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	check := func(from, target string) {
		file, anchor, _ := strings.Cut(target, "#")
		if body, ok := bodies[file]; !ok || anchor != "" && !strings.Contains(body, ` id="`+anchor+`"`) {
			t.Errorf("%s links to %q, which does not exist", from, target)
		}
	}
	for name, body := range bodies {
		for _, match := range linkPattern.FindAllStringSubmatch(body, -1) {
			switch target := match[1]; {
			case strings.HasPrefix(target, "#"):
				check(name, name+target)
			case !strings.Contains(target, "://"):
				check(name, path.Join(path.Dir(name), target))
			}
		}
	}
	for page, target := range ui.HelpTopics(all.Sections()) {
		check("the page "+page, target)
	}
}

func TestLinksToSourceFilesBecomeText(t *testing.T) {
	t.Parallel()
	view, err := render("develop/a.md", []byte("[the *code*](../../node/a.go), [the index](../README.md) <script>x</script>"))
	if got := string(view.Body); err != nil || !strings.HasPrefix(got, `<p>the <em>code</em>, <a href="../README.md">`) || strings.Contains(got, "<script") {
		t.Errorf("got %q, %v", got, err)
	}
}
