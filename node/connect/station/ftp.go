package station

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	ftp "github.com/fclairamb/ftpserverlib"
	"github.com/spf13/afero"

	"github.com/recto-edge/recto/node/doc"
)

// serveOldFiles takes files by FTP: encrypted, and plain where that is allowed.
func (s *Stations) serveOldFiles(ctx context.Context, l *lines) error {
	encrypted, err := s.certificate(ctx, s.way("ftp"))
	if err != nil {
		return err
	}
	d := &ftpDriver{s: s, w: s.way("ftp"), ctx: ctx, l: l, tls: encrypted}
	server := ftp.NewFtpServer(d)
	if err := server.Listen(); err != nil {
		return err
	}
	err = server.Serve()
	d.open.Wait()
	if err == nil {
		err = net.ErrClosed
	}
	return err
}

// ftpDriver is the server as the library wants it.
type ftpDriver struct {
	s    *Stations
	w    *way
	ctx  context.Context
	l    *lines
	tls  *tls.Config
	open sync.WaitGroup // connections

	mu    sync.Mutex
	trays map[uint32]*tray
}

// GetSettings implements ftp.MainDriver.
func (d *ftpDriver) GetSettings() (*ftp.Settings, error) {
	listen := d.s.site.Deliver.Listen
	out := &ftp.Settings{
		Listener: d.l, Banner: "Recto takes documents", DefaultTransferType: ftp.TransferTypeBinary, IdleTimeout: int(silence.Seconds()),
		DisableActiveMode: true, // it opens no connections
	}
	if ip := net.ParseIP(listen.Host); ip != nil && ip.To4() != nil {
		out.PublicHost = listen.Host
	}
	if from, to := listen.Passive(); from > 0 {
		out.PassiveTransferPortRange = &ftp.PortRange{Start: from, End: to}
	}
	return out, nil
}

// GetTLSConfig implements ftp.MainDriver.
func (d *ftpDriver) GetTLSConfig() (*tls.Config, error) { return d.tls, nil }

// ClientConnected implements ftp.MainDriver.
func (d *ftpDriver) ClientConnected(c ftp.ClientContext) (string, error) {
	d.open.Add(1)
	if !d.s.mayRead(c.RemoteAddr()) {
		return "Recto takes documents", c.SetTLSRequirement(ftp.MandatoryEncryption)
	}
	return "Recto takes documents", nil
}

// ClientDisconnected implements ftp.MainDriver.
func (d *ftpDriver) ClientDisconnected(c ftp.ClientContext) {
	d.mu.Lock()
	t := d.trays[c.ID()]
	delete(d.trays, c.ID())
	d.mu.Unlock()
	if t != nil {
		if last := c.GetLastCommand(); last == "PORT" || last == "EPRT" { // the library refused it
			_ = d.s.refused(d.w, t.who, "", errActive)
		}
		t.end()
	}
	d.open.Done()
}

var errActive = &doc.Error{Code: doc.Invalid, Message: "active FTP is not possible: switch on passive mode (PASV) in the device"}

// PreAuthUser implements ftp.MainDriverExtensionUserVerifier.
func (d *ftpDriver) PreAuthUser(c ftp.ClientContext, _ string) error {
	if c.HasTLSForControl() || d.s.mayRead(c.RemoteAddr()) {
		return nil
	}
	return said(d.s.turnedAway(d.w, c.RemoteAddr(), errEncrypt))
}

// AuthUser implements ftp.MainDriver.
func (d *ftpDriver) AuthUser(c ftp.ClientContext, name, password string) (ftp.ClientDriver, error) {
	who, err := d.s.signIn(d.ctx, d.w, name, password, c.RemoteAddr())
	if err != nil {
		return nil, said(err)
	}
	l := d.l.of(c.RemoteAddr())
	if l == nil {
		return nil, net.ErrClosed
	}
	l.known()
	t := d.s.newTray(d.ctx, d.w, who, l)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.trays == nil {
		d.trays = map[uint32]*tray{}
	}
	d.trays[c.ID()] = t
	return ftpTray{t}, nil
}

// WrapPassiveListener implements ftp.MainDriverExtensionPassiveWrapper: a device that falls silent holds nothing
// for ever, and a stop ends all.
func (d *ftpDriver) WrapPassiveListener(l net.Listener) (net.Listener, error) {
	return passive{l, d.ctx}, nil
}

type passive struct {
	net.Listener
	ctx context.Context
}

// Accept implements net.Listener.
func (p passive) Accept() (net.Conn, error) {
	c, err := p.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &dataLine{Conn: c, stop: context.AfterFunc(p.ctx, func() { _ = c.Close() })}, nil
}

// dataLine is the connection that a file comes over.
type dataLine struct {
	net.Conn
	stop func() bool
}

// Read implements net.Conn.
func (c *dataLine) Read(p []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(silence)); err != nil {
		return 0, err
	}
	return c.Conn.Read(p)
}

// Close implements net.Conn.
func (c *dataLine) Close() error {
	c.stop()
	return c.Conn.Close()
}

// ftpTray is a tray as the library wants it: a file system, of which it uses what is below.
type ftpTray struct{ *tray }

// ftpFile is a file that is being written.
type ftpFile struct{ *incoming }

// refusedFTP gives an error with the code that the protocol has for it.
func refusedFTP(err error) error {
	if code := doc.CodeOf(err); code == doc.Full || code == doc.TooLarge {
		return codedFTP{panel(err)}
	}
	return said(err)
}

// codedFTP is 552 for the library.
type codedFTP struct{ text string }

func (e codedFTP) Error() string        { return e.text }
func (e codedFTP) Is(target error) bool { return target == ftp.ErrStorageExceeded }

// GetHandle implements ftp.ClientDriverExtentionFileTransfer.
func (t ftpTray) GetHandle(name string, flags int, offset int64) (ftp.FileTransfer, error) {
	if flags&os.O_WRONLY == 0 {
		return nil, errors.New("files can be delivered here, not fetched")
	}
	f, err := t.create(name, flags&os.O_APPEND != 0 || offset > 0)
	if err != nil {
		return nil, refusedFTP(err)
	}
	return ftpFile{f}, nil
}

// Write implements io.Writer. What comes after a failure is read and dropped: a device whose connection is cut never
// hears why.
func (f ftpFile) Write(b []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.write(b, f.at)
	f.at += int64(n)
	if err != nil && f.dropped < f.tray.s.site.Deliver.MaxBytes {
		f.dropped += int64(len(b))
		return len(b), nil
	}
	return n, refusedFTP(err)
}

// Read implements io.Reader.
func (ftpFile) Read([]byte) (int, error) { return 0, io.EOF }

// Seek implements io.Seeker.
func (f ftpFile) Seek(to int64, _ int) (int64, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if to > f.size {
		return 0, errors.New("nothing was kept of this file: send it from its beginning")
	}
	f.at = to
	return to, nil
}

// tellsItsEnd are endings of files whose format says whether they are whole.
var tellsItsEnd = []string{".pdf", ".tif", ".tiff", ".jpg", ".jpeg", ".png"}

// Close implements io.Closer. The end of the data is the end of a connection: when the device has ended the other
// one as well, it gave up, or it waits for no answer.
func (f ftpFile) Close() error {
	if f.tray.line.over() && !slices.Contains(tellsItsEnd, strings.ToLower(path.Ext(f.name))) {
		f.TransferError(io.ErrUnexpectedEOF)
	}
	return refusedFTP(f.incoming.Close())
}

// ReadDir implements ftp.ClientDriverExtensionFileList.
func (t ftpTray) ReadDir(name string) ([]os.FileInfo, error) { return t.list(name), nil }

// AllocateSpace implements ftp.ClientDriverExtensionAllocate.
func (t ftpTray) AllocateSpace(size int) error {
	if room, err := t.s.site.Deliver.Room(); err == nil && room < int64(size) {
		return codedFTP{"the disk of Recto is full"}
	}
	return nil
}

func (t ftpTray) Stat(name string) (os.FileInfo, error)               { return t.stat(name) }
func (t ftpTray) Rename(from, to string) error                        { return refusedFTP(t.rename(from, to)) }
func (t ftpTray) Remove(name string) error                            { return said(t.remove(name)) }
func (ftpTray) RemoveAll(string) error                                { return nil }
func (ftpTray) RemoveDir(string) error                                { return nil }
func (t ftpTray) Mkdir(name string, _ os.FileMode) error              { t.mkdir(name); return nil }
func (t ftpTray) MkdirAll(name string, _ os.FileMode) error           { t.mkdir(name); return nil }
func (ftpTray) Chmod(string, os.FileMode) error                       { return nil }
func (ftpTray) Chown(string, int, int) error                          { return nil }
func (ftpTray) Chtimes(string, time.Time, time.Time) error            { return nil }
func (ftpTray) Name() string                                          { return "tray" }
func (ftpTray) Create(string) (afero.File, error)                     { return nil, errUnused }
func (ftpTray) Open(string) (afero.File, error)                       { return nil, errUnused }
func (ftpTray) OpenFile(string, int, os.FileMode) (afero.File, error) { return nil, errUnused }

// errUnused is for calls that the library does not make, as GetHandle and ReadDir are there.
var errUnused = errors.New("not possible here")
