package unattended

import (
	"errors"
	"fmt"
	"html"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestCosts follows the figures of one node through two outages, an erasure and the retirement of its model.
func TestCosts(t *testing.T) {
	t.Parallel()
	s := startSite(t, 1, 1)
	n := s.nodes[0]

	s.admin("llm limits month=0.12") // covers the price of all documents, but only a few reservations at a time
	overload.begin(s)
	s.addClaims(12)
	s.awaitWarning()
	for _, backlog := range []string{"backlog", "llm_backlog"} {
		link := regexp.MustCompile(`data-figure="` + backlog + `".*?href="(.*?)"`).FindStringSubmatch(s.page("/"))[1]
		list := s.page(html.UnescapeString(link))
		if slices.ContainsFunc(s.claims, func(c *claim) bool { return !strings.Contains(list, string(c.id)) }) {
			t.Errorf("%s does not list all waiting documents", link)
		}
	}
	overload.repair(s)
	s.awaitRecovery()
	refused := s.awaitCosts()
	if refused.Cost.Possible != 0 {
		t.Errorf("status 503 was charged: %+v", refused)
	}

	s.admin("erase", "--keep-related", string(s.claims[0].id))
	s.claims[0].isErased = true
	if d := s.awaitCosts(); d.Total.Tokens != refused.Total.Tokens {
		t.Errorf("an erasure changed the tokens from %d to %d", refused.Total.Tokens, d.Total.Tokens)
	}

	s.admin("llm limits month=100")
	brokenConnection.begin(s)
	s.addClaims(1)
	s.awaitWarning()
	brokenConnection.repair(s)
	s.awaitRecovery()
	if d := s.awaitCosts(); d.Cost.Possible == 0 || d.Cost.Month != s.provider.billed().micros {
		t.Errorf("after broken connections, the bill is %+v and the dashboard %+v", s.provider.billed(), d)
	}
	for _, path := range []string{"/", "/cloud"} {
		if !strings.Contains(s.page(path), "unconfirmed") {
			t.Errorf("%s does not show the possible cost", path)
		}
	}

	nextWeek := time.Now().AddDate(0, 0, 7).Format(time.DateOnly)
	s.admin("llm models add", model, "--retires", nextWeek, "--successor", "reader-2")
	s.await("health names the successor", func() error {
		problems, err := n.problems()
		if !strings.Contains(fmt.Sprint(problems), "reader-2") {
			return errors.New("no warning")
		}
		return err
	})
	if !strings.Contains(s.page("/cloud"), "reader-2") {
		t.Error("the page of the models does not name the successor")
	}
}

func (s *site) page(path string) string {
	status, page, err := s.nodes[0].send(http.MethodGet, path, nil)
	if err != nil || status != http.StatusOK {
		s.t.Fatalf("get %s: %d, %v", path, status, err)
	}
	return string(page)
}
