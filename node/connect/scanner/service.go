package scanner

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	trayLifetime    = 12 * time.Hour // how long an idle user's pages are kept
	capabilitiesTTL = time.Minute    // how long capabilities are cached
	cleanupInterval = time.Minute
)

// scanService implements scanning from the browser. Each user has a tray of scanned pages on the node that serves
// the user's requests.
type scanService struct {
	connect.Connection // manages the configured scanners
	site               connect.Site
	work               *background.Group

	mu     sync.Mutex
	trays  map[string]*tray        // by user
	probes map[string]*probeResult // by scanner name
}

// probeResult is the cached outcome of the last capabilities request to a scanner.
type probeResult struct {
	scanner  Scanner
	at       time.Time // zero until the first request completes
	inFlight bool
	caps     *capabilities
	err      error
}

// newScanService returns a scanService that extends conn, the connection that manages the configured scanners,
// with scanning from the browser.
func newScanService(s connect.Site, conn connect.Connection) *scanService {
	return &scanService{Connection: conn, site: s, work: background.New(), trays: map[string]*tray{}, probes: map[string]*probeResult{}}
}

// Start starts the scanner connections and a periodic task that discards the scanned pages of users who have been
// idle for 12 hours.
func (d *scanService) Start() {
	d.Connection.Start()
	d.work.Every(cleanupInterval, func(context.Context) {
		d.mu.Lock()
		defer d.mu.Unlock()
		for user, t := range d.trays {
			t.mu.Lock()
			abandoned := t.stop == nil && time.Since(t.used) > trayLifetime
			t.mu.Unlock()
			if abandoned {
				t.abandon()
				delete(d.trays, user)
			}
		}
	})
}

// Stop implements connect.Connection. It discards pages that were not submitted; their users see a warning after the restart.
func (d *scanService) Stop() {
	d.work.Stop()
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, t := range d.trays {
		t.abandon()
	}
	clear(d.trays)
	d.Connection.Stop()
}

// trayFor returns the tray that holds a user's scanned but unsubmitted pages, creating it if necessary.
func (d *scanService) trayFor(user string) *tray {
	d.mu.Lock()
	defer d.mu.Unlock()
	t := d.trays[user]
	if t == nil {
		t = &tray{used: time.Now(), lastOptions: scanOptions{DPI: 300, Colour: true}}
		t.lost, t.store = d.loadPageCount(user), func(count int) { d.storePageCount(user, count) }
		d.trays[user] = t
	}
	return t
}

// loadPageCount returns the number of unsubmitted pages that was last stored for a user.
func (d *scanService) loadPageCount(user string) int {
	values, err := d.site.Local(kindName).Get(user)
	if err != nil {
		d.site.Logger.Warn("cannot check whether scanned pages were lost", "error", err)
		return 0
	}
	count, _ := strconv.Atoi(string(values[0])) // 0 if nothing is stored
	return count
}

// storePageCount stores the number of a user's unsubmitted pages, which outlasts the pages themselves.
func (d *scanService) storePageCount(user string, count int) {
	var value []byte
	if count > 0 {
		value = []byte(strconv.Itoa(count))
	}
	if err := d.site.Local(kindName).Put(map[string][]byte{user: value}); err != nil {
		d.site.Logger.Warn("cannot store the number of scanned pages; a restart would lose them without a warning", "error", err)
	}
}

// cachedProbe returns the cached capabilities of the scanner s, whose configured name is name. It never blocks: if
// they are missing or stale, it fetches them in the background for a later call.
func (d *scanService) cachedProbe(name string, s Scanner) probeResult {
	d.mu.Lock()
	defer d.mu.Unlock()
	k := d.probes[name]
	if k == nil || k.scanner != s {
		k = &probeResult{scanner: s}
		d.probes[name] = k
	}
	if age := time.Since(k.at); !k.inFlight && (age > capabilitiesTTL || k.err != nil && age > 5*time.Second) {
		k.inFlight = true
		d.work.Go(func(ctx context.Context) {
			device, err := s.openClient(ctx)
			d.mu.Lock()
			defer d.mu.Unlock()
			k.at, k.inFlight, k.err = time.Now(), false, err
			if err == nil {
				k.caps = &device.capabilities
				device.close()
			}
		})
	}
	return *k
}

// startScan starts a scan in the background on the scanner with the given name. Each page is added to the user's
// unsubmitted pages as it arrives. pass specifies where among those pages the new ones are inserted.
func (d *scanService) startScan(user, name string, opts scanOptions, pass *scanPass) error {
	s, ok := namedKind.Settings(d.site)[name]
	if !ok {
		return doc.Errorf(doc.NotFound, "there is no scanner %s: an admin may have removed it", name)
	}
	t := d.trayFor(user)
	ctx, stop := context.WithCancel(context.Background())
	if err := t.beginPass(stop, name, opts, pass); err != nil {
		stop()
		return err
	}
	d.work.Go(func(workerCtx context.Context) {
		defer context.AfterFunc(workerCtx, stop)()
		err := d.fetchPages(ctx, t, s, opts, pass)
		interrupted := err != nil
		if ctx.Err() != nil { // cancelled
			err = nil
		}
		if err != nil {
			d.site.Logger.Warn("a scan ended early", "scanner", name, "error", err)
		}
		t.endPass(pass, interrupted, err)
	})
	return nil
}

// fetchPages runs one scan job on the scanner s and receives its pages. t holds the pages that the user has
// scanned but not yet submitted, and each new page is added to it. pass specifies where the new pages are
// inserted.
func (d *scanService) fetchPages(ctx context.Context, t *tray, s Scanner, opts scanOptions, pass *scanPass) error {
	device, err := s.openClient(ctx)
	if err != nil {
		return err
	}
	defer device.close()
	job, err := device.createJob(ctx, opts)
	if err != nil {
		return err
	}
	completed := false
	defer func() { device.deleteJob(ctx, job, completed) }()
	for received := 0; ; received++ {
		began := time.Now()
		page, err := device.nextPage(ctx, job, opts, received)
		if errors.Is(err, errNoMorePages) {
			completed = true
			return nil
		}
		if err != nil {
			return err
		}
		sheet, err := d.spoolPage(page, t)
		if errors.Is(err, errIncompleteImage) { // the scanner's status may give the cause
			return cmp.Or(device.fetchStatus(ctx).feederError(), err)
		}
		if err != nil {
			return err
		}
		sheet.dpi = device.nearestResolution(opts.From, opts.DPI)
		t.insertPage(sheet, opts, pass)
		if device.quirk().slow && opts.From != sourceGlass && !background.Sleep(ctx, min(retryDelay, time.Since(began)/2)) {
			return ctx.Err()
		}
	}
}

// spoolPage copies the image of one scanned page to a temporary file, and closes page. It fails if the image is
// incomplete or the disk is full. It also fails if the page and those already scanned into t would exceed the size
// limit for a document.
func (d *scanService) spoolPage(page io.ReadCloser, t *tray) (*scannedPage, error) {
	defer page.Close()
	free, err := d.site.Deliver.Room()
	if err == nil && free <= 0 {
		err = syscall.ENOSPC
	}
	if err != nil {
		return nil, mapDiskFull(err)
	}
	limit := min(free, d.site.Deliver.MaxBytes-t.size())
	file, err := d.site.Deliver.Spool()
	if err != nil {
		return nil, mapDiskFull(err)
	}
	s := &scannedPage{file: file}
	s.size, err = io.Copy(io.NewOffsetWriter(file, 0), io.LimitReader(page, limit+1))
	switch {
	case errors.Is(mapDiskFull(err), errDiskFull):
		err = errDiskFull
	case err != nil: // connection lost, or scanner switched off
		err = errIncompleteImage
	case s.size > limit:
		err = doc.NewCause("too_large", "there is no space for more pages", "send the pages scanned so far, then scan the others")
	case d.site.Deliver.Unfinished(file, s.size) != "":
		err = errIncompleteImage
	default:
		err = s.readImageHeader()
	}
	if err != nil {
		s.discard()
		return nil, err
	}
	return s, nil
}

var errDiskFull = doc.NewCause("full", "Recto's disk is full", "free some space, and scan this page again")

// mapDiskFull returns errDiskFull if err means that disk space or quota is exhausted, and err otherwise.
func mapDiskFull(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return errDiskFull
	}
	return err
}

// submitTray submits all the pages that a user has scanned as one PDF. It returns once the document is stored
// durably.
func (d *scanService) submitTray(ctx context.Context, user string, delivery doc.Delivery) (doc.Receipt, error) {
	t := d.trayFor(user)
	all, err := t.takePages()
	if err != nil {
		return doc.Receipt{}, err
	}
	delivery.Channel, delivery.Sender = "station", user
	sent, err := d.site.Deliver.Submit(ctx, buildPDF(all), delivery)
	t.finishSubmit(all, sent, err)
	return sent, err
}

// discoverNew returns the scanners on the network that are not yet configured, each with an unused name.
func (d *scanService) discoverNew(ctx context.Context) ([]Found, error) {
	all, err := discoverScanners(ctx)
	taken := map[string]bool{}
	for name := range d.site.State.List(kindName) {
		taken[name] = true
	}
	configured := slices.Collect(maps.Values(namedKind.Settings(d.site)))
	out := []Found{}
	for _, f := range all {
		if slices.ContainsFunc(configured, func(s Scanner) bool { return s.hasAddress(f.Address) }) {
			continue
		}
		baseName := f.Name
		for n := 2; taken[f.Name]; n++ {
			f.Name = baseName + "-" + strconv.Itoa(n)
		}
		taken[f.Name] = true
		out = append(out, f)
	}
	return out, err
}
