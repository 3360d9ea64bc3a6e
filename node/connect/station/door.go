package station

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

var errGone = &doc.Error{Code: doc.Unauthorized, Message: "this station was removed: set it up again"}

var errEncrypt = &doc.Error{Code: doc.Forbidden, Message: "encryption (TLS) is required here: switch it on in the device, or allow plain text in Recto"}

// take brings a file through the door and notes what became of it.
func (s *Stations) take(ctx context.Context, w *way, who auth.Principal, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	if !s.site.Deliver.Auth.Still(who) {
		return doc.Receipt{}, s.refused(w, who, d.Name, errGone)
	}
	d.Sender = who.String()
	receipt, err := s.site.Deliver.Submit(ctx, r, d)
	if err != nil {
		return receipt, s.refused(w, who, d.Name, err)
	}
	w.mu.Lock()
	w.received++
	w.mu.Unlock()
	s.site.Logger.Info("a device delivered", "way", w.name, "station", who.Name, "id", receipt.ID, "duplicate", receipt.Duplicate)
	s.latest.add(Arrival{At: time.Now().UTC(), Way: w.name, Station: who.Name, Key: who.ID, Name: d.Name, Document: receipt.ID})
	return receipt, nil
}

// refused notes what a device was told, for those who look why nothing arrives.
func (s *Stations) refused(w *way, who auth.Principal, name string, err error) error {
	w.mu.Lock()
	w.refused++
	w.mu.Unlock()
	s.site.Logger.Warn("a delivery was refused", "way", w.name, "station", who.Name, "error", err)
	s.latest.add(Arrival{At: time.Now().UTC(), Way: w.name, Station: who.Name, Key: who.ID, Name: name, Refused: panel(err)})
	return err
}

// turnedAway is the same for a device of which only the address is known.
func (s *Stations) turnedAway(w *way, from net.Addr, err error) error {
	return s.refused(w, auth.Principal{Name: host(from)}, "", err)
}

// signIn lets a device in by the user name and password of its station.
func (s *Stations) signIn(ctx context.Context, w *way, name, password string, from net.Addr) (auth.Principal, error) {
	who, err := s.site.Deliver.Auth.CheckStation(ctx, name, password, host(from))
	if err == nil && !who.May(auth.Submit) {
		err = doc.Errorf(doc.Forbidden, "this sign-in may not deliver documents")
	}
	if err != nil {
		return auth.Principal{}, s.turnedAway(w, from, err)
	}
	return who, nil
}

// panel says why a delivery was refused, for the panel of a device: in one line, without what only logs need.
func panel(err error) string {
	var known *doc.Error
	if !errors.As(err, &known) || known.Code == doc.Internal {
		return "Recto cannot take files at the moment: try again later"
	}
	return strings.Map(func(c rune) rune {
		if c < ' ' || c > '~' {
			return ' '
		}
		return c
	}, strings.ReplaceAll(known.Message, "…", "..."))
}

// again says whether repeating a delivery may help.
func again(err error) bool {
	return !slices.Contains([]doc.Code{doc.Invalid, doc.TooLarge, doc.Conflict, doc.Forbidden, doc.Unauthorized}, doc.CodeOf(err))
}

// mayRead says whether what a device sends without encryption may be taken: from this machine always, from
// others of the site where that is allowed.
func (s *Stations) mayRead(from net.Addr) bool {
	at, err := netip.ParseAddrPort(from.String())
	if err != nil {
		return false
	}
	ip := at.Addr().Unmap()
	return ip.IsLoopback() || s.site.Deliver.Listen.Plain && (ip.IsPrivate() || ip.IsLinkLocalUnicast())
}

// host gives the IP address of a peer.
func host(a net.Addr) string {
	h, _, err := net.SplitHostPort(a.String())
	if err != nil {
		return a.String()
	}
	return h
}

// place is what a name asks for that people type into a device: a folder, or what stands before the @.
type place struct {
	kind     string // document type; empty: recognise
	priority doc.Priority
}

// anyKind are names for files of all kinds.
var anyKind = []string{"", "scan", "scans", "recto", "documents", "inbox", "postmaster"}

var priorities = map[string]doc.Priority{"": "", "first": doc.High, "last": doc.Batch}

// placeOf reads one: invoice or invoices is the type, and +first or +last behind it when it is processed.
func (s *Stations) placeOf(ctx context.Context, name string) (p place, err error) {
	name, when, _ := strings.Cut(strings.ToLower(strings.TrimSpace(name)), "+")
	p.priority = priorities[when]
	if _, ok := priorities[when]; !ok {
		return p, doc.Errorf(doc.Invalid, "+%s is not known: use +first or +last", when)
	}
	if slices.Contains(anyKind, name) {
		return p, nil
	}
	types, err := s.site.Types(ctx)
	if err != nil {
		return p, err
	}
	wanted := strings.ReplaceAll(name, "-", "_")
	for _, t := range types {
		if wanted == t.Name || wanted == t.Name+"s" || name == strings.ToLower(t.Title) {
			p.kind = t.Name
			return p, nil
		}
	}
	return p, doc.Errorf(doc.Invalid, "there is no document type %q: use scan, or a type such as invoice", name)
}

// ours says whether mail to a domain is for this machine. Others would not get it: Recto forwards nothing.
func (s *Stations) ours(domain string) bool {
	domain = strings.ToLower(strings.Trim(domain, "[]"))
	first, _, _ := strings.Cut(domain, ".")
	self, _ := os.Hostname() // empty: no name
	_, noIP := netip.ParseAddr(strings.TrimPrefix(domain, "ipv6:"))
	return noIP == nil || slices.Contains([]string{"", "recto", "localhost"}, first) || self != "" && strings.EqualFold(domain, self) ||
		s.site.Deliver.Listen.Host != "" && strings.EqualFold(domain, s.site.Deliver.Listen.Host)
}

// Arrival is a file that a device delivered, or tried to.
type Arrival struct {
	At       time.Time `json:"at"`
	Way      string    `json:"way"` // smtp, sftp, ftp
	Station  string    `json:"station"`
	Key      string    `json:"key"`
	Name     string    `json:"name"`
	Document doc.ID    `json:"document,omitempty"`
	Refused  string    `json:"refused,omitempty"` // what the device was told
}

// latest are the last deliveries on this member, newest first.
type latest struct {
	mu   sync.Mutex
	list []Arrival
}

const mostLatest = 100

func (l *latest) add(a Arrival) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list = append([]Arrival{a}, l.list[:min(len(l.list), mostLatest-1)]...)
}

// find gives the newest one that matches; nil: there is none.
func (l *latest) find(matches func(Arrival) bool) *Arrival {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.IndexFunc(l.list, matches); i >= 0 {
		return new(l.list[i])
	}
	return nil
}

func (l *latest) all() []Arrival {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.list)
}
