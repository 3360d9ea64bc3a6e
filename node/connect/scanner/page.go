package scanner

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	atPages = "/scan"
	page    = "scan"
	action  = "document.submit" // all that people do here is part of adding documents
)

// pageView is the page on which people scan.
type pageView struct {
	ui.Frame
	Error    string
	Name     string // of the document, as typed
	Types    []ui.Option
	Scanners []ui.Option
	Scanner  string
	Asking   bool   // what the scanner can is not known yet
	Trouble  string // why it is not known
	From     []ui.Option
	DPI      []ui.Option
	Colour   bool
	Larger   int // the largest paper that it takes, in cm; 0: A4 and Letter
	Whole    bool
	Glass    bool

	Running bool
	Ended   string // why the last pass ended early
	Backs   bool   // may be scanned now
	Uneven  [2]int // fronts and backs, when they were not as many
	Look    string
	Sheets  []*sheet
	Sent    doc.ID

	Searched bool
	Found    []Found
}

// Routes implements connect.Connection.
func (d *desk) Routes() []api.Route {
	again := func(r *api.Request, typed url.Values, wrong string) error {
		return d.render(r, pageView{Error: wrong, Name: typed.Get("name"), Scanner: typed.Get("scanner")})
	}
	form := func(path, about string, do func(r *api.Request, typed url.Values) error) api.Route {
		return forms.Form{Path: atPages + path, Action: action, Summary: about, Perm: auth.Submit, Again: again, Do: func(r *api.Request, typed url.Values) (string, error) {
			return atPages, do(r, typed)
		}}.Route()
	}
	change := func(what, about string) api.Route {
		return form("/sheets/:sheet/"+what, about, func(r *api.Request, _ url.Values) error {
			id, err := r.Param("sheet")
			if err != nil {
				return err
			}
			return d.tray(r.Who().String()).change(id, what)
		})
	}
	send := forms.Form{Path: atPages + "/send", Action: action, Summary: "make a document of the pages that were scanned", Perm: auth.Submit, Again: again, Do: d.sendTyped}.Route()
	send.Long = true
	search := forms.Form{Path: atPages + "/find", Action: "scanner.find", Summary: "search the network for scanners", Perm: auth.Maintain, Again: again, Do: func(r *api.Request, _ url.Values) (string, error) {
		found, err := d.search(r.Context())
		if err != nil {
			return "", err
		}
		return "", d.render(r, pageView{Searched: true, Found: found})
	}}.Route()
	return append(d.Connection.Routes(),
		api.Route{Method: "GET", Path: atPages, Perm: auth.Submit, Page: true, Summary: "scan in the browser", Handle: func(r *api.Request) error {
			return d.render(r, pageView{Scanner: r.Query("scanner")})
		}},
		api.Route{Method: "GET", Path: atPages + "/find", Perm: auth.Submit, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return r.Redirect(atPages) }},
		api.Route{Method: "GET", Path: atPages + "/sheets/:sheet", Perm: auth.Submit, Media: "image/jpeg", Summary: "a page that was scanned and is not sent yet", Handle: d.picture},
		form("", "scan pages", d.start),
		form("/stop", "stop a scan", func(r *api.Request, _ url.Values) error { d.tray(r.Who().String()).halt(); return nil }),
		form("/clear", "drop the pages that were scanned", func(r *api.Request, _ url.Values) error { d.tray(r.Who().String()).clear(); return nil }),
		change("remove", "drop a page that was scanned"), change("earlier", "put a page before the one in front of it"),
		send, search,
		api.Route{Method: "POST", Path: "/api/v1/" + kindName + "-search", Perm: auth.Maintain, Action: "scanner.find", Summary: "search the network for scanners", Answer: []Found{}, Handle: func(r *api.Request) error {
			found, err := d.search(r.Context())
			if err != nil {
				return err
			}
			return r.JSON(found)
		}},
	)
}

// start reads the form of a scan. The button that was pressed says where its pages go.
func (d *desk) start(r *api.Request, v url.Values) error {
	dpi, err := strconv.Atoi(cmp.Or(v.Get("dpi"), "300"))
	if err != nil || dpi < 50 || dpi > 1200 {
		return doc.Errorf(doc.Invalid, "choose a resolution")
	}
	o := order{From: v.Get("from"), DPI: dpi, Colour: v.Get("colour") != "", Whole: v.Get("whole") != ""}
	var p pass
	switch what, sheet, _ := strings.Cut(v.Get("do"), " "); what {
	case "look":
		o.From, o.DPI, o.look = glass, 75, true
	case "backs":
		o.From, p.back = feeder, true
	case "replace":
		p.replace = sheet
	case "after":
		p.after = sheet
	}
	return d.scan(r.Who().String(), v.Get("scanner"), o, &p)
}

func (d *desk) sendTyped(r *api.Request, v url.Values) (string, error) {
	name := strings.TrimSpace(v.Get("name"))
	if name == "" {
		name = r.Words("")("scanner", "scan") + " " + time.Now().Format("2006-01-02 15.04")
	}
	sent, err := d.send(r.Context(), r.Who().String(), doc.Delivery{Name: strings.NewReplacer("/", "-", `\`, "-").Replace(name) + ".pdf", Type: v.Get("type")})
	if err != nil || !r.Who().May(auth.Read) {
		return atPages, err
	}
	return "/documents/" + string(sent.ID), nil
}

// picture gives a sheet as the scanner sent it. It never changes, so the browser may keep it while the page is open.
func (d *desk) picture(r *api.Request) error {
	id, err := r.Param("sheet")
	if err != nil {
		return err
	}
	s, err := d.tray(r.Who().String()).sheet(id)
	if err != nil {
		return err
	}
	raw := make([]byte, s.size)
	if _, err := io.ReadFull(io.NewSectionReader(s.file, 0, s.size), raw); err != nil {
		return errNoSheet // it was dropped in this moment
	}
	r.SetHeader("Cache-Control", "private, max-age=3600")
	return r.Send("image/jpeg", raw)
}

func (d *desk) render(r *api.Request, v pageView) error {
	v.Frame = r.Frame("overview")
	all := named.Settings(d.site)
	names := slices.Sorted(maps.Keys(all))
	t := d.tray(r.Who().String())
	t.mu.Lock()
	if v.Scanner = cmp.Or(v.Scanner, t.device); !slices.Contains(names, v.Scanner) && len(names) > 0 {
		v.Scanner = names[0]
	}
	wanted := t.wanted
	v.Running, v.Sheets, v.Sent, v.Uneven = t.stop != nil, slices.Clone(t.sheets), t.sent.ID, t.uneven
	v.Backs = t.stop == nil && len(t.fronts) > 0
	if t.trouble != nil {
		v.Ended = t.trouble.Error()
	}
	if t.look != nil {
		v.Look = t.look.ID
	}
	t.mu.Unlock()
	for _, name := range names {
		v.Scanners = append(v.Scanners, ui.Option{Value: name, Text: name, Selected: name == v.Scanner})
	}
	if len(names) > 0 {
		v.offer(d.look(v.Scanner, all[v.Scanner]), wanted)
	}
	types, err := d.site.TypeOptions(r.Context(), "")
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return err
	}
	slices.SortStableFunc(types, func(a, b ui.Option) int { return strings.Compare(a.Text, b.Text) })
	v.Types = types
	return r.Render(page, v)
}

// offer says what there is to choose from.
func (v *pageView) offer(s seen, wanted order) {
	if s.can == nil {
		v.Asking = s.trouble == nil
		if s.trouble != nil {
			v.Trouble = s.trouble.Error()
		}
		return
	}
	from := s.can.inputs()
	if !slices.Contains(from, wanted.From) {
		wanted.From = from[0]
	}
	for _, name := range from {
		v.From = append(v.From, ui.Option{Value: name, Selected: name == wanted.From})
	}
	best := s.can.nearest(wanted.From, wanted.DPI)
	for _, dpi := range s.can.resolutions(wanted.From) {
		v.DPI = append(v.DPI, ui.Option{Value: strconv.Itoa(dpi), Text: fmt.Sprintf("%d dpi", dpi), Selected: dpi == best})
	}
	v.Colour, v.Whole, v.Glass = wanted.Colour, wanted.Whole, s.can.Glass != nil
	for _, name := range from {
		if in := s.can.input(name); in.larger() {
			v.Larger = max(v.Larger, (int(max(in.Width, in.Height))*254+15000)/30000)
		}
	}
}
