package unattended

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// caller is an API key or a signed-in user. It sends all requests to one node, and so reads its own writes.
type caller struct {
	name, key string
	isUser    bool
	node      *node
	client    http.Client
}

const (
	credentials = `"name":"carla","password":"four plain words suffice"`
	formStart   = "--part\r\nContent-Disposition: form-data; "
)

func keepRedirect(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }

func (s *plantedSite) addKey(role string, scope ...string) *caller {
	c := &caller{name: fmt.Sprint(role, s.random.Uint32()), node: s.anyNode()}
	key, err := c.node.command(append([]string{"keys", "add", c.name, "--role", role}, scope...)...).Output()
	must(s.t, err)
	c.key, c.client.CheckRedirect = string(bytes.TrimSpace(key)), keepRedirect
	return c
}

// addLimitedUser signs in a user who sees only their own uploads, in the most powerful role that can be limited.
func (s *plantedSite) addLimitedUser() *caller {
	jar, err := cookiejar.New(nil)
	must(s.t, err)
	c := &caller{name: "carla", isUser: true, node: s.anyNode(), client: http.Client{Jar: jar, CheckRedirect: keepRedirect}}
	must(s.t, c.node.call(http.MethodPost, "/users", []byte(`{"role":"operator",`+credentials+`}`), nil))
	must(s.t, c.node.call(http.MethodPost, "/users", []byte(`{"role":"reviewer","name":"another-office"}`), nil))
	must(s.t, c.node.run("", "users", "scope", c.name, "--sources", "user:another-office"))
	s.signIn(c)
	return c
}

func (s *plantedSite) signIn(c *caller) {
	s.expectOK(c, http.MethodPost, "/api/v1/login", "{"+credentials+"}")
}

// request returns a response. Of an event stream, it returns the first second.
func (s *plantedSite) request(c *caller, method, path, body string) (status int, response []byte) {
	ctx, cancel := context.WithTimeout(s.t.Context(), patience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, method, "http://"+c.node.addr+path, strings.NewReader(body))
	must(s.t, err)
	if r.Header.Set("Origin", "http://"+c.node.addr); !c.isUser {
		r.Header.Set("Authorization", "Bearer "+c.key)
	}
	switch {
	case json.Valid([]byte(body)):
		r.Header.Set("Content-Type", "application/json")
	case strings.HasPrefix(body, formStart):
		r.Header.Set("Content-Type", "multipart/form-data; boundary=part")
	case strings.HasPrefix(body, "id="):
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	resp, err := c.client.Do(r)
	must(s.t, err)
	defer func() { _ = resp.Body.Close() }()
	isStream := strings.HasPrefix(resp.Header.Get("Content-Type"), "text/event-stream")
	if isStream {
		defer time.AfterFunc(time.Second, cancel).Stop()
	}
	if response, err = io.ReadAll(resp.Body); !isStream {
		must(s.t, err)
	}
	return resp.StatusCode, response
}

func (s *plantedSite) expectOK(c *caller, method, path, body string) []byte {
	s.t.Helper()
	status, response := s.request(c, method, path, body)
	if status >= http.StatusMultipleChoices {
		s.t.Errorf("%s %s as %s: %d %s", method, path, c.name, status, response)
	}
	return response
}

func (s *plantedSite) extract(c *caller, note []byte) []byte {
	form := formStart + "name=\"type\"\r\n\r\nnote\r\n" +
		formStart + "name=\"file\"; filename=\"scan.pdf\"\r\n\r\n" + string(note) + "\r\n--part--\r\n"
	return s.expectOK(c, http.MethodPost, "/api/v1/extract", form)
}

var pathParameter = regexp.MustCompile(`:\w+|\*`)

// callEveryRoute calls the routes of the route table with hidden and visible documents, and searches the responses.
// Of the visible documents, the calls change only spare.
func (s *plantedSite) callEveryRoute(c *caller, spare doc.ID) {
	table, err := os.ReadFile("../../docs/routes.csv")
	must(s.t, err)
	routes, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	must(s.t, err)
	routes = routes[1:]
	order := func(route []string) int {
		return slices.Index([]string{"documents.retry", "documents.erase"}, route[2]) // these take away the result of spare
	}
	slices.SortStableFunc(routes, func(a, b []string) int { return order(a) - order(b) })
	called, served := map[string]bool{}, 0
	for _, route := range routes {
		method, ids := route[0], []doc.ID{s.hidden[0], s.hidden[len(s.hidden)-1], spare}
		if route[1] == "/scan/find" || route[1] == "/api/v1/scanner-search" {
			continue // these search the network for scanners
		}
		if method == http.MethodGet {
			ids = append(ids, s.visible...)
		}
		for i, id := range ids {
			path, body := fillRoute(method, route[1], id, i)
			if called[method+path+body] {
				continue
			}
			called[method+path+body] = true
			status, response := s.request(c, method, path, body)
			if s.expectAbsent(method+" "+path+" as "+c.name, response); status < http.StatusMultipleChoices {
				served++
			}
		}
		if c.isUser && method != http.MethodGet {
			if status, _ := s.request(c, http.MethodGet, "/api/v1/me", ""); status != http.StatusOK {
				s.signIn(c) // the route has ended the session
			}
		}
	}
	s.t.Logf("%s: %d routes, %d calls, %d served", c.name, len(routes), len(called), served)
}

// fillRoute returns a request for a route about the document id. variant selects the type and the export format.
func fillRoute(method, route string, id doc.ID, variant int) (path, body string) {
	docType := []string{"note", "invoice"}[variant%2]
	path = pathParameter.ReplaceAllString(strings.NewReplacer(":id", string(id), ":type", docType).Replace(route), "1")
	switch {
	case route == "/api/v1/export":
		path += "?type=" + docType + "&format=" + []string{"jsonl", "csv", "xlsx"}[variant%3]
	case method == http.MethodGet, method == http.MethodDelete:
	case strings.HasPrefix(route, "/api/"):
		body = "{}"
	case route == "/new-type/preview":
		body = fmt.Sprintf(`{"draft":{"name":%q},"document":%q,"propose":true}`, docType, id)
	case strings.HasPrefix(route, "/many/"):
		body = "id=" + string(id)
	default:
		body = "id="
	}
	return path, body
}
