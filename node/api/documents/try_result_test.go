package documents

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func TestTryResultView_LinksEachValueToItsBox(t *testing.T) {
	t.Parallel()
	onPage := func(page int) doc.ExtractedValue {
		return doc.ExtractedValue{Page: page, Box: &doc.Box{1, 2, 4, 8}, Status: doc.ValuePrinted}
	}
	view, err := tryResultView(doc.Extraction{
		Data: json.RawMessage(`{"a/b\": ":"x\": {","rows":[{"year":2027},{},{"year":12345678901234567890}],"tags":["k\": ,","v"],"none":null}`),
		Values: map[string]doc.ExtractedValue{
			`/a~1b": `: onPage(1), "/rows/0/year": onPage(2), "/rows/2/year": onPage(1), "/tags/0": onPage(1), "/tags/1": {Status: doc.ValueNotOnPage},
		},
	}, []PageImage{{Number: 1}})
	if err != nil {
		t.Fatal(err)
	}
	var lines, boxed []string
	for _, line := range view.Lines {
		lines = append(lines, strings.Repeat("  ", line.Depth)+line.Before+line.Value+line.After)
	}
	for _, box := range view.Pages[0].Boxes {
		boxed = append(boxed, view.Lines[box.Line].Value)
	}
	if got := strings.Join(lines, "\n"); got != view.JSON {
		t.Errorf("the lines are\n%s\nwant\n%s", got, view.JSON)
	}
	if want := []string{`"x\": {"`, "12345678901234567890", `"k\": ,"`}; !slices.Equal(boxed, want) || len(view.Statuses) != 2 {
		t.Errorf("the boxes belong to %q, want %q; the statuses are %v", boxed, want, view.Statuses)
	}
}

func TestCurlCommand_SendsAnyNameAndSchemaUnchanged(t *testing.T) {
	t.Parallel()
	testenv.Tool(t, "curl")
	const name, schema = `it's "$(echo a)", b;type=c.pdf`, "{\"title\":\"it's `echo a` $HOME;type=b \\\\\"}"
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file, _, err := r.FormFile("file")
		if err != nil {
			t.Error(err)
			return
		}
		_, _ = io.Copy(w, io.MultiReader(file, strings.NewReader(r.FormValue("schema")+r.Header.Get("Authorization"))))
	}))
	t.Cleanup(server.Close)
	command, _ := curlCommand(server.URL, name, []byte(schema))
	cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Env = t.TempDir(), []string{"KEY=k", "PATH=" + os.Getenv("PATH")}
	if err := os.WriteFile(filepath.Join(cmd.Dir, name), []byte("content"), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := cmd.CombinedOutput(); err != nil || string(out) != "content"+schema+"Bearer k" {
		t.Errorf("%s\nprinted %s, %v", command, out, err)
	}
}
