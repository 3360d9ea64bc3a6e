// Package station takes what scanners, copiers and mail programs deliver by themselves: each way is a server of a
// known protocol. It guarantees that a device is told "done" only when its document is durable, that nothing stays
// of a transfer that broke off, and that a refusal says why, in words that fit on the panel of a copier. It sends
// nothing to anybody: mail for others is refused.
package station

import (
	"context"
	"embed"
	"errors"
	"net"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

const kindName = "station"

// Kind is deliveries by devices in the list of connections.
var Kind = connect.Kind{
	Name: kindName, Path: atPages, Files: texts, Command: command, Early: true,
	Figures: map[string]string{
		"open": "Connections of devices that are open.", "received": "Files that devices delivered since the start.",
		"refused": "Files that were refused since the start; the devices were told why.",
	},
	Open: func(s connect.Site) connect.Connection { return New(s) },
}

//go:embed *.json *.html
var texts embed.FS

// Stations are the servers that devices deliver to.
type Stations struct {
	site    connect.Site
	ways    []*way
	readers *background.Group
	latest  latest
	today   today
	opening sync.Mutex // held while a certificate is read, which may have to be made first
}

// way is one of the servers.
type way struct {
	name, at string
	serve    func(ctx context.Context, l *lines) error // until the listener is closed

	mu                sync.Mutex
	lines             *lines // nil while it does not listen
	trouble           *doc.Cause
	received, refused int
}

// New makes servers that are off before Start.
func New(site connect.Site) *Stations {
	s := &Stations{site: site, readers: background.New()}
	listen := site.Deliver.Listen
	for _, w := range []*way{
		{name: "smtp", at: listen.SMTP, serve: s.serveMail}, {name: "sftp", at: listen.SFTP, serve: s.serveFiles}, {name: "ftp", at: listen.FTPS, serve: s.serveOldFiles},
	} {
		if w.at != "" {
			s.ways = append(s.ways, w)
		}
	}
	return s
}

// Start implements connect.Connection.
func (s *Stations) Start() {
	for _, w := range s.ways {
		said := ""
		s.readers.Retry(func(ctx context.Context) error { return s.open(ctx, w) }, func(err error) {
			if err.Error() != said {
				said = err.Error()
				s.site.Logger.Warn("devices cannot deliver this way; tried again each second", "way", w.name, "address", w.at, "error", err)
			}
		})
	}
}

// Stop implements connect.Connection: deliveries under way may end first, for some seconds. It may be called again.
func (s *Stations) Stop() {
	var ends sync.WaitGroup
	for _, w := range s.ways {
		w.mu.Lock()
		l := w.lines
		w.mu.Unlock()
		if l != nil {
			ends.Go(func() { l.end(lastFiles) })
		}
	}
	ends.Wait()
	s.readers.Stop()
}

// lastFiles is how long a stop waits for files that are arriving.
const lastFiles = 10 * time.Second

// open listens and serves until ctx ends.
func (s *Stations) open(ctx context.Context, w *way) error {
	l, err := net.Listen("tcp", w.at)
	if err != nil {
		w.set(nil, whyNot(err, w.at))
		return err
	}
	on := newLines(l)
	defer on.end(0)
	defer context.AfterFunc(ctx, func() { on.end(0) })()
	w.set(on, nil)
	s.site.Logger.Info("devices can deliver", "way", w.name, "address", l.Addr().String())
	err = w.serve(ctx, on)
	if ctx.Err() != nil || errors.Is(err, net.ErrClosed) {
		return nil
	}
	w.set(nil, whyNot(err, w.at))
	return err
}

func (w *way) set(l *lines, trouble *doc.Cause) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lines, w.trouble = l, trouble
}

// whyNot says why nobody can deliver at an address.
func whyNot(err error, at string) *doc.Cause {
	_, port, _ := net.SplitHostPort(at)
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return doc.NewCause("port_taken", "another program uses port %[1]s", "stop it, or choose another port", port)
	case errors.Is(err, syscall.EACCES):
		return doc.NewCause("port_forbidden", "the system does not let Recto use port %[1]s", "allow it with: sysctl net.ipv4.ip_unprivileged_port_start=%[1]s", port)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return doc.NewCause("no_such_address", "this machine does not have the address %[1]s", "correct it, or use 0.0.0.0 for all", at)
	case err == nil:
		return doc.NewCause("ended", "the server for devices ended", "")
	}
	return doc.NewCause("cannot_listen", "%[1]s", "", err.Error())
}

// port is where the way listens, also when the system chose it; 0 while it does not.
func (w *way) port() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.lines == nil {
		return 0
	}
	_, port, _ := net.SplitHostPort(w.lines.Addr().String())
	n, _ := strconv.Atoi(port) // of a listener
	return n
}

// Now implements connect.Connection.
func (s *Stations) Now(context.Context) (out []doc.Connection) {
	for _, w := range s.ways {
		w.mu.Lock()
		c := doc.Connection{Kind: kindName, Name: w.name, Member: s.site.Deliver.Member, At: w.at, State: doc.ConnectionOK, Cause: w.trouble}
		if w.lines == nil {
			c.State = doc.ConnectionStarting
		}
		if w.trouble != nil {
			c.State = doc.ConnectionTrouble
		}
		w.mu.Unlock()
		out = append(out, c)
	}
	return out
}

// Values implements connect.Connection.
func (s *Stations) Values() map[string]map[string]float64 {
	out := map[string]map[string]float64{"open": {}, "received": {}, "refused": {}}
	for _, w := range s.ways {
		w.mu.Lock()
		if w.lines != nil {
			out["open"][w.name] = float64(w.lines.count())
		}
		out["received"][w.name], out["refused"][w.name] = float64(w.received), float64(w.refused)
		w.mu.Unlock()
	}
	return out
}
