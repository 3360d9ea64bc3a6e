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

var errStationRemoved = &doc.Error{Code: doc.Unauthorized, Message: "this station was removed: set it up again"}

var errTLSRequired = &doc.Error{Code: doc.Forbidden, Message: "encryption (TLS) is required here: switch it on in the device, or allow plain text in Recto"}

// submitFile stores a file from a scanner or copier as a document. w is the server (SMTP, SFTP or FTP) that
// received the file, and principal is the signed-in device. The outcome is counted, logged and added to the list
// of recent uploads. It fails if the device's API key is no longer valid.
func (s *Stations) submitFile(ctx context.Context, w *protocolServer, principal auth.Principal, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	if !s.site.Deliver.Auth.KeyStillValid(principal) {
		return doc.Receipt{}, s.recordRefusal(w, principal, d.Name, errStationRemoved)
	}
	d.Sender = principal.String()
	receipt, err := s.site.Deliver.Submit(ctx, r, d)
	if err != nil {
		return receipt, s.recordRefusal(w, principal, d.Name, err)
	}
	w.mu.Lock()
	w.received++
	w.mu.Unlock()
	s.site.Logger.Info("file received from device", "way", w.name, "station", principal.Name, "id", receipt.ID, "duplicate", receipt.Duplicate)
	s.latest.add(UploadAttempt{At: time.Now().UTC(), Way: w.name, Station: principal.Name, Key: principal.ID, Name: d.Name, Document: receipt.ID})
	return receipt, nil
}

// recordRefusal records that an upload from a scanner or copier was refused because of err, and returns err. w is
// the server that received the upload, principal is the device, and name is the file name. The refusal is counted,
// logged and added to the list of recent uploads, for troubleshooting.
func (s *Stations) recordRefusal(w *protocolServer, principal auth.Principal, name string, err error) error {
	w.mu.Lock()
	w.refused++
	w.mu.Unlock()
	s.site.Logger.Warn("upload from device refused", "way", w.name, "station", principal.Name, "error", err)
	s.latest.add(UploadAttempt{At: time.Now().UTC(), Way: w.name, Station: principal.Name, Key: principal.ID, Name: name, Refused: panelMessage(err)})
	return err
}

// recordRefusalFrom counts and logs a refused upload from an unauthenticated device, identified by its address,
// and returns err.
func (s *Stations) recordRefusalFrom(w *protocolServer, from net.Addr, err error) error {
	return s.recordRefusal(w, auth.Principal{Name: peerHost(from)}, "", err)
}

// signIn authenticates a scanner or copier by its login name and password, and checks that it may submit
// documents. w is the server that the device connected to, and from is the device's address.
func (s *Stations) signIn(ctx context.Context, w *protocolServer, name, password string, from net.Addr) (auth.Principal, error) {
	principal, err := s.site.Deliver.Auth.CheckStation(ctx, name, password, peerHost(from))
	if err == nil && !principal.May(auth.Submit) {
		err = doc.Errorf(doc.Forbidden, "this account may not upload documents")
	}
	if err != nil {
		return auth.Principal{}, s.recordRefusalFrom(w, from, err)
	}
	return principal, nil
}

// panelMessage formats err as one line of ASCII for a device's display. It hides the details of internal errors.
func panelMessage(err error) string {
	var docErr *doc.Error
	if !errors.As(err, &docErr) || docErr.Code == doc.Internal {
		return "Recto cannot accept files at the moment: try again later"
	}
	return strings.Map(func(c rune) rune {
		if c < ' ' || c > '~' {
			return ' '
		}
		return c
	}, strings.ReplaceAll(docErr.Message, "…", "..."))
}

// isRetryable reports whether a delivery that failed with err may succeed if repeated.
func isRetryable(err error) bool {
	return !slices.Contains([]doc.Code{doc.Invalid, doc.TooLarge, doc.Conflict, doc.Forbidden, doc.Unauthorized}, doc.CodeOf(err))
}

// allowsPlaintext reports whether an unencrypted connection from this address is accepted: always from loopback,
// and from private networks if Listen.Plain is set.
func (s *Stations) allowsPlaintext(from net.Addr) bool {
	at, err := netip.ParseAddrPort(from.String())
	if err != nil {
		return false
	}
	ip := at.Addr().Unmap()
	return ip.IsLoopback() || s.site.Deliver.Listen.Plain && (ip.IsPrivate() || ip.IsLinkLocalUnicast())
}

// peerHost returns a peer's IP address without the port.
func peerHost(a net.Addr) string {
	h, _, err := net.SplitHostPort(a.String())
	if err != nil {
		return a.String()
	}
	return h
}

// deliveryTarget is the document type and priority selected by a folder name or by the local part of an e-mail
// address.
type deliveryTarget struct {
	kind     string // document type; empty to detect it
	priority doc.Priority
}

// genericTargetNames are the folder and mailbox names that select no document type.
var genericTargetNames = []string{"", "scan", "scans", "recto", "documents", "inbox", "postmaster"}

var priorities = map[string]doc.Priority{"": "", "first": doc.High, "last": doc.Batch}

// parseTarget returns the document type and priority that a device selects through the name of its upload folder
// or e-mail recipient. For example, "invoice" and "invoices" both select the type invoice. The suffix "+first" or
// "+last" sets the priority. A generic name such as "scan" selects no type.
func (s *Stations) parseTarget(ctx context.Context, name string) (p deliveryTarget, err error) {
	name, suffix, _ := strings.Cut(strings.ToLower(strings.TrimSpace(name)), "+")
	p.priority = priorities[suffix]
	if _, ok := priorities[suffix]; !ok {
		return p, doc.Errorf(doc.Invalid, "unknown suffix +%s: use +first or +last", suffix)
	}
	if slices.Contains(genericTargetNames, name) {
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

// isLocalDomain reports whether mail to domain is addressed to this node. Recto does not relay mail for other
// domains.
func (s *Stations) isLocalDomain(domain string) bool {
	domain = strings.ToLower(strings.Trim(domain, "[]"))
	first, _, _ := strings.Cut(domain, ".")
	self, _ := os.Hostname() // empty on error
	_, parseErr := netip.ParseAddr(strings.TrimPrefix(domain, "ipv6:"))
	return parseErr == nil || slices.Contains([]string{"", "recto", "localhost"}, first) || self != "" && strings.EqualFold(domain, self) ||
		s.site.Deliver.Listen.Host != "" && strings.EqualFold(domain, s.site.Deliver.Listen.Host)
}

// UploadAttempt records a device's attempt to deliver a file, whether accepted or refused.
type UploadAttempt struct {
	At  time.Time `json:"at"`
	Way string    `json:"way"` // protocol: smtp, sftp or ftp
	// Station is the device's name, and Key the ID of its API key.
	Station string `json:"station"`
	Key     string `json:"key"`
	// Name is the file name.
	Name     string `json:"name"`
	Document doc.ID `json:"document,omitempty"`
	Refused  string `json:"refused,omitempty"` // error message sent to the device
}

// recentArrivals holds the latest delivery attempts on this node, newest first.
type recentArrivals struct {
	mu   sync.Mutex
	list []UploadAttempt
}

const maxRecentArrivals = 100

// add records an upload attempt as the newest, dropping the oldest beyond maxRecentArrivals.
func (l *recentArrivals) add(a UploadAttempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list = append([]UploadAttempt{a}, l.list[:min(len(l.list), maxRecentArrivals-1)]...)
}

// find returns the newest matching arrival, or nil.
func (l *recentArrivals) find(matches func(UploadAttempt) bool) *UploadAttempt {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i := slices.IndexFunc(l.list, matches); i >= 0 {
		return new(l.list[i])
	}
	return nil
}

// all returns a copy of the recent upload attempts, newest first.
func (l *recentArrivals) all() []UploadAttempt {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.list)
}
