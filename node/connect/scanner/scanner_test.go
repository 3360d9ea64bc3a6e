package scanner

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// rig is a desk with one scanner, before a real store of files.
type rig struct {
	*scanService
	t     *testing.T
	files string
	sent  []byte
	fails error // what Submit answers
}

type none struct{ connect.Connection }

func (none) Start() {}
func (none) Stop()  {}

func newRig(t *testing.T, address string) *rig {
	t.Helper()
	r := &rig{t: t, files: t.TempDir()}
	s := settingtest.New()
	if err := s.Put(t.Context(), kindName, "copier", fmt.Appendf(nil, `{"setting":{"address":%q}}`, address), 0); err != nil {
		t.Fatal(err)
	}
	counts := &localStore{values: map[string][]byte{}}
	r.scanService = newScanService(connect.Site{State: s, Local: func(string) connect.LocalStore { return counts }, Logger: slog.New(slog.DiscardHandler), Deliver: connect.Intake{
		MaxBytes: 40 << 20, Unfinished: intake.Unfinished, Room: func() (int64, error) { return 1 << 30, nil },
		Spool: func() (connect.Spool, error) { return blob.NewSpoolFile(r.files) },
		Submit: func(_ context.Context, in io.Reader, _ doc.Delivery) (out doc.Receipt, err error) {
			if r.fails != nil {
				return out, r.fails
			}
			r.sent, err = io.ReadAll(in)
			return doc.Receipt{ID: "one"}, err
		},
	}}, none{})
	r.Start()
	t.Cleanup(r.Stop)
	return r
}

// pass scans, and waits until that is over.
func (r *rig) pass(o scanOptions, p scanPass) error {
	r.t.Helper()
	if err := r.startScan("anna", "copier", o, &p); err != nil {
		return err
	}
	tick, late := time.NewTicker(5*time.Millisecond), time.After(time.Minute)
	defer tick.Stop()
	for t := r.trayFor("anna"); ; {
		t.mu.Lock()
		over, err := t.stop == nil, t.lastErr
		t.mu.Unlock()
		if over {
			return err
		}
		select {
		case <-tick.C:
		case <-late:
			r.t.Fatal("the scan does not end")
		}
	}
}

// pages gives those in the tray as pass and number: 1.3 is the third page of the first pass.
func (r *rig) pages() string {
	t := r.trayFor("anna")
	t.mu.Lock()
	defer t.mu.Unlock()
	var out []string
	for _, s := range t.pages {
		name := fmt.Sprint(s.width - 2550/10)
		if s.back {
			name += "b"
		}
		out = append(out, name)
	}
	return strings.Join(out, " ")
}

var oneSide = scanOptions{From: sourceFeeder, DPI: 300, Colour: true}

// Scanners of many makers have faults of their own. All pages arrive, in their order, and each end says why.
func TestScan_QuirksOfRealScanners(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		copier *copier
		order  scanOptions
		pages  string
		err    error
	}{
		"one that does all right":               {&copier{paper: 3}, oneSide, "1 2 3", nil},
		"both sides":                            {&copier{paper: 4}, scanOptions{From: sourceDuplex, DPI: 300}, "1 2 3 4", nil},
		"the glass":                             {&copier{paper: 3}, scanOptions{From: sourceGlass, DPI: 300}, "1", nil},
		"pages that are not ready":              {&copier{paper: 2, notReady: 2, code: 503}, oneSide, "1 2", nil},
		"Xerox: not ready is called not there":  {&copier{paper: 2, notReady: 1, code: 404, model: "B215", keeps: true, location: "http://[fe80"}, oneSide, "1 2", nil},
		"a jam in the middle of a page":         {&copier{paper: 3, cut: 2, jam: 3}, oneSide, "1", errJam},
		"Brother: not there when asked at once": {&copier{paper: 3, hurry: 3 * time.Millisecond, model: "Brother MFC-L2710DW"}, oneSide, "1 2 3", nil},
		"HP: wants to be localhost":             {&copier{paper: 1, host: "localhost", location: "http://localhost", model: "HP LaserJet MFP M630"}, oneSide, "1", nil},
		"404 before the third page":             {&copier{paper: 4, late: 3}, oneSide, "1 2 3 4", nil},
		"a job that ends with paper left":       {&copier{paper: 4, quits: 3}, oneSide, "1 2", errStopped},
		"no status":                             {&copier{paper: 2, mute: true}, oneSide, "1 2", errNoStatus},
		"409 at the end":                        {&copier{paper: 2, end: 409}, oneSide, "1 2", nil},
		"an empty feeder":                       {&copier{}, oneSide, "", errEmpty},
		"no glass":                              {&copier{paper: 1, noGlass: true}, oneSide, "1", nil},
		"a jam":                                 {&copier{paper: 5, jam: 3}, oneSide, "1 2", errJam},
		"a page that breaks off":                {&copier{paper: 3, cut: 2}, oneSide, "1", errIncompleteImage},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			device := newCopier(t, c.copier)
			r := newRig(t, device.URL)
			if err := r.pass(c.order, scanPass{}); !errors.Is(err, c.err) {
				t.Errorf("%v, want %v", err, c.err)
			}
			if got := r.pages(); got != c.pages {
				t.Errorf("pages %s, want %s", got, c.pages)
			}
			device.mu.Lock()
			defer device.mu.Unlock()
			if len(device.wrong) > 0 {
				t.Errorf("the scanner was not treated well: %v", device.wrong)
			}
		})
	}
}

// What a scanner lacks is never asked of it: some hang then until they are unplugged.
func TestScan_AsksForNothingThatIsNotThere(t *testing.T) {
	t.Parallel()
	device := newCopier(t, &copier{paper: 2, noDouble: true, noGlass: true})
	r := newRig(t, device.URL)
	for _, from := range []string{sourceDuplex, sourceGlass, ""} {
		if err := r.pass(scanOptions{From: from, DPI: 300}, scanPass{}); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%s: %v", from, err)
		}
	}
	if device.number > 0 || len(device.wrong) > 0 {
		t.Errorf("it was asked: %v", device.wrong)
	}
}

// Back sides come from the last sheet to the first one, and go behind their fronts, also when a page was scanned anew.
func TestScan_TwoPassesAreSorted(t *testing.T) {
	t.Parallel()
	for n := 1; n <= 6; n++ {
		device := newCopier(t, &copier{paper: n})
		r := newRig(t, device.URL)
		if err := r.pass(oneSide, scanPass{}); err != nil {
			t.Fatal(err)
		}
		if n > 2 {
			device.paper = 1
			if err := r.pass(oneSide, scanPass{replace: r.trayFor("anna").pages[1].ID}); err != nil {
				t.Fatal(err)
			}
		}
		device.paper = n
		if err := r.pass(oneSide, scanPass{back: true}); err != nil {
			t.Fatal(err)
		}
		var want []string
		for sheet := 1; sheet <= n; sheet++ {
			front := sheet
			if sheet == 2 && n > 2 {
				front = 1 // the first page of the pass that replaced it
			}
			want = append(want, fmt.Sprint(front), fmt.Sprint(n-sheet+1)+"b")
		}
		if got := r.pages(); got != strings.Join(want, " ") || r.trayFor("anna").uneven != [2]int{} {
			t.Errorf("%s, want %v", got, want)
		}
	}
}

// Paper jams while the front sides are scanned, and again with the back sides; one back side is never scanned.
func TestScan_TwoPassesAfterAJam(t *testing.T) {
	t.Parallel()
	device := newCopier(t, &copier{paper: 4, jam: 3})
	r := newRig(t, device.URL)
	for _, step := range []struct {
		jam, paper int
		back       bool
		err        error
	}{{3, 4, false, errJam}, {0, 2, false, nil}, {2, 4, true, errJam}, {0, 2, true, nil}} {
		device.mu.Lock()
		device.jam, device.paper = step.jam, step.paper
		device.mu.Unlock()
		if err := r.pass(oneSide, scanPass{back: step.back}); !errors.Is(err, step.err) {
			t.Errorf("%+v: %v", step, err)
		}
	}
	if got, want := r.pages(), "1 2 2b 1 1b 2 1b"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	if mine := r.trayFor("anna"); mine.uneven != [2]int{4, 3} {
		t.Errorf("fronts and backs: %v", mine.uneven)
	}
}

// Pages are scanned again, put in between, moved and removed; then all are one PDF that others can read.
func TestScan_PagesAreSentAsTheyLie(t *testing.T) {
	t.Parallel()
	device := newCopier(t, &copier{paper: 3})
	r := newRig(t, device.URL)
	mine := r.trayFor("anna")
	do := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	do(r.pass(oneSide, scanPass{}))
	device.paper = 2
	do(r.pass(scanOptions{From: sourceFeeder, DPI: 75}, scanPass{after: mine.pages[0].ID}))
	do(mine.editPage(mine.pages[4].ID, "earlier"))
	do(mine.editPage(mine.pages[0].ID, "remove"))
	do(r.pass(scanOptions{From: sourceGlass, DPI: 75, preview: true}, scanPass{}))
	if len(mine.pages) != 4 || mine.preview == nil {
		t.Fatalf("%d pages, preview %v", len(mine.pages), mine.preview)
	}
	r.fails = doc.Errorf(doc.Unavailable, "starting")
	if _, err := r.submitTray(t.Context(), "anna", doc.Delivery{}); err == nil || len(mine.pages) != 4 {
		t.Errorf("%v, and %d pages are left", err, len(mine.pages))
	}
	r.fails = nil
	if _, err := r.submitTray(t.Context(), "anna", doc.Delivery{Name: "a.pdf"}); err != nil || len(mine.pages) != 0 {
		t.Fatalf("%v, and %d pages are left", err, len(mine.pages))
	}
	if _, err := r.submitTray(t.Context(), "anna", doc.Delivery{}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("nothing was sent: %v", err)
	}
	file := filepath.Join(t.TempDir(), "a.pdf")
	do(os.WriteFile(file, r.sent, 0o600))
	out, err := exec.CommandContext(t.Context(), testenv.Tool(t, "qpdf"), "--check", file).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "No syntax or stream encoding errors") {
		t.Errorf("%v %s", err, out)
	}
	out, err = exec.CommandContext(t.Context(), testenv.Tool(t, "pdfinfo"), "-l", "9", file).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "Pages:           4") {
		t.Errorf("%v %s", err, out)
	}
}

// A client that others wrote understands our copier as it understands real ones.
func TestCopier_IsUnderstoodByOthers(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "scanimage")
	device := newCopier(t, &copier{paper: 3, model: "Recto test"})
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "airscan.conf"), fmt.Appendf(nil, "[devices]\ncopier = %s/eSCL\n[options]\ndiscovery = disable\n", device.URL), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "dll.conf"), []byte("airscan\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "scanimage", "-d", "airscan:e0:copier", "--source", "ADF", "--resolution", "300", "--format=jpeg", "--batch="+dir+"/%d.jpg")
	cmd.Env = append(os.Environ(), "SANE_CONFIG_DIR="+dir)
	out, err := cmd.CombinedOutput()
	pages, _ := filepath.Glob(dir + "/*.jpg")
	if len(pages) != 3 {
		t.Errorf("%d pages, %v\n%s", len(pages), err, out)
	}
}

// Scanners answer a search with what they can and where, some only when they are asked once more.
func TestFind_ReadsAnswers(t *testing.T) {
	t.Parallel()
	line, err := net.ListenPacket("udp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var answering sync.WaitGroup
	defer answering.Wait()
	defer line.Close()
	const device = `HP\ LaserJet\ \(v1\.2\)._uscan._tcp.local.`
	answering.Go(func() {
		buf := make([]byte, 9000)
		for {
			n, from, err := line.ReadFrom(buf)
			if err != nil {
				return
			}
			q := new(dns.Msg)
			if q.Unpack(buf[:n]) != nil || len(q.Question) == 0 {
				continue
			}
			a := new(dns.Msg).SetReply(q)
			records := []string{}
			switch strings.ToLower(q.Question[0].Name) {
			case "_uscan._tcp.local.":
				records = []string{"_uscan._tcp.local. 10 IN PTR " + device}
			case strings.ToLower(device):
				records = []string{device + ` 10 IN SRV 0 0 8080 hp.local.`, device + ` 10 IN TXT "txtvers=1" "rs=eSCL" "ty=HP LaserJet Büro"`}
			}
			for _, text := range records {
				r, err := dns.NewRR(text)
				if err != nil {
					t.Error(err)
					return
				}
				a.Answer = append(a.Answer, r)
			}
			raw, err := a.Pack()
			if err != nil {
				t.Error(err)
				return
			}
			if _, err := line.WriteTo(raw, from); err != nil {
				return
			}
		}
	})
	own, err := net.ListenPacket("udp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := newMDNSSearch(line.LocalAddr())
	if err := s.sendQueries(own, serviceTypes...); err != nil {
		t.Fatal(err)
	}
	s.readResponses(t.Context(), &lateDeadlineConn{PacketConn: own, search: s})
	if got, want := s.results(), []Found{{Name: "hp-laserjet-b-ro", Model: "HP LaserJet Büro", Address: "http://127.0.0.1:8080/eSCL"}}; !slices.Equal(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
}

// lateDeadlineConn postpones its read deadline until search has a result, by up to a minute.
type lateDeadlineConn struct {
	net.PacketConn
	search   *mdnsSearch
	deadline time.Time
}

func (c *lateDeadlineConn) SetReadDeadline(at time.Time) error {
	c.deadline = at
	return c.PacketConn.SetReadDeadline(at.Add(time.Minute))
}

func (c *lateDeadlineConn) ReadFrom(p []byte) (int, net.Addr, error) {
	if len(c.search.results()) > 0 {
		if err := c.PacketConn.SetReadDeadline(c.deadline); err != nil {
			return 0, nil, err
		}
	}
	return c.PacketConn.ReadFrom(p)
}

func TestScanner_Addresses(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"10.0.0.20": "http://10.0.0.20/eSCL", "10.0.0.20:8080": "http://10.0.0.20:8080/eSCL", " http://10.0.0.20/eSCL/ ": "http://10.0.0.20/eSCL/",
		"fe80::1%eth0": "http://[fe80::1%25eth0]/eSCL", "https://10.0.0.20:443": "https://10.0.0.20:443/eSCL",
		"": "", "copier.example": "", "ftp://10.0.0.20": "", "http://a:b@10.0.0.20": "", "http://10.0.0.20?x": "",
	} {
		u, _, err := Scanner{Address: typed}.endpoint()
		if got := fmt.Sprint(u); err == nil && got != want || err != nil && want != "" {
			t.Errorf("%q: %s %v, want %s", typed, got, err, want)
		}
	}
	nobody := newCopier(t, &copier{})
	nobody.Config.Handler = http.NotFoundHandler()
	if err := (Scanner{Address: nobody.URL}).Test(t.Context()); !errors.Is(err, errNoScanner) {
		t.Errorf("a web server is no scanner: %v", err)
	}
}

func TestScanner_NewAddressUsesHTTPS(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ typed, stored, want string }{
		{"10.0.0.20", "", "https://10.0.0.20/eSCL"},
		{"10.0.0.20", "10.0.0.21", "https://10.0.0.20/eSCL"},
		{"10.0.0.20", "10.0.0.20", "10.0.0.20"},
		{"http://10.0.0.20", "", "http://10.0.0.20"},
		{"127.0.0.1:8080", "", "127.0.0.1:8080"},
	} {
		if got := (Scanner{Address: c.typed}).withScheme(Scanner{Address: c.stored}); got.Address != c.want {
			t.Errorf("%q after %q: got %q, want %q", c.typed, c.stored, got.Address, c.want)
		}
	}
}
