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
	setupPath        = connect.Base + "/stations"
	setupTemplate    = "stations"
	todayPath        = "/station"
	todayTemplate    = "today"
	maxArrivalsShown = 12
	setupWindow      = 10 * time.Minute // how long an unidentified device is assumed to be the one being set up
)

var panelListing = connect.Listing{Group: connect.Inputs, Icon: "printer", Manual: "inputs.md#scanners-and-copiers"}

// pageView is the template data of the panel for setting up devices.
type pageView struct {
	ui.Frame
	Selected bool // the user is working on this panel
	Error    string
	// Ways lists the enabled upload protocols and their ports.
	Ways []ProtocolPort
	Off  bool // no protocol is enabled
	Weak bool // plaintext or legacy ciphers are allowed
	// List holds the configured devices.
	List []auth.StationView
	// DeviceTypes holds the document type of each device's uploads over HTTPS, by the ID of its key.
	DeviceTypes map[string]string
	// NewestKey lets the server recognise the form for a new device if it is submitted twice.
	NewestKey string
	// Latest holds the most recent upload attempts.
	Latest []UploadAttempt
	// New holds the settings of the device that is being set up, if any.
	New  *deviceSetup
	Name string // device name that the user entered
	// Choices lists the protocols that the form offers, and Types the document types.
	Choices []ui.Option
	Types   []ui.Option
	Today   string // URL of the page with today's scans
	// Protocols and LocalOnly are the values of the form that enables protocols.
	Protocols []protocolField
	LocalOnly bool
	HostKeys  []hostKeyFingerprint // while SFTP is enabled
}

// deviceSetup is the page data for setting up one scanner or copier: the settings to enter into the device, and
// the result of a test upload.
type deviceSetup struct {
	// Name is the device's name, and Key the ID of its API key. Way is the upload protocol, and Type the document
	// type.
	Name, Key, Login, Password, Way, Type string
	// Values lists the settings to enter into the device.
	Values []setupField
	// Tested is true once the user has asked for the result of the test upload.
	Tested bool
	Local  bool           // the address is loopback, unreachable for the device
	First  *UploadAttempt // latest delivery attempt; nil if none yet
}

// setupField is one setting to enter into a device. Label is a translation key.
type setupField struct{ Label, Text string }

// pageRoutes returns the routes of the setup page and of the page with today's scans.
func (s *Stations) pageRoutes() []api.Route {
	redisplay := func(r *api.Request, form url.Values, errMsg string) error {
		return s.render(r, pageView{Error: errMsg, Name: form.Get("name")})
	}
	act := func(path, action, summary string, do connect.FormHandler) api.Route {
		route := connect.FormRoute(setupPath+"/:key/"+path, "key", action, summary, do, redisplay)
		route.Perm = auth.Keys
		return route
	}
	add := forms.Form{Path: setupPath, Action: "station.add", Summary: "let a scanner or copier deliver by itself", Perm: auth.Keys, Again: redisplay, Do: s.handleAdd}.Route()
	test := forms.Form{Path: setupPath + "/test", Action: "station.test", Summary: "look whether a device has delivered yet", Perm: auth.Maintain, Again: redisplay, Do: s.handleTest}.Route()
	return []api.Route{
		s.site.Pages.Add(kindName, setupPath, panelListing, func(r *api.Request, selected bool) (ui.Panel, error) {
			return s.buildPanel(r, pageView{Selected: selected})
		}),
		{Method: "GET", Path: setupPath + "/test", Perm: auth.Maintain, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return r.Redirect(setupPath) }},
		add, test,
		forms.Form{Path: setupPath + "/protocols", Action: "station.protocols", Summary: "Enable or disable delivery protocols", Perm: auth.Maintain, Again: s.renderProtocolError, Do: s.saveProtocols}.Route(),
		{Method: "GET", Path: todayPath + "/separator.pdf", Perm: auth.Submit, Page: true, Summary: "Download a separator sheet", Handle: s.sendSeparatorSheet},
		act("edit", "station.edit", "Change a device's name or addresses", s.handleEdit),
		{Method: "GET", Path: todayPath, Perm: auth.Submit, Page: true, Summary: "what became of today's scans of a device", Handle: func(r *api.Request) error {
			return s.renderToday(r, r.Query("key"), "")
		}},
		forms.Form{Path: todayPath + "/password", Action: "document.retry", Summary: "open a file with its password", Perm: auth.Submit, Again: func(r *api.Request, form url.Values, errMsg string) error {
			return s.renderToday(r, form.Get("key"), errMsg)
		}, Do: func(r *api.Request, v url.Values) (string, error) {
			key := v.Get("key")
			if r.Principal().Role == auth.Station {
				key = r.Principal().ID
			}
			return todayPath + "?key=" + url.QueryEscape(key), s.unlockDocument(r.Context(), key, doc.ID(v.Get("id")), v.Get("password"), r.Principal().String())
		}}.Route(),
		{Method: "GET", Path: todayPath + "/password", Perm: auth.Submit, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return r.Redirect(todayPath) }},
		act("password", "station.password", "make a new short password for the devices of a station", func(r *api.Request, key string, v url.Values) (string, error) {
			if err := checkWay(v.Get("way")); err != nil {
				return "", err
			}
			login, password, err := s.site.Deliver.Auth.IssueStationLogin(r.Context(), key, nil)
			if r.Audit(err) != nil {
				return "", err
			}
			return "", s.render(r, pageView{New: s.buildSetup(r, deviceSetup{Name: v.Get("name"), Key: key, Login: login, Password: password, Way: v.Get("way")})})
		}),
		act("remove", "station.remove", "let the devices of a station deliver nothing more", func(r *api.Request, key string, _ url.Values) (string, error) {
			return setupPath, s.site.Deliver.Auth.DeleteKey(r.Context(), key)
		}),
	}
}

// handleAdd registers a new scanner or copier from the submitted form v, and renders the settings to enter into
// the device. The returned redirect URL is always empty.
func (s *Stations) handleAdd(r *api.Request, v url.Values) (string, error) {
	a := s.site.Deliver.Auth
	if err := cmp.Or(forms.CheckKeyIsNew(a, v), s.checkType(r.Context(), v.Get("type"))); err != nil {
		return "", err
	}
	key, _, err := a.CreateKey(r.Context(), r.Principal().String(), v.Get("name"), auth.Station, time.Time{})
	if err != nil {
		return "", err
	}
	var from []string
	if typed := connect.SplitList(v.Get("from")); len(typed) > 0 {
		from = typed
	}
	login, password, err := a.IssueStationLogin(r.Context(), key.ID, from)
	if err == nil && v.Get("way") == "https" {
		err = a.SetStationType(r.Context(), key.ID, v.Get("type"))
	}
	if r.Audit(err) != nil {
		_ = a.DeleteKey(r.Context(), key.ID) // do not leave an unusable station behind
		return "", err
	}
	return "", s.render(r, pageView{New: s.buildSetup(r, deviceSetup{Name: key.Name, Key: key.ID, Login: login, Password: password, Way: v.Get("way"), Type: v.Get("type")})})
}

// handleEdit changes the name, the addresses and the document type of the device whose API key has the ID key.
func (s *Stations) handleEdit(r *api.Request, key string, v url.Values) (string, error) {
	a := s.site.Deliver.Auth
	if err := s.checkType(r.Context(), v.Get("type")); err != nil {
		return "", err
	}
	r.SetAuditDetail(strings.Join(strings.Fields(v.Get("device")+" "+v.Get("from")+" "+v.Get("type")), " "))
	err := a.UpdateStation(r.Context(), key, v.Get("device"), connect.SplitList(v.Get("from")))
	if r.Audit(err) == nil && v.Has("type") {
		err = a.SetStationType(r.Context(), key, v.Get("type"))
	}
	return setupPath, err
}

// checkWay returns an Invalid error unless name is empty or a protocol by which devices deliver.
func checkWay(name string) error {
	if !slices.Contains([]string{"", "https", "smtp", "sftp", "ftp"}, name) {
		return doc.Errorf(doc.Invalid, "choose a device type")
	}
	return nil
}

// checkType returns an Invalid error unless name is empty or the name of a document type.
func (s *Stations) checkType(ctx context.Context, name string) error {
	if name == "" {
		return nil
	}
	types, err := s.site.Types(ctx)
	if slices.ContainsFunc(types, func(t doc.Type) bool { return t.Name == name && t.Disabled }) {
		return doc.DisabledTypeError(name)
	}
	if err == nil && !slices.ContainsFunc(types, func(t doc.Type) bool { return t.Name == name }) {
		return doc.Errorf(doc.Invalid, "there is no document type %q", name)
	}
	return err
}

// handleTest shows whether a test upload from a newly set up scanner or copier has arrived. It renders the setup
// page again, with the device's latest upload attempt. The device's settings are taken from the submitted form v,
// because only the browser still has the password. The returned redirect URL is always empty.
func (s *Stations) handleTest(r *api.Request, v url.Values) (string, error) {
	n := s.buildSetup(r, deviceSetup{Name: v.Get("name"), Key: v.Get("key"), Login: v.Get("login"), Password: v.Get("password"), Way: v.Get("way"), Type: v.Get("type"), Tested: true})
	var err error
	if n.First, err = s.latestArrival(r.Context(), n.Key, n.Way); r.Audit(err) != nil {
		return "", err
	}
	return "", s.render(r, pageView{New: n})
}

// buildSetup lists the settings that a user must enter into a scanner or copier, such as server, port and user
// name. setup supplies the protocol and the credentials. The result is a copy of setup with those settings added,
// in the order in which most devices ask for them.
func (s *Stations) buildSetup(r *api.Request, setup deviceSetup) *deviceSetup {
	w := s.serverFor(setup.Way)
	host := s.site.Deliver.Listen.Host
	if u, err := url.Parse(r.Origin()); host == "" && err == nil {
		host = u.Hostname()
	}
	if bound, _, err := net.SplitHostPort(w.address()); err == nil && s.site.Deliver.Listen.Host == "" {
		if ip := net.ParseIP(bound); ip != nil && !ip.IsUnspecified() {
			host = bound
		} else if isLoopbackHost(host) { // the browser is on this node, but the device is not
			host = cmp.Or(firstPrivateIPv4(), host)
		}
	}
	port := strconv.Itoa(w.port())
	if port == "0" { // not listening yet
		_, port, _ = net.SplitHostPort(w.address())
	}
	add := func(label, text string) { setup.Values = append(setup.Values, setupField{label, text}) }
	add("server", host)
	switch setup.Way {
	case "smtp":
		add("port", port)
		add("security", "STARTTLS")
		add("user", setup.Login)
		add("password", setup.Password)
		to := setup.Type
		if to == "" {
			to = "scan"
		}
		add("recipient", to+"@recto")
		add("sender", setup.Login+"@recto")
	case "sftp", "ftp":
		add("port", port)
		if setup.Way == "ftp" {
			add("security", "TLS (FTPS, explicit)")
			add("mode", "PASV")
		}
		add("user", setup.Login)
		add("password", setup.Password)
		add("folder", "/"+setup.Type)
	default:
		setup.Values = nil
		add("address", r.Origin()+"/api/v1/documents/")
		add("user", setup.Login)
		add("password", setup.Password)
	}
	setup.Local = setup.Way != "https" && isLoopbackHost(host)
	return &setup
}

func isLoopbackHost(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// firstPrivateIPv4 returns this node's first private IPv4 address, or "" if it has none.
func firstPrivateIPv4() string {
	all, _ := net.InterfaceAddrs() // empty on error
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsPrivate() {
			return n.IP.String()
		}
	}
	return ""
}

// latestArrival returns the most recent upload by a scanner or copier, to show whether its setup works. keyID is
// the ID of the device's API key. Uploads over HTTPS or to another node count too. If there is no upload, it
// returns the latest recent attempt over the given protocol that was refused before sign-in, since that may come
// from the device. Otherwise it returns nil.
func (s *Stations) latestArrival(ctx context.Context, keyID, protocol string) (*UploadAttempt, error) {
	local := s.latest.find(func(a UploadAttempt) bool { return a.Key == keyID && keyID != "" })
	scans, err := s.todaysScans(ctx, keyID)
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return nil, err
	}
	if len(scans) > 0 && scans[0].ID != "" && keyID != "" && (local == nil || scans[0].At.After(local.At)) {
		return &UploadAttempt{Key: keyID, Name: scans[0].Name, Document: scans[0].ID}, nil
	}
	if local != nil {
		return local, nil
	}
	return s.latest.find(func(a UploadAttempt) bool { return a.Key == "" && a.Way == protocol && time.Since(a.At) < setupWindow }), nil
}

// render responds to a form with the page of inputs, on which v shows the outcome.
func (s *Stations) render(r *api.Request, v pageView) error {
	v.Selected = true
	panel, err := s.buildPanel(r, v)
	if err != nil {
		return err
	}
	return s.site.Pages.Render(r, panelListing.Group, kindName, panel)
}

// buildPanel returns the panel with the current protocols, stations and recent deliveries.
func (s *Stations) buildPanel(r *api.Request, v pageView) (ui.Panel, error) {
	current, err := s.view()
	if err != nil {
		return ui.Panel{}, err
	}
	v.Frame, v.Today = r.Frame(connect.Menu), r.Origin()+todayPath
	keys, err := s.site.Deliver.Auth.ListKeys()
	if err != nil {
		return ui.Panel{}, err
	}
	v.NewestKey, v.DeviceTypes = forms.NewestKey(keys), map[string]string{}
	for _, device := range current.Stations {
		v.DeviceTypes[device.Key] = s.site.Deliver.Auth.StationType(device.Key)
	}
	s.addProtocolForm(&v)
	listen := s.site.Deliver.Listen
	v.Weak = len(current.Ways) > 0 && (listen.Plain || listen.OldCiphers)
	v.Ways, v.List, v.Latest, v.Off = current.Ways, current.Stations, current.Latest[:min(len(current.Latest), maxArrivalsShown)], len(current.Ways) == 0
	for _, w := range current.Ways {
		v.Choices = append(v.Choices, ui.Option{Value: w.Name})
	}
	v.Choices = append(v.Choices, ui.Option{Value: "https"})
	v.Types, err = s.site.TypeOptions(r.Context(), "")
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return ui.Panel{}, err
	}
	slices.SortStableFunc(v.Types, func(a, b ui.Option) int { return strings.Compare(a.Text, b.Text) })
	panel := ui.Panel{Template: setupTemplate, Data: v, Statuses: connect.StatusRows(r, kindName)}
	panel.Live = r.Method() == "GET" || v.Path == setupPath || v.Path == setupPath+"/test" // other addresses cannot be reloaded
	panel.InUse = !v.Off || len(v.List)+len(panel.Statuses) > 0
	if v.Off {
		panel.FirstStep = "protocols"
	}
	return panel, nil
}

// sendSeparatorSheet responds with a separator sheet, for the document type in the query if there is one.
func (s *Stations) sendSeparatorSheet(r *api.Request) error {
	typeName := r.Query("type")
	if typeName != "" && !s.site.KnownType(typeName) {
		return doc.Errorf(doc.Invalid, "there is no document type %q", typeName)
	}
	sheet, err := s.site.Deliver.SeparatorSheet(typeName)
	if err != nil {
		return err
	}
	r.SetDownloadName("separator.pdf")
	return r.Send("application/pdf", sheet)
}
