package ui_test

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/node/doc"
)

// task is something that a clerk does with a document, and the most keys that it may take.
type task struct {
	name   string
	doubts []string // the fields that ask for a look
	keys   int
	do     func(c *clerk)
	want   map[string]string // what the document says then; none: it is rejected
}

var tasks = []task{
	{"one doubtful, right value", []string{"iban"}, 2, func(c *clerk) {
		c.key("right", "\r")
		c.key("approve", "\r")
	}, map[string]string{"iban": "GB29NWBK60161331926819"}},
	{"two values by another reading", []string{"due_total", "gross_total"}, 5, func(c *clerk) {
		for range 2 {
			c.key("the other reading", kb.ArrowDown)
			c.key("right", "\r")
		}
		c.key("approve", "\r")
	}, map[string]string{"due_total": "153.51", "gross_total": "143.52"}},
	{"two values by typing", []string{"invoice_number", "due_total"}, 12, func(c *clerk) { // as they stand on the page
		for _, typed := range []string{"A-17", "99.5"} {
			for _, letter := range typed {
				c.key("type", string(letter))
			}
			c.key("right", "\r")
		}
		c.key("approve", "\r")
	}, map[string]string{"due_total": "99.50", "invoice_number": "A-17"}},
	{"as it stands", []string{"iban", "seller_name"}, 1, func(c *clerk) {
		c.key("approve all", "\r", chromedp.KeyModifiers(chromedp.ModifierCtrl))
	}, map[string]string{"seller_name": "Tarnwick Supplies Ltd."}},
	{"reject with a reason", []string{"iban"}, 3, func(c *clerk) {
		c.key("open the dialog", kb.F9)
		c.key("the second reason", kb.ArrowDown)
		c.key("reject", "\r")
	}, nil},
}

// wait puts a document for each task before all others that wait.
func (s *site) wait(round int) []doc.ID {
	s.t.Helper()
	var ids []doc.ID
	for i, task := range tasks {
		sample := load(s.t, "invoice")
		for k := range sample.Result.Fields {
			f := &sample.Result.Fields[k]
			f.Accepted, f.FailedChecks = true, nil
			for at, name := range task.doubts {
				if name == f.Name {
					f.Accepted, f.Confidence = false, 0.5+float64(at)/10
				}
			}
		}
		id := s.put(fmt.Sprintf("task-%d-%d.pdf", round, i), doc.StateReview, nil, &sample.Result, time.Now().UTC().Add(time.Duration(i-100)*24*time.Hour))
		s.pages[id] = sample.Pages
		ids = append(ids, id)
	}
	return ids
}

// What a clerk does all day takes few keys, in each language, light and dark, on a desk and on a phone.
func TestReview_Tasks(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t)
	ways := []way{{"en", "light", 1440}, {"de", "dark", 390}, {"fr", "light", 1440}}
	if os.Getenv("RECTO_WAY") != "" {
		ways = []way{wayOf(t)}
	}
	for round, way := range ways {
		s.mu.Lock()
		ids := s.wait(round)
		s.mu.Unlock()
		c.takes(way)
		c.start()
		for i, task := range tasks {
			c.until("the document for: "+task.name, fmt.Sprintf(`document.querySelector('[data-desk]')?.dataset.doc === %q && document.documentElement.dataset.started !== undefined`, ids[i]))
			c.settle()
			task.do(c)
			c.nextAfter(ids[i])
			if c.keys > task.keys {
				t.Errorf("%s, %s: it took %d keys, want %d", way.language, task.name, c.keys, task.keys)
			}
		}
		c.until("all is saved", saved)
		for i, task := range tasks {
			s.decided(ids[i], way.language+", "+task.name, task.want)
		}
	}
}

// decided checks what became of a document.
func (s *site) decided(id doc.ID, what string, want map[string]string) {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.last(id)
	state := doc.StateDone
	if want == nil {
		state = doc.StateFailed
	}
	if last.State != state {
		s.t.Errorf("%s: the document is %s, want %s", what, last.State, state)
	}
	for name, value := range want {
		if got := last.Result.Field(name); got == nil || got.Value != value {
			s.t.Errorf("%s: %s is %+v, want %s", what, name, got, value)
		}
	}
}
