package mailbox

import (
	"cmp"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// microsoft stands in for Microsoft Graph and the place where its tokens are issued, as both are documented: learn.microsoft.com,
// "message: delta", "message: move", "Paging", "Throttling guidance", "Get access without a user". It has one mailbox.
type microsoft struct {
	*httptest.Server
	t *testing.T

	mu       sync.Mutex
	calls    int
	tokens   int
	expired  bool // the token of now
	busy     int  // requests that are still throttled
	forgets  bool // the next delta link is too old
	denied   bool // the application has no permission
	cut      bool // the next message breaks off
	folders  map[string]string
	messages map[string]*graphMessage
	log      []messageChange // what changed, in its order
	in       []string        // folder of each change
	fetched  int

	failsAfterListing bool // an outage begins with the next download
	down              bool
}

type graphMessage struct {
	folder, text string
	categories   []string
	read         bool
	flag         string
	opaque       bool // S/MIME mail that Exchange cannot convert
}

func newMicrosoft(t *testing.T) *microsoft {
	s := &microsoft{t: t, folders: map[string]string{"inbox": "Posteingang", "AQMkAD=": "Rechnungen", "AAMkAF/x=": "Eingang 2026"}, messages: map[string]*graphMessage{}}
	s.Server = httptest.NewTLSServer(http.HandlerFunc(s.serve))
	t.Cleanup(s.Close)
	return s
}

func (s *microsoft) setting() Mailbox {
	return Mailbox{
		Address: s.URL, User: "invoices@site.example", TokenURL: s.URL + "/tenant/oauth2/v2.0/token", Client: "recto", ClientSecret: "good", Private: []string{"127.0.0.1"},
		Trust: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})),
	}
}

// put has a message arrive.
func (s *microsoft) put(folder string, n int, categories ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	id := fmt.Sprintf("AAkALg/%d+x=", n)
	s.messages[id] = &graphMessage{folder: folder, text: letter(n, 100_000), categories: categories}
	s.changed(id)
}

func (s *microsoft) changed(id string) {
	m := s.messages[id]
	s.log, s.in = append(s.log, messageChange{ID: id, Categories: m.categories}), append(s.in, m.folder)
}

func (s *microsoft) say(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	if err := json.NewEncoder(w).Encode(v); err != nil {
		s.t.Error(err)
	}
}

func (s *microsoft) fail(w http.ResponseWriter, status int, code, message string) {
	s.say(w, status, map[string]any{"error": map[string]any{"code": code, "message": message, "innerError": map[string]string{"date": "2026-12-21T10:00:00", "request-id": "94fb3b52"}}})
}

func (s *microsoft) issue(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("client_secret") != "good" || r.FormValue("grant_type") != "client_credentials" || r.FormValue("scope") != s.URL+"/.default" {
		s.say(w, http.StatusUnauthorized, map[string]string{"error": "invalid_client", "error_description": "AADSTS7000215: Invalid client secret provided.\r\nTrace ID: 1"})
		return
	}
	s.tokens++
	s.expired = false
	s.say(w, http.StatusOK, map[string]any{"token_type": "Bearer", "expires_in": 3599, "ext_expires_in": 3599, "access_token": "token" + strconv.Itoa(s.tokens)})
}

func (s *microsoft) serve(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	path := r.URL.EscapedPath()
	if strings.HasSuffix(path, "/oauth2/v2.0/token") {
		s.issue(w, r)
		return
	}
	if s.calls++; s.calls%10 == 0 { // each token is soon too old
		s.expired = true
	}
	rest, mine := strings.CutPrefix(path, "/v1.0/users/invoices@site.example/")
	switch {
	case s.expired || r.Header.Get("Authorization") != "Bearer token"+strconv.Itoa(s.tokens):
		w.Header().Set("WWW-Authenticate", `Bearer realm=""`)
		s.fail(w, http.StatusUnauthorized, "InvalidAuthenticationToken", "Lifetime validation failed, the token is expired.")
	case s.busy > 0:
		s.busy--
		w.Header().Set("Retry-After", "0.128")
		s.fail(w, http.StatusTooManyRequests, "TooManyRequests", "Please retry again later.")
	case s.down || s.failsAfterListing && strings.HasSuffix(path, "/$value"):
		s.down = true
		s.fail(w, http.StatusInternalServerError, "ErrorInternalServerError", "An internal server error occurred. The operation failed.")
	case !mine:
		s.fail(w, http.StatusNotFound, "ErrorInvalidUser", "The requested user is invalid.")
	case s.denied:
		s.fail(w, http.StatusForbidden, "ErrorAccessDenied", "Access is denied. Check credentials and try again.")
	case !slices.Contains(r.Header.Values("Prefer"), `IdType="ImmutableId"`):
		s.t.Errorf("%s would get names that change", path)
	default:
		s.answer(w, r, strings.Split(rest, "/"))
	}
}

func (s *microsoft) answer(w http.ResponseWriter, r *http.Request, path []string) {
	for i := range path {
		path[i], _ = url.PathUnescape(path[i])
	}
	switch call := r.Method + " " + strings.Join(slices.DeleteFunc(slices.Clone(path), func(p string) bool { return strings.HasSuffix(p, "=") || p == "inbox" }), "/"); call {
	case "GET mailFolders":
		s.list(w, r)
	case "GET mailFolders/childFolders":
		s.say(w, http.StatusOK, map[string]any{"value": []any{}})
	case "POST mailFolders":
		var in struct{ DisplayName string }
		s.read(r, &in)
		s.folders["AAMkNEW="] = in.DisplayName
		s.say(w, http.StatusCreated, map[string]string{"id": "AAMkNEW=", "displayName": in.DisplayName})
	case "GET mailFolders/messages/delta":
		s.delta(w, r, path[1])
	default:
		m := s.messages[path[1]]
		if path[0] != "messages" || m == nil {
			s.fail(w, http.StatusNotFound, "ErrorItemNotFound", "The specified object was not found in the store.")
			return
		}
		s.message(w, r, call, path[1], m)
	}
}

func (s *microsoft) read(r *http.Request, into any) {
	if r.Header.Get("Content-Type") != "application/json" {
		s.t.Errorf("%s %s: Content-Type is required", r.Method, r.URL)
	}
	if err := json.NewDecoder(r.Body).Decode(into); err != nil {
		s.t.Error(err)
	}
}

// list gives a folder a page.
func (s *microsoft) list(w http.ResponseWriter, r *http.Request) {
	all := slices.Sorted(maps.Keys(s.folders))
	n, _ := strconv.Atoi(r.URL.Query().Get("$skip")) // none: the first
	out := map[string]any{"value": []map[string]string{{"id": all[n], "displayName": s.folders[all[n]]}}}
	if n+1 < len(all) {
		out["@odata.nextLink"] = fmt.Sprintf("%s%s?$skip=%d", s.URL, r.URL.EscapedPath(), n+1)
	}
	s.say(w, http.StatusOK, out)
}

// delta gives what changed in a folder, two at a time, and what went as removed.
func (s *microsoft) delta(w http.ResponseWriter, r *http.Request, folder string) {
	q := r.URL.Query()
	at, _ := strconv.Atoi(q.Get("$skiptoken") + q.Get("$deltatoken")) // none: from the beginning
	if s.forgets && q.Has("$deltatoken") {
		s.forgets = false
		s.fail(w, http.StatusGone, "syncStateNotFound", "The sync state generation is not found; perform a full sync.")
		return
	}
	value := []map[string]any{}
	for ; at < len(s.log) && len(value) < 2; at++ {
		x := s.log[at]
		m := s.messages[x.ID]
		last := !slices.ContainsFunc(s.log[at+1:], func(y messageChange) bool { return y.ID == x.ID })
		switch {
		case s.in[at] != folder || !last:
		case m == nil || m.folder != folder:
			value = append(value, map[string]any{"id": x.ID, "@removed": map[string]string{"reason": "deleted"}})
		default:
			value = append(value, map[string]any{"@odata.type": "#microsoft.graph.message", "id": x.ID, "categories": m.categories})
			if head, err := mail.ReadMessage(strings.NewReader(m.text)); err == nil && strings.HasSuffix(q.Get("$select"), ",from,subject") {
				maps.Copy(value[len(value)-1], map[string]any{
					"subject": connect.DecodeSubject(head.Header.Get("Subject")), "from": map[string]any{"emailAddress": map[string]string{"address": head.Header.Get("From")}},
				})
			}
		}
	}
	out, next := map[string]any{"value": value}, "@odata.deltaLink"
	link := fmt.Sprintf("%s%s?$deltatoken=%d&$select=%s", s.URL, r.URL.EscapedPath(), at, q.Get("$select"))
	if at < len(s.log) {
		next, link = "@odata.nextLink", strings.Replace(link, "$deltatoken", "$skiptoken", 1)
	}
	out[next] = link
	s.say(w, http.StatusOK, out)
}

func (s *microsoft) message(w http.ResponseWriter, r *http.Request, call, id string, m *graphMessage) {
	switch call {
	case "GET messages/$value":
		s.fetched++
		if m.opaque {
			s.fail(w, http.StatusInternalServerError, "ErrorMimeContentConversionFailed", "MIME content conversion failed.")
			return
		}
		w.Header().Set("Content-Type", "text/plain")
		if s.cut {
			s.cut = false
			w.Header().Set("Content-Length", strconv.Itoa(len(m.text)))
			fmt.Fprint(w, m.text[:len(m.text)/2])
			return
		}
		fmt.Fprint(w, m.text)
	case "GET messages":
		head, err := mail.ReadMessage(strings.NewReader(m.text))
		if err != nil {
			s.t.Error(err)
			return
		}
		s.say(w, http.StatusOK, map[string]any{
			"id": id, "categories": m.categories,
			"subject": connect.DecodeSubject(head.Header.Get("Subject")), "from": map[string]any{"emailAddress": map[string]string{"address": head.Header.Get("From")}},
		})
	case "PATCH messages":
		var in struct {
			IsRead     bool
			Categories []string
			Flag       struct{ FlagStatus string }
		}
		s.read(r, &in)
		m.read, m.flag = m.read || in.IsRead, cmp.Or(in.Flag.FlagStatus, m.flag)
		if in.Categories != nil {
			m.categories = in.Categories
		}
		s.changed(id)
		s.say(w, http.StatusOK, map[string]any{"id": id, "categories": m.categories})
	case "POST messages/move":
		var in struct{ DestinationID string }
		s.read(r, &in)
		if s.folders[in.DestinationID] == "" {
			s.fail(w, http.StatusNotFound, "ErrorItemNotFound", "The specified folder could not be found in the store.")
			return
		}
		s.changed(id) // it goes here
		m.folder = in.DestinationID
		s.changed(id)
		s.say(w, http.StatusCreated, map[string]any{"id": id})
	default:
		s.fail(w, http.StatusBadRequest, "BadRequest", "Resource not found for the segment '"+call+"'.")
	}
}

// count gives how many messages a folder has, how many of them are marked as taken, and how many were fetched.
func (s *microsoft) count(folder string) (all, taken, fetched int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range s.messages {
		if m.folder == folder {
			all++
			if slices.Contains(m.categories, importedCategory) && (m.read || m.flag == "flagged") {
				taken++
			}
		}
	}
	return all, taken, s.fetched
}

// Each message becomes a document once, over expired tokens, throttling, lines that break and a folder that is listed anew.
func TestGraph_TakesEachMessageOnce(t *testing.T) {
	t.Parallel()
	s := newMicrosoft(t)
	wait := &server{t: t}
	for n := range 5 {
		s.put("AAMkAF/x=", n, "Blue")
	}
	s.put("inbox", 5) // of another folder
	s.mu.Lock()
	s.messages["AAkALg/3+x="].text = letter(3, 3_000_000) // too large: it stops no other
	s.busy, s.cut = 3, true
	s.mu.Unlock()
	d, kept := &door{names: map[[32]byte]string{}}, settingtest.New()
	m := s.setting()
	m.Folder = "Eingang 2026"
	one := run(t, d, kept, m)
	wait.until("all are taken and marked", func() bool { _, taken, _ := s.count("AAMkAF/x="); return taken == 5 && len(d.all()) == 4 })
	wait.until("the importer has saved that all are marked", func() bool { return len((&fixture{t: t, state: kept}).stored().Taken) == 0 })
	one.Stop()
	s.mu.Lock()
	if x := s.messages["AAkALg/0+x="]; !slices.Equal(x.categories, []string{"Blue", importedCategory}) {
		t.Errorf("its categories are %q", x.categories)
	}
	if x := s.messages["AAkALg/3+x="]; x.flag != "flagged" || x.read {
		t.Errorf("the one that is too large: %+v", x)
	}
	s.forgets = true
	s.mu.Unlock()
	_, _, before := s.count("")
	s.put("AAMkAF/x=", 6)
	m.Move = "Fertig"
	two := run(t, d, kept, m)
	wait.until("the new one is taken and moved to a new folder", func() bool { all, taken, _ := s.count("AAMkNEW="); return all == 1 && taken == 1 && len(d.all()) == 5 })
	two.Stop()
	if _, _, now := s.count(""); now != before+1 {
		t.Errorf("%d messages were fetched for one that is new", now-before)
	}
	if got := d.all()[0]; got != "Rechnung 0-Ä.eml mailbox:in " {
		t.Errorf("the first one is %q", got)
	}
}

// The work ends after a message became durable, and before it was marked.
func TestGraph_GoesOnBetweenTakingAndMarking(t *testing.T) {
	t.Parallel()
	s := newMicrosoft(t)
	s.put("inbox", 0, "Blue")
	kept := settingtest.New()
	m := s.setting()
	note, err := json.Marshal(map[string]any{"of": "1970-01-01T00:00:01Z", "note": importState{Taken: []string{"AAkALg/0+x=", "AAkALg/9+x="}}})
	if err != nil {
		t.Fatal(err)
	}
	if err := kept.Put(t.Context(), "mailbox-progress", "in", note, 0); err != nil {
		t.Fatal(err)
	}
	d := &door{names: map[[32]byte]string{}}
	one := run(t, d, kept, m)
	(&server{t: t}).until("it is marked", func() bool { _, taken, _ := s.count("inbox"); return taken == 1 })
	one.Stop()
	if _, _, fetched := s.count(""); fetched != 0 || len(d.all()) != 0 {
		t.Errorf("it was fetched %d times more", fetched)
	}
}

func TestGraph_SaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	s := newMicrosoft(t)
	change := func(f func(*Mailbox)) Mailbox { m := s.setting(); f(&m); return m }
	for want, m := range map[string]Mailbox{
		"":                        s.setting(),
		"Invalid client secret":   change(func(m *Mailbox) { m.ClientSecret = "bad" }),
		"there is no mailbox":     change(func(m *Mailbox) { m.User = "nobody@site.example" }),
		"there is no folder Nope": change(func(m *Mailbox) { m.Folder = "inbox/Nope" }),
	} {
		err := m.Test(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q: %v", want, err)
		}
	}
	s.mu.Lock()
	s.denied = true
	s.mu.Unlock()
	if err := s.setting().Test(t.Context()); err == nil || !strings.Contains(err.Error(), "role Application Mail.ReadWrite with a scope") {
		t.Errorf("no permission: %v", err)
	}
	if err := change(func(m *Mailbox) { m.TokenURL, m.Password = "", "secret" }).Check(); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a password: %v", err)
	}
}
