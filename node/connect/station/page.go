package station

import (
	"cmp"
	"context"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	atPages   = connect.Base + "/stations"
	page      = "stations"
	atToday   = "/station"
	pageToday = "today"
	shown     = 12               // deliveries
	trying    = 10 * time.Minute // for which a stranger may be the device that is being set up
)

// pageView is the page on which devices are set up.
type pageView struct {
	ui.Frame
	Error   string
	Ways    []Way
	Off     bool // no way is on: how to switch one on
	Weak    bool // devices may deliver without encryption, or with one that is broken
	List    []auth.StationView
	Latest  []Arrival
	New     *setUp
	Name    string // as typed
	Choices []ui.Option
	Types   []ui.Option
	Today   string // address of the page for a tablet
}

// todayView is the page for a tablet beside a device: what became of today's scans.
type todayView struct {
	ui.Frame
	Error       string
	Key, Device string      // the station that is shown
	Devices     []ui.Option // to choose from: of a device that signed in, only itself
	Papers      []Paper
}

// setUp is what is typed into one device.
type setUp struct {
	Name, Key, Login, Password, Way, Type string
	Values                                []value
	Tested                                bool
	Local                                 bool     // the address is one that no other machine reaches
	First                                 *Arrival // that came since; nil: none yet
}

// value is one field of a device; Label is the name of a text.
type value struct{ Label, Text string }

func (s *Stations) pages() []api.Route {
	again := func(r *api.Request, typed url.Values, wrong string) error {
		return s.render(r, pageView{Error: wrong, Name: typed.Get("name")})
	}
	act := func(path, action, about string, do connect.Do) api.Route {
		route := connect.Act(atPages+"/:key/"+path, "key", action, about, do, again)
		route.Perm = auth.Keys
		return route
	}
	add := forms.Form{Path: atPages, Action: "station.add", Summary: "let a scanner or copier deliver by itself", Perm: auth.Keys, Again: again, Do: s.addTyped}.Route()
	test := forms.Form{Path: atPages + "/test", Action: "station.test", Summary: "look whether a device has delivered yet", Perm: auth.Maintain, Again: again, Do: s.test}.Route()
	return []api.Route{
		{Method: "GET", Path: atPages, Perm: auth.Maintain, Page: true, Summary: "scanners and copiers that deliver by themselves", Handle: func(r *api.Request) error { return s.render(r, pageView{}) }},
		{Method: "GET", Path: atPages + "/test", Perm: auth.Maintain, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return s.render(r, pageView{}) }},
		add, test,
		{Method: "GET", Path: atToday, Perm: auth.Submit, Page: true, Summary: "what became of today's scans of a device", Handle: func(r *api.Request) error {
			return s.renderToday(r, r.Query("key"), "")
		}},
		forms.Form{Path: atToday + "/password", Action: "document.retry", Summary: "open a file with its password", Perm: auth.Submit, Again: func(r *api.Request, typed url.Values, wrong string) error {
			return s.renderToday(r, typed.Get("key"), wrong)
		}, Do: func(r *api.Request, v url.Values) (string, error) {
			key := v.Get("key")
			if r.Who().Role == auth.Station {
				key = r.Who().ID
			}
			return atToday + "?key=" + url.QueryEscape(key), s.unlock(r.Context(), key, doc.ID(v.Get("id")), v.Get("password"), r.Who().String())
		}}.Route(),
		{Method: "GET", Path: atToday + "/password", Perm: auth.Submit, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return r.Redirect(atToday) }},
		act("password", "station.password", "make a new short password for the devices of a station", func(r *api.Request, key string, v url.Values) (string, error) {
			login, password, err := s.site.Deliver.Auth.OpenStation(r.Context(), key, nil)
			if err != nil {
				return "", err
			}
			return "", s.render(r, pageView{New: s.fill(r, setUp{Name: v.Get("name"), Key: key, Login: login, Password: password, Way: v.Get("way")})})
		}),
		act("remove", "station.remove", "let the devices of a station deliver nothing more", func(r *api.Request, key string, _ url.Values) (string, error) {
			return atPages, s.site.Deliver.Auth.DeleteKey(r.Context(), key)
		}),
	}
}

// renderToday shows today's scans of a station: to a device its own, to people those of the one they choose.
func (s *Stations) renderToday(r *api.Request, key, wrong string) error {
	v := todayView{Frame: r.Frame("overview"), Error: wrong}
	all, err := s.site.Deliver.Auth.Stations()
	if err != nil {
		return err
	}
	if who := r.Who(); who.Role == auth.Station {
		all = slices.DeleteFunc(all, func(x auth.StationView) bool { return x.Key != who.ID })
	}
	chosen := max(0, slices.IndexFunc(all, func(x auth.StationView) bool { return x.Key == key }))
	for i, x := range all {
		v.Devices = append(v.Devices, ui.Option{Value: x.Key, Text: x.Name, Selected: i == chosen})
	}
	if len(all) > 0 {
		v.Key, v.Device = all[chosen].Key, all[chosen].Name
		if v.Papers, err = s.papers(r.Context(), v.Key); err != nil {
			return err
		}
	}
	for _, p := range v.Papers {
		for i, why := range p.Why {
			p.Why[i] = r.Said(why) // a sentence of its own
		}
	}
	return r.Render(pageToday, v)
}

func (s *Stations) addTyped(r *api.Request, v url.Values) (string, error) {
	a := s.site.Deliver.Auth
	key, _, err := a.CreateKey(r.Context(), r.Who().String(), v.Get("name"), auth.Station, time.Time{})
	if err != nil {
		return "", err
	}
	var from []string
	if typed := connect.Words(v.Get("from")); len(typed) > 0 {
		from = typed
	}
	login, password, err := a.OpenStation(r.Context(), key.ID, from)
	if err != nil {
		_ = a.DeleteKey(r.Context(), key.ID) // it would be a station that nobody can use
		return "", err
	}
	return "", s.render(r, pageView{New: s.fill(r, setUp{Name: key.Name, Key: key.ID, Login: login, Password: password, Way: v.Get("way"), Type: v.Get("type")})})
}

// test shows the values once more, which only the browser knows, and what the device has delivered since.
func (s *Stations) test(r *api.Request, v url.Values) (string, error) {
	n := s.fill(r, setUp{Name: v.Get("name"), Key: v.Get("key"), Login: v.Get("login"), Password: v.Get("password"), Way: v.Get("way"), Type: v.Get("type"), Tested: true})
	var err error
	if n.First, err = s.first(r.Context(), n.Key, n.Way); err != nil {
		return "", err
	}
	return "", s.render(r, pageView{New: n})
}

// fill says what to type into a device, in the order in which most ask for it.
func (s *Stations) fill(r *api.Request, n setUp) *setUp {
	w := s.way(n.Way)
	host := s.site.Deliver.Listen.Host
	if u, err := url.Parse(r.Origin()); host == "" && err == nil {
		host = u.Hostname()
	}
	if bound, _, err := net.SplitHostPort(w.at); err == nil && s.site.Deliver.Listen.Host == "" {
		if ip := net.ParseIP(bound); ip != nil && !ip.IsUnspecified() {
			host = bound
		} else if local(host) { // the browser runs on this machine, the device does not
			host = cmp.Or(ownAddress(), host)
		}
	}
	add := func(label, text string) { n.Values = append(n.Values, value{label, text}) }
	add("server", host)
	switch n.Way {
	case "smtp":
		add("port", strconv.Itoa(w.port()))
		add("security", "STARTTLS")
		add("user", n.Login)
		add("password", n.Password)
		to := n.Type
		if to == "" {
			to = "scan"
		}
		add("recipient", to+"@recto")
		add("sender", n.Login+"@recto")
	case "sftp", "ftp":
		add("port", strconv.Itoa(w.port()))
		if n.Way == "ftp" {
			add("security", "TLS (FTPS, explicit)")
			add("mode", "PASV")
		}
		add("user", n.Login)
		add("password", n.Password)
		add("folder", "/"+n.Type)
	default:
		n.Values = nil
		add("address", r.Origin()+"/api/v1/documents/")
		add("user", n.Login)
		add("password", n.Password)
	}
	n.Local = n.Way != "https" && local(host)
	return &n
}

func local(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// ownAddress gives the first private IPv4 address of this machine; empty: it has none.
func ownAddress() string {
	all, _ := net.InterfaceAddrs() // none, then
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsPrivate() {
			return n.IP.String()
		}
	}
	return ""
}

// first gives what came last from a station: here, or by HTTPS, or at another member. Without anything, it gives the last device
// that was turned away before it could say who it is.
func (s *Stations) first(ctx context.Context, key, way string) (*Arrival, error) {
	here := s.latest.find(func(a Arrival) bool { return a.Key == key && key != "" })
	papers, err := s.papers(ctx, key)
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return nil, err
	}
	if len(papers) > 0 && papers[0].ID != "" && key != "" && (here == nil || papers[0].At.After(here.At)) {
		return &Arrival{Key: key, Name: papers[0].Name, Document: papers[0].ID}, nil
	}
	if here != nil {
		return here, nil
	}
	return s.latest.find(func(a Arrival) bool { return a.Key == "" && a.Way == way && time.Since(a.At) < trying }), nil
}

func (s *Stations) render(r *api.Request, v pageView) error {
	now, err := s.view()
	if err != nil {
		return err
	}
	v.Frame, v.Today = r.Frame(connect.Menu), r.Origin()+atToday
	listen := s.site.Deliver.Listen
	v.Weak = len(now.Ways) > 0 && (listen.Plain || listen.OldCiphers)
	v.Ways, v.List, v.Latest, v.Off = now.Ways, now.Stations, now.Latest[:min(len(now.Latest), shown)], len(now.Ways) == 0
	for _, w := range now.Ways {
		v.Choices = append(v.Choices, ui.Option{Value: w.Name})
	}
	v.Choices = append(v.Choices, ui.Option{Value: "https"})
	v.Types, err = s.site.TypeOptions(r.Context(), "")
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return err
	}
	slices.SortStableFunc(v.Types, func(a, b ui.Option) int { return strings.Compare(a.Text, b.Text) })
	return r.Render(page, v)
}
