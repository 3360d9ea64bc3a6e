//go:build bench

package replay

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/learn/eval"
)

// TestQuestions replays the real invoices, and counts the questions on the review screen of each right one that waits.
func TestQuestions(t *testing.T) {
	var counts []int
	var total int
	for _, set := range slices.Sorted(maps.Keys(realInvoiceFloors)) {
		for _, o := range listOffices(t, testenv.Data(t, set)) {
			report, questions := replayWithScreens(t, o)
			for i, outcome := range report.Documents {
				if isInvoice := outcome.Group == GroupFirst || outcome.Group == GroupLater; isInvoice && !outcome.StraightThrough && len(outcome.Wrong) == 0 {
					t.Logf("%s: %q", outcome.ID, questions[i])
					counts, total = append(counts, len(questions[i])), total+len(questions[i])
				}
			}
		}
	}
	if len(counts) == 0 || slices.Min(counts) == 0 {
		t.Fatalf("each invoice that waits must have a question, but the counts are %v", counts)
	}
	slices.Sort(counts)
	t.Logf("the questions of %d invoices: %v", len(counts), counts)
	floors.Print(float64(counts[(len(counts)-1)/2]+counts[len(counts)/2])/2, "questions/real-invoices/median")
	floors.Print(float64(total), "questions/real-invoices/total")
}

// screenReader reads the review screen of each document that waits, before the replay reviews the document.
type screenReader struct {
	*client.Client
	url, key  string
	questions [][]string // for each file of the replay
}

func (s *screenReader) Wait(ctx context.Context, id doc.ID, progress func(doc.Event)) (doc.Record, error) {
	rec, err := s.Client.Wait(ctx, id, progress)
	if err != nil || rec.State != doc.StateReview {
		return rec, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, s.url+"/review/"+string(id), nil)
	if err != nil {
		return rec, err
	}
	request.Header.Set("Authorization", "Bearer "+s.key)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return rec, err
	}
	defer func() { _ = response.Body.Close() }()
	page, err := html.Parse(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return rec, errors.Join(fmt.Errorf("read the review screen: %s", response.Status), err)
	}
	last := &s.questions[len(s.questions)-1]
	*last = append(*last, listQuestions(page)...)
	return rec, nil
}

// listQuestions returns the names of the parts of a review screen that each need an answer before the approval.
func listQuestions(n *html.Node) (names []string) {
	attributes := map[string]string{}
	for _, a := range n.Attr {
		attributes[a.Key] = cmp.Or(a.Val, a.Key)
	}
	classes := strings.Fields(attributes["class"])
	switch {
	case attributes["data-amounts"] != "":
		return []string{"amounts"}
	case attributes["data-check"] != "":
		return []string{cmp.Or(attributes["data-item"], attributes["data-hold"], attributes["class"])}
	case slices.Contains(classes, "before"):
		return []string{attributes["aria-labelledby"]}
	case attributes["data-type-choice"] != "" && slices.Contains(classes, "in-doubt"):
		return []string{"type"}
	}
	for child := range n.ChildNodes() {
		names = append(names, listQuestions(child)...)
	}
	return names
}

// replayWithScreens replays o on a new node. It returns the report, and the questions about each of its documents.
func replayWithScreens(t *testing.T, o office) (Report, [][]string) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cfg := config.Default()
	cfg.Data, cfg.Listen = t.TempDir(), "127.0.0.1:0"
	n, c, err := nodetest.StartNode(t.Context(), cfg, nodetest.Options{SavedWords: os.Getenv("RECTO_WORDS")})
	check(err)
	defer func() { check(n.Stop(t.Context())) }()
	if raw, err := os.ReadFile(filepath.Join(o.dir, "site.json")); !errors.Is(err, fs.ErrNotExist) {
		var site struct{ Companies []doc.Company }
		check(errors.Join(err, json.Unmarshal(raw, &site)))
		_, err = c.SetCompanies(t.Context(), site.Companies)
		check(err)
	}
	access, err := node.LocalAccess(cfg.Data)
	check(err)
	isSelected, err := eval.Saying(o.only)
	check(err)
	cases, err := eval.Load(o.dir)
	check(err)
	screens := &screenReader{Client: c, url: access.URL, key: access.Key}
	report, err := Run(t.Context(), screens, slices.DeleteFunc(cases, func(c eval.Case) bool { return !isSelected(c) }), Options{
		Before: func(string, int, int) error {
			screens.questions = append(screens.questions, nil)
			return n.RefreshSuppliers(t.Context())
		},
	})
	check(err)
	return report, screens.questions
}
