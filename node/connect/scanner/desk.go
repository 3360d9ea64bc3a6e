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

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const (
	kept     = 12 * time.Hour // that pages wait for somebody who does not come back
	mostSeen = time.Minute    // that a scanner is believed to be as it was
	tidy     = time.Minute
)

// desk is where people scan: each has a tray of their own on the node that the browser talks to.
type desk struct {
	connect.Connection // of the scanners that are set
	site               connect.Site
	work               *background.Group

	mu    sync.Mutex
	trays map[string]*tray // by who
	known map[string]*seen // by name of the scanner
}

// seen is what a scanner said last.
type seen struct {
	of      Scanner
	at      time.Time // zero: it is being asked for the first time
	asking  bool
	can     *capabilities
	trouble error
}

func newDesk(s connect.Site, set connect.Connection) *desk {
	return &desk{Connection: set, site: s, work: background.New(), trays: map[string]*tray{}, known: map[string]*seen{}}
}

// Start implements connect.Connection.
func (d *desk) Start() {
	d.Connection.Start()
	d.work.Every(tidy, func(context.Context) {
		d.mu.Lock()
		defer d.mu.Unlock()
		for who, t := range d.trays {
			t.mu.Lock()
			left := t.stop == nil && time.Since(t.used) > kept
			t.mu.Unlock()
			if left {
				t.clear()
				delete(d.trays, who)
			}
		}
	})
}

// Stop implements connect.Connection. What was not sent is dropped.
func (d *desk) Stop() {
	d.work.Stop()
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, t := range d.trays {
		t.clear()
	}
	clear(d.trays)
	d.Connection.Stop()
}

// tray gives that of a person.
func (d *desk) tray(who string) *tray {
	d.mu.Lock()
	defer d.mu.Unlock()
	t := d.trays[who]
	if t == nil {
		t = &tray{used: time.Now(), wanted: order{DPI: 300, Colour: true}}
		d.trays[who] = t
	}
	return t
}

// look gives what a scanner can, as far as that is known, and asks it meanwhile.
func (d *desk) look(name string, s Scanner) seen {
	d.mu.Lock()
	defer d.mu.Unlock()
	k := d.known[name]
	if k == nil || k.of != s {
		k = &seen{of: s}
		d.known[name] = k
	}
	if old := time.Since(k.at); !k.asking && (old > mostSeen || k.trouble != nil && old > 5*time.Second) {
		k.asking = true
		d.work.Go(func(ctx context.Context) {
			device, err := s.open(ctx)
			d.mu.Lock()
			defer d.mu.Unlock()
			k.at, k.asking, k.trouble = time.Now(), false, err
			if err == nil {
				k.can = &device.capabilities
				device.close()
			}
		})
	}
	return *k
}

// scan begins a pass. Its pages appear in the tray as they arrive.
func (d *desk) scan(who, name string, o order, p *pass) error {
	s, ok := named.Settings(d.site)[name]
	if !ok {
		return doc.Errorf(doc.NotFound, "there is no scanner %s: an admin may have removed it", name)
	}
	t := d.tray(who)
	ctx, stop := context.WithCancel(context.Background())
	if err := t.begin(stop, name, o, p); err != nil {
		stop()
		return err
	}
	d.work.Go(func(own context.Context) {
		defer context.AfterFunc(own, stop)()
		err := d.fetch(ctx, t, s, o, p)
		cut := err != nil
		if ctx.Err() != nil { // somebody stopped it
			err = nil
		}
		if err != nil {
			d.site.Logger.Warn("a scan ended early", "scanner", name, "error", err)
		}
		t.end(p, cut, err)
	})
	return nil
}

// fetch takes all pages of a pass.
func (d *desk) fetch(ctx context.Context, t *tray, s Scanner, o order, p *pass) error {
	device, err := s.open(ctx)
	if err != nil {
		return err
	}
	defer device.close()
	job, err := device.begin(ctx, o)
	if err != nil {
		return err
	}
	over := false
	defer func() { device.end(ctx, job, over) }()
	for had := 0; ; had++ {
		began := time.Now()
		page, err := device.next(ctx, job, o, had)
		if errors.Is(err, errEnd) {
			over = true
			return nil
		}
		if err != nil {
			return err
		}
		sheet, err := d.receive(page, t)
		if errors.Is(err, errPicture) { // the scanner may know why
			return cmp.Or(device.now(ctx).trouble(), err)
		}
		if err != nil {
			return err
		}
		sheet.dpi = device.nearest(o.From, o.DPI)
		t.put(sheet, o, p)
		if device.quirk().slow && o.From != glass && !background.Pause(ctx, min(again, time.Since(began)/2)) {
			return ctx.Err()
		}
	}
}

// receive keeps a page when all of it has come.
func (d *desk) receive(page io.ReadCloser, t *tray) (*sheet, error) {
	defer page.Close()
	room, err := d.site.Deliver.Room()
	if err == nil && room <= 0 {
		err = syscall.ENOSPC
	}
	if err != nil {
		return nil, full(err)
	}
	most := min(room, d.site.Deliver.MaxBytes-t.size())
	file, err := d.site.Deliver.Spool()
	if err != nil {
		return nil, full(err)
	}
	s := &sheet{file: file}
	s.size, err = io.Copy(io.NewOffsetWriter(file, 0), io.LimitReader(page, most+1))
	switch {
	case errors.Is(full(err), errFull):
		err = errFull
	case err != nil: // the line was cut, or the scanner switched off
		err = errPicture
	case s.size > most:
		err = doc.NewCause("too_large", "there is no room for more pages", "send those that are here, then scan the others")
	case d.site.Deliver.Unfinished(file, s.size) != "":
		err = errPicture
	default:
		err = s.measure()
	}
	if err != nil {
		s.drop()
		return nil, err
	}
	return s, nil
}

var errFull = doc.NewCause("full", "the disk of Recto is full", "make room, and scan this page again")

func full(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return errFull
	}
	return err
}

// send makes one document of all pages. It answers when that is durable.
func (d *desk) send(ctx context.Context, who string, delivery doc.Delivery) (doc.Receipt, error) {
	t := d.tray(who)
	all, err := t.take()
	if err != nil {
		return doc.Receipt{}, err
	}
	delivery.Channel, delivery.Sender = "station", who
	sent, err := d.site.Deliver.Submit(ctx, book(all), delivery)
	t.done(all, sent, err)
	return sent, err
}

// search gives the scanners of the network that are not set yet, each with a name that is free.
func (d *desk) search(ctx context.Context) ([]Found, error) {
	all, err := find(ctx)
	taken := map[string]bool{}
	for name := range d.site.State.List(kindName) {
		taken[name] = true
	}
	set := slices.Collect(maps.Values(named.Settings(d.site)))
	out := []Found{}
	for _, f := range all {
		if slices.ContainsFunc(set, func(s Scanner) bool { return s.Address == f.Address }) {
			continue
		}
		own := f.Name
		for n := 2; taken[f.Name]; n++ {
			f.Name = own + "-" + strconv.Itoa(n)
		}
		taken[f.Name] = true
		out = append(out, f)
	}
	return out, err
}
