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
	scanPath     = "/scan"
	templateName = "scan"
	auditAction  = "document.submit" // scanning is audited as submitting documents
)

// pageView is the template data of the scan page.
type pageView struct {
	ui.Frame
	Error    string
	Name     string // document name that the user entered
	Types    []ui.Option
	Scanners []ui.Option
	// Scanner is the name of the selected scanner.
	Scanner string
	Asking  bool   // the capabilities are still being fetched
	Trouble string // why fetching them failed
	// From lists the paper sources, such as flatbed and feeder.
	From   []ui.Option
	DPI    []ui.Option
	Colour bool
	Larger int // longest paper edge in cm; 0 for A4 and Letter
	// Whole is true if the full scan area is selected, rather than A4 or Letter.
	Whole bool
	// Glass is true if the scanner has a flatbed.
	Glass bool

	// Running is true while a scan is in progress.
	Running bool
	Ended   string // why the last scan ended early
	Lost    int    // pages that were discarded by a restart or by expiry
	Backs   bool   // back sides can be scanned now
	Uneven  [2]int // counts of fronts and backs, if they differed
	// Look is the ID of the preview image, if there is one.
	Look string
	// Sheets holds the pages that are scanned but not yet submitted.
	Sheets []*scannedPage
	// Sent is the ID of the document that was just submitted.
	Sent doc.ID

	// Searched is true after a search of the network for scanners, and Found holds its results.
	Searched bool
	Found    []Found
}

// Routes returns the routes for managing scanners, for the scan page and its actions, and for discovering scanners
// on the network.
func (d *scanService) Routes() []api.Route {
	redisplay := func(r *api.Request, values url.Values, errMsg string) error {
		return d.render(r, pageView{Error: errMsg, Name: values.Get("name"), Scanner: values.Get("scanner")})
	}
	form := func(path, summary string, do func(r *api.Request, values url.Values) error) api.Route {
		return forms.Form{Path: scanPath + path, Action: auditAction, Summary: summary, Perm: auth.Submit, Again: redisplay, Do: func(r *api.Request, values url.Values) (string, error) {
			return scanPath, do(r, values)
		}}.Route()
	}
	change := func(action, summary string) api.Route {
		return form("/sheets/:sheet/"+action, summary, func(r *api.Request, _ url.Values) error {
			id, err := r.Param("sheet")
			if err != nil {
				return err
			}
			return d.trayFor(r.Principal().String()).editPage(id, action)
		})
	}
	send := forms.Form{Path: scanPath + "/send", Action: auditAction, Summary: "make a document of the pages that were scanned", Perm: auth.Submit, Again: redisplay, Do: d.handleSubmit}.Route()
	send.Long = true
	search := forms.Form{Path: scanPath + "/find", Action: "scanner.find", Summary: "search the network for scanners", Perm: auth.Maintain, Again: redisplay, Do: func(r *api.Request, _ url.Values) (string, error) {
		found, err := d.discoverNew(r.Context())
		if r.Audit(err) != nil {
			return "", err
		}
		return "", d.render(r, pageView{Searched: true, Found: found})
	}}.Route()
	return append(d.Connection.Routes(),
		api.Route{Method: "GET", Path: scanPath, Perm: auth.Submit, Page: true, Summary: "scan in the browser", Handle: func(r *api.Request) error {
			return d.render(r, pageView{Scanner: r.Query("scanner")})
		}},
		api.Route{Method: "GET", Path: scanPath + "/find", Perm: auth.Submit, Page: true, Summary: "the same page, when it is loaded again", Handle: func(r *api.Request) error { return r.Redirect(scanPath) }},
		api.Route{Method: "GET", Path: scanPath + "/sheets/:sheet", Perm: auth.Submit, Media: "image/jpeg", Summary: "Get the image of a scanned page before submission", Handle: d.handleImage},
		form("", "scan pages", d.handleScan),
		form("/stop", "stop a scan", func(r *api.Request, _ url.Values) error { d.trayFor(r.Principal().String()).cancelScan(); return nil }),
		form("/clear", "drop the pages that were scanned", func(r *api.Request, _ url.Values) error { d.trayFor(r.Principal().String()).clear(); return nil }),
		form("/dismiss", "dismiss the warning about lost pages", func(r *api.Request, _ url.Values) error { d.trayFor(r.Principal().String()).dismissLoss(); return nil }),
		change("remove", "drop a page that was scanned"), change("earlier", "put a page before the one in front of it"),
		send, search,
		api.Route{Method: "POST", Path: "/api/v1/" + kindName + "-search", Perm: auth.Maintain, Action: "scanner.find", Summary: "Discover scanners on the network", Answer: []Found{}, Handle: func(r *api.Request) error {
			found, err := d.discoverNew(r.Context())
			if err != nil {
				return err
			}
			return r.JSON(found)
		}},
	)
}

// handleScan starts a scan with the options in the submitted form v. The button that the user pressed selects the
// kind of scan: a preview, the back sides of the previous stack, a replacement for one page, pages to insert after
// one page, or pages to append.
func (d *scanService) handleScan(r *api.Request, v url.Values) error {
	dpi, err := strconv.Atoi(cmp.Or(v.Get("dpi"), "300"))
	if err != nil || dpi < 50 || dpi > 1200 {
		return doc.Errorf(doc.Invalid, "choose a resolution")
	}
	o := scanOptions{From: v.Get("from"), DPI: dpi, Colour: v.Get("colour") != "", Whole: v.Get("whole") != ""}
	var p scanPass
	switch what, sheet, _ := strings.Cut(v.Get("do"), " "); what {
	case "look":
		o.From, o.DPI, o.preview = sourceGlass, 75, true
	case "backs":
		o.From, p.back = sourceFeeder, true
	case "replace":
		p.replace = sheet
	case "after":
		p.after = sheet
	}
	return d.startScan(r.Principal().String(), v.Get("scanner"), o, &p)
}

// handleSubmit submits the user's scanned pages with the name and type from the form, and returns the path to
// redirect to.
func (d *scanService) handleSubmit(r *api.Request, v url.Values) (string, error) {
	name := strings.TrimSpace(v.Get("name"))
	if name == "" {
		name = r.LabelTranslator("")("scanner", "scan") + " " + time.Now().Format("2006-01-02 15.04")
	}
	sent, err := d.submitTray(r.Context(), r.Principal().String(), doc.Delivery{Name: strings.NewReplacer("/", "-", `\`, "-").Replace(name) + ".pdf", Type: v.Get("type")})
	if err != nil || !r.Principal().May(auth.Read) {
		return scanPath, err
	}
	return "/documents/" + string(sent.ID), nil
}

// handleImage serves the JPEG of a scanned page. The image never changes, so the browser may cache it.
func (d *scanService) handleImage(r *api.Request) error {
	id, err := r.Param("sheet")
	if err != nil {
		return err
	}
	s, err := d.trayFor(r.Principal().String()).pageByID(id)
	if err != nil {
		return err
	}
	raw := make([]byte, s.size)
	if _, err := io.ReadFull(io.NewSectionReader(s.file, 0, s.size), raw); err != nil {
		return errPageNotFound // removed concurrently
	}
	r.SetHeader("Cache-Control", "private, max-age=3600")
	return r.Send("image/jpeg", raw)
}

// render renders the scan page with the user's scanned but unsubmitted pages and the options of the selected
// scanner.
func (d *scanService) render(r *api.Request, v pageView) error {
	v.Frame = r.Frame("overview")
	all := namedKind.Settings(d.site)
	names := slices.Sorted(maps.Keys(all))
	t := d.trayFor(r.Principal().String())
	t.mu.Lock()
	if v.Scanner = cmp.Or(v.Scanner, t.device); !slices.Contains(names, v.Scanner) && len(names) > 0 {
		v.Scanner = names[0]
	}
	wanted := t.lastOptions
	v.Running, v.Sheets, v.Sent, v.Uneven = t.stop != nil, slices.Clone(t.pages), t.sent.ID, t.uneven
	v.Backs, v.Lost = t.stop == nil && len(t.fronts) > 0, t.lost
	if t.lastErr != nil {
		v.Ended = t.lastErr.Error()
	}
	if t.preview != nil {
		v.Look = t.preview.ID
	}
	t.mu.Unlock()
	for _, name := range names {
		v.Scanners = append(v.Scanners, ui.Option{Value: name, Text: name, Selected: name == v.Scanner})
	}
	if len(names) > 0 {
		v.setOptions(d.cachedProbe(v.Scanner, all[v.Scanner]), wanted)
	}
	types, err := d.site.TypeOptions(r.Context(), "")
	if err != nil && doc.CodeOf(err) != doc.Unavailable {
		return err
	}
	slices.SortStableFunc(types, func(a, b ui.Option) int { return strings.Compare(a.Text, b.Text) })
	v.Types = types
	return r.Render(templateName, v)
}

// setOptions fills in the scan form's choices, such as paper source and resolution. s holds the scanner's
// capabilities, or the error from fetching them. wanted holds the options to preselect.
func (v *pageView) setOptions(s probeResult, wanted scanOptions) {
	if s.caps == nil {
		v.Asking = s.err == nil
		if s.err != nil {
			v.Trouble = s.err.Error()
		}
		return
	}
	from := s.caps.sourceNames()
	if !slices.Contains(from, wanted.From) {
		wanted.From = from[0]
	}
	for _, name := range from {
		v.From = append(v.From, ui.Option{Value: name, Selected: name == wanted.From})
	}
	best := s.caps.nearestResolution(wanted.From, wanted.DPI)
	for _, dpi := range s.caps.resolutions(wanted.From) {
		v.DPI = append(v.DPI, ui.Option{Value: strconv.Itoa(dpi), Text: fmt.Sprintf("%d dpi", dpi), Selected: dpi == best})
	}
	v.Colour, v.Whole, v.Glass = wanted.Colour, wanted.Whole, s.caps.Glass != nil
	for _, name := range from {
		if in := s.caps.sourceCaps(name); in.supportsLargePaper() {
			v.Larger = max(v.Larger, (int(max(in.Width, in.Height))*254+15000)/30000)
		}
	}
}
