package scanner

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
)

const (
	pageTimeout     = 5 * time.Minute // for one page, even in colour
	retryDelay      = time.Second     // before retrying a scanner that is not ready
	maxPageAttempts = 30              // small scanners process pages slowly
	maxEndAttempts  = 3               // before believing a scanner that reports no more pages while it is still active
	maxJobAttempts  = 10
	controlTimeout  = 10 * time.Second // for status requests and deleting a job
)

var (
	errNoScanner = doc.NewCause("no_scanner", "there is no scanner at this address", "switch on AirPrint, AirScan or eSCL in the device, and compare the address")
	errBusy      = doc.NewCause("busy", "the scanner is busy", "wait until it is idle, and try again")
	errEmpty     = doc.NewCause("empty", "there is no paper in the feeder", "insert the paper until the feeder grips it, and try again")
	errJam       = doc.NewCause("jam", "paper is jammed in the scanner", "clear the jam; the pages shown here were received, so scan only the others")
	errCoverOpen = doc.NewCause("open", "the cover of the scanner is open", "close it, and scan the pages that are missing here")
	errStopped   = doc.NewCause("stopped", "the scanner stopped before the feeder was empty", "scan the pages that are missing here")
	errNoStatus  = doc.NewCause("no_status", "the scanner did not confirm that the feeder is empty", "check that all pages are here")
)

// esclClient is an eSCL client for a scanner whose capabilities have been fetched.
type esclClient struct {
	capabilities
	base   *url.URL
	client *http.Client
	// ignoreSensor is true if a job starts even when the scanner reports an empty feeder.
	ignoreSensor bool
}

// scanOptions are the settings of a scan: paper source, resolution, colour and area.
type scanOptions struct {
	From    string // paper source: "glass" (flatbed), "feeder", or "both" (feeder, both sides)
	DPI     int
	Colour  bool
	Whole   bool // the full scan area, not A4 or Letter
	preview bool // only a preview
}

// openClient fetches the scanner's capabilities and returns a client for it.
func (s Scanner) openClient(ctx context.Context) (*esclClient, error) {
	base, to, err := s.endpoint()
	if err != nil {
		return nil, err
	}
	client, err := to.Client(1)
	if err != nil {
		return nil, err
	}
	client.Timeout = pageTimeout
	d := &esclClient{base: base, client: client, ignoreSensor: s.Sensor == ignoreSensor}
	ctx, cancel := context.WithTimeout(ctx, outbound.RequestTimeout)
	defer cancel()
	resp, err := d.doRequest(ctx, http.MethodGet, base.JoinPath("ScannerCapabilities"), "")
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if err := decodeXML(resp.Body, &d.capabilities); resp.StatusCode != http.StatusOK || err != nil || len(d.sourceNames()) == 0 {
		return nil, errNoScanner
	}
	d.server = resp.Header.Get("Server")
	return d, nil
}

func (d *esclClient) close() { d.client.CloseIdleConnections() }

// doRequest sends an eSCL request, adjusting the Host header for the model's quirks. The caller must close the
// response body.
func (d *esclClient) doRequest(ctx context.Context, method string, target *url.URL, body string) (*http.Response, error) {
	q, err := http.NewRequestWithContext(ctx, method, target.String(), strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	if body != "" {
		q.Header.Set("Content-Type", "text/xml")
	}
	switch quirk := d.quirk(); {
	case quirk.localhost && method == http.MethodPost:
		q.Host = "localhost"
	case quirk.port && target.Port() == "":
		q.Host = net.JoinHostPort(target.Hostname(), map[string]string{"http": "80", "https": "443"}[target.Scheme])
	}
	resp, err := d.client.Do(q)
	return resp, outbound.Explain(err)
}

// scannerStatus is a scanner's eSCL ScannerStatus document.
type scannerStatus struct {
	State  string `xml:"State"`
	Feeder string `xml:"AdfState"`
	Jobs   []struct {
		URI   string `xml:"JobUri"`
		State string `xml:"JobState"`
	} `xml:"Jobs>JobInfo"`
}

// fetchStatus returns the scanner's current status, or a zero status without faults if the request fails.
func (d *esclClient) fetchStatus(ctx context.Context) (s scannerStatus) {
	ctx, cancel := context.WithTimeout(ctx, controlTimeout)
	defer cancel()
	resp, err := d.doRequest(ctx, http.MethodGet, d.base.JoinPath("ScannerStatus"), "")
	if err != nil {
		return s
	}
	defer resp.Body.Close()
	if decodeXML(resp.Body, &s) != nil {
		return scannerStatus{}
	}
	return s
}

// feederError returns an error if the status shows a paper jam or an open cover.
func (s scannerStatus) feederError() error {
	switch {
	case strings.HasSuffix(s.Feeder, "Jam"), strings.HasSuffix(s.Feeder, "Mispick"), strings.HasSuffix(s.Feeder, "MultipickDetected"):
		return errJam
	case strings.HasSuffix(s.Feeder, "Open"):
		return errCoverOpen
	}
	return nil
}

// feederEmpty reports whether the scanner's document feeder has no paper.
func (s scannerStatus) feederEmpty() bool { return s.Feeder == "ScannerAdfEmpty" }

// jobAborted reports whether the scanner aborted or cancelled the job with paper still in the feeder.
func (s scannerStatus) jobAborted(job *url.URL) bool {
	for _, j := range s.Jobs {
		if strings.HasSuffix(job.Path, pathOf(j.URI)) && (j.State == "Aborted" || j.State == "Canceled") {
			return s.Feeder == "ScannerAdfLoaded"
		}
	}
	return false
}

// pathOf returns the path of a job URL. The scheme and host are ignored because scanners report unreliable ones.
func pathOf(address string) string {
	if _, rest, absolute := strings.Cut(address, "://"); absolute {
		_, address, _ = strings.Cut(rest, "/")
	}
	return "/" + strings.TrimLeft(address, "/")
}

// createJob starts a scan job and returns its URL.
func (d *esclClient) createJob(ctx context.Context, o scanOptions) (*url.URL, error) {
	if d.sourceCaps(o.From) == nil { // some scanners hang until unplugged if asked for a missing source
		return nil, doc.Errorf(doc.Invalid, "this scanner does not support that paper source: choose another one")
	}
	if o.From != sourceGlass { // some scanners report an empty feeder as a jam
		s := d.fetchStatus(ctx)
		if err := s.feederError(); err != nil {
			return nil, err
		}
		if s.feederEmpty() && !d.ignoreSensor {
			return nil, errEmpty
		}
	}
	for try := 1; ; try++ {
		resp, err := d.doRequest(ctx, http.MethodPost, d.base.JoinPath("ScanJobs"), d.scanSettingsXML(o))
		if err != nil {
			return nil, err
		}
		_ = resp.Body.Close() // only the headers matter
		location := resp.Header.Get("Location")
		switch code := resp.StatusCode; {
		case code == http.StatusCreated && location != "":
			return d.base.Parse(pathOf(location))
		case code == http.StatusServiceUnavailable && try < maxJobAttempts:
			if !background.Sleep(ctx, retryDelay) {
				return nil, ctx.Err()
			}
		case code == http.StatusServiceUnavailable, code == http.StatusConflict:
			if err := d.fetchStatus(ctx).feederError(); err != nil {
				return nil, err
			}
			return nil, errBusy
		default:
			return nil, httpStatusError(code)
		}
	}
}

// httpStatusError returns the error shown for an unexpected HTTP status from the scanner.
func httpStatusError(code int) error {
	return doc.NewCause("refused", "the scanner responded with HTTP %[1]s", "choose another resolution, or switch it off and on", strconv.Itoa(code))
}

// scanSettingsXML returns the eSCL ScanSettings document for a job.
func (d *esclClient) scanSettingsXML(o scanOptions) string {
	in := d.sourceCaps(o.From)
	width, height := in.Width, in.Height
	if !o.Whole {
		width, height = min(cmp.Or(width, defaultWidth), defaultWidth), min(cmp.Or(height, defaultHeight), defaultHeight)
	}
	source := "Feeder"
	if o.From == sourceGlass {
		source = "Platen"
	}
	var b strings.Builder
	add := func(name, value string) {
		b.WriteString("<" + name + ">")
		_ = xml.EscapeText(&b, []byte(value)) // writing to a Builder cannot fail
		b.WriteString("</" + name + ">")
	}
	b.WriteString(`<?xml version="1.0" encoding="UTF-8"?><scan:ScanSettings xmlns:pwg="http://www.pwg.org/schemas/2010/12/sm" xmlns:scan="http://schemas.hp.com/imaging/escl/2011/05/03">`)
	add("pwg:Version", "2.0")
	if o.preview {
		add("scan:Intent", "Preview")
	}
	b.WriteString("<pwg:ScanRegions><pwg:ScanRegion>")
	add("pwg:ContentRegionUnits", "escl:ThreeHundredthsOfInches")
	add("pwg:XOffset", "0")
	add("pwg:YOffset", "0")
	add("pwg:Width", strconv.Itoa(int(width)))
	add("pwg:Height", strconv.Itoa(int(height)))
	b.WriteString("</pwg:ScanRegion></pwg:ScanRegions>")
	add("pwg:InputSource", source)
	add("scan:ColorMode", d.colourMode(o.From, o.Colour))
	add("pwg:DocumentFormat", "image/jpeg")
	if len(in.Extended) > 0 {
		add("scan:DocumentFormatExt", "image/jpeg")
	}
	dpi := strconv.Itoa(d.nearestResolution(o.From, o.DPI))
	add("scan:XResolution", dpi)
	add("scan:YResolution", dpi)
	if o.From != sourceGlass {
		add("scan:Duplex", strconv.FormatBool(o.From == sourceDuplex))
	}
	b.WriteString("</scan:ScanSettings>")
	return b.String()
}

// errNoMorePages signals that a job has delivered all its pages.
var errNoMorePages = errors.New("no more pages")

// nextPage returns the image of a scan job's next page, or errNoMorePages. received is the number of pages
// received so far.
func (d *esclClient) nextPage(ctx context.Context, job *url.URL, o scanOptions, received int) (io.ReadCloser, error) {
	for try := 1; ; try++ {
		resp, err := d.doRequest(ctx, http.MethodGet, job.JoinPath("NextDocument"), "")
		if err != nil {
			return nil, err
		}
		if resp.StatusCode == http.StatusOK {
			return resp.Body, nil
		}
		_ = resp.Body.Close() // only the status matters
		if o.From == sourceGlass && received > 0 {
			return nil, errNoMorePages
		}
		code, s := resp.StatusCode, d.fetchStatus(ctx)
		gone := code == http.StatusNotFound || code == http.StatusGone
		notReady := code == http.StatusServiceUnavailable || gone && d.quirk().notFoundWhileBusy && !(s.State == "Idle" && s.feederEmpty())
		switch {
		case s.feederError() != nil:
			return nil, s.feederError()
		case notReady && try < maxPageAttempts:
			if !background.Sleep(ctx, retryDelay) {
				return nil, ctx.Err()
			}
		case s.jobAborted(job):
			return nil, errStopped
		case (gone || code == http.StatusConflict) && received > 0: // some scanners signal the end with 409
			if attempts, outcome := d.judgeEnd(s); try >= attempts {
				return nil, outcome
			}
			if !background.Sleep(ctx, retryDelay) {
				return nil, ctx.Err()
			}
		case s.feederEmpty():
			return nil, errEmpty
		case code == http.StatusServiceUnavailable:
			return nil, errBusy
		default:
			return nil, httpStatusError(code)
		}
	}
}

// judgeEnd evaluates the status of a scanner that has just reported the end of a feeder job, which some do while the next
// page is not ready. It returns how often to request that page, and the outcome of the job if the page never arrives.
func (d *esclClient) judgeEnd(s scannerStatus) (attempts int, outcome error) {
	loaded, active := s.Feeder == "ScannerAdfLoaded" && !d.ignoreSensor, s.State == "Processing"
	switch {
	case loaded && active:
		return maxPageAttempts, errStopped
	case loaded:
		return maxEndAttempts, errStopped
	case s.State == "" && s.Feeder == "":
		return maxEndAttempts, errNoStatus
	case active: // the last sheet has left the feeder, but its image may not be ready
		return maxEndAttempts, errNoMorePages
	}
	return 0, errNoMorePages
}

// deleteJob deletes a scan job to free the scanner for other users. completed indicates that the job delivered all
// its pages.
func (d *esclClient) deleteJob(ctx context.Context, job *url.URL, completed bool) {
	if completed && d.quirk().keepJob {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), controlTimeout)
	defer cancel()
	if resp, err := d.doRequest(ctx, http.MethodDelete, job, ""); err == nil { // the job may already be gone
		_ = resp.Body.Close()
	}
}
