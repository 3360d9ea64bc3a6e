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

// serveFTP runs the FTP server for uploads from scanners and copiers on l, until l is closed. It requires TLS,
// except from addresses that are allowed to connect unencrypted.
func (s *Stations) serveFTP(ctx context.Context, l *connListener) error {
	tlsCfg, err := s.serverTLSConfig(ctx, s.serverFor("ftp"))
	if err != nil {
		return err
	}
	d := &ftpDriver{s: s, w: s.serverFor("ftp"), ctx: ctx, l: l, tls: tlsCfg}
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

// ftpDriver implements ftp.MainDriver for the FTP server.
type ftpDriver struct {
	s    *Stations
	w    *protocolServer
	ctx  context.Context
	l    *connListener
	tls  *tls.Config
	open sync.WaitGroup // connections

	mu          sync.Mutex
	filesystems map[uint32]*uploadFS
}

// GetSettings returns the FTP server's settings: passive mode only, with the configured public host and port
// range.
func (d *ftpDriver) GetSettings() (*ftp.Settings, error) {
	listen := d.s.site.Deliver.Listen
	out := &ftp.Settings{
		Listener: d.l, Banner: "Recto document upload", DefaultTransferType: ftp.TransferTypeBinary, IdleTimeout: int(idleTimeout.Seconds()),
		DisableActiveMode: true, // the server never dials out
	}
	if ip := net.ParseIP(listen.Host); ip != nil && ip.To4() != nil {
		out.PublicHost = listen.Host
	}
	if from, to := listen.PassivePortRange(); from > 0 {
		out.PassiveTransferPortRange = &ftp.PortRange{Start: from, End: to}
	}
	return out, nil
}

// GetTLSConfig implements ftp.MainDriver.
func (d *ftpDriver) GetTLSConfig() (*tls.Config, error) { return d.tls, nil }

// ClientConnected returns the greeting for a new FTP client, and requires TLS unless the client's address may use
// plain text.
func (d *ftpDriver) ClientConnected(c ftp.ClientContext) (string, error) {
	d.open.Add(1)
	if !d.s.allowsPlaintext(c.RemoteAddr()) {
		return "Recto document upload", c.SetTLSRequirement(ftp.MandatoryEncryption)
	}
	return "Recto document upload", nil
}

// ClientDisconnected ends an FTP client's upload session. Active FTP mode is not supported, so if the client's
// last command requested it, the attempt is recorded as a refused upload to help with troubleshooting.
func (d *ftpDriver) ClientDisconnected(c ftp.ClientContext) {
	d.mu.Lock()
	t := d.filesystems[c.ID()]
	delete(d.filesystems, c.ID())
	d.mu.Unlock()
	if t != nil {
		if last := c.GetLastCommand(); last == "PORT" || last == "EPRT" { // the library refused active mode
			_ = d.s.recordRefusal(d.w, t.who, "", errActiveFTP)
		}
		t.closeSession()
	}
	d.open.Done()
}

var errActiveFTP = &doc.Error{Code: doc.Invalid, Message: "active FTP is not supported: switch on passive mode (PASV) in the device"}

// PreAuthUser rejects an FTP sign-in before the password is sent, if the connection is unencrypted and the
// client's address may not use plain text.
func (d *ftpDriver) PreAuthUser(c ftp.ClientContext, _ string) error {
	if c.HasTLSForControl() || d.s.allowsPlaintext(c.RemoteAddr()) {
		return nil
	}
	return toDeviceError(d.s.recordRefusalFrom(d.w, c.RemoteAddr(), errTLSRequired))
}

// AuthUser authenticates a scanner or copier by user name and password, and returns the virtual file system to
// which it uploads.
func (d *ftpDriver) AuthUser(c ftp.ClientContext, name, password string) (ftp.ClientDriver, error) {
	principal, err := d.s.signIn(d.ctx, d.w, name, password, c.RemoteAddr())
	if err != nil {
		return nil, toDeviceError(err)
	}
	l := d.l.connByPeer(c.RemoteAddr())
	if l == nil {
		return nil, net.ErrClosed
	}
	l.markAuthenticated()
	t := d.s.newUploadFS(d.ctx, d.w, principal, l)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.filesystems == nil {
		d.filesystems = map[uint32]*uploadFS{}
	}
	d.filesystems[c.ID()] = t
	return ftpFS{t}, nil
}

// WrapPassiveListener implements ftp.MainDriverExtensionPassiveWrapper. Data connections time out when idle and
// are closed when the server stops.
func (d *ftpDriver) WrapPassiveListener(l net.Listener) (net.Listener, error) {
	return passiveListener{l, d.ctx}, nil
}

// passiveListener is a passive-mode FTP listener whose connections are closed when ctx is cancelled.
type passiveListener struct {
	net.Listener
	ctx context.Context
}

// Accept implements net.Listener.
func (p passiveListener) Accept() (net.Conn, error) {
	c, err := p.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &dataConn{Conn: c, stop: context.AfterFunc(p.ctx, func() { _ = c.Close() })}, nil
}

// dataConn is an FTP data connection with an idle timeout on reads.
type dataConn struct {
	net.Conn
	// stop cancels the automatic closing of the connection at shutdown.
	stop func() bool
}

// Read implements net.Conn.
func (c *dataConn) Read(p []byte) (int, error) {
	if err := c.SetReadDeadline(time.Now().Add(idleTimeout)); err != nil {
		return 0, err
	}
	return c.Conn.Read(p)
}

// Close implements net.Conn.
func (c *dataConn) Close() error {
	c.stop()
	return c.Conn.Close()
}

// ftpFS adapts an uploadFS to the FTP library's file system interface.
type ftpFS struct{ *uploadFS }

// ftpFile adapts an upload to the FTP library's file interface.
type ftpFile struct{ *upload }

// toFTPError converts err for the FTP library: reply 552 for a full disk or an oversized file, otherwise a message
// for the device's display.
func toFTPError(err error) error {
	if code := doc.CodeOf(err); code == doc.Full || code == doc.TooLarge {
		return storageExceededError{panelMessage(err)}
	}
	return toDeviceError(err)
}

// storageExceededError makes the FTP library send reply 552 with a custom text.
type storageExceededError struct{ text string }

func (e storageExceededError) Error() string        { return e.text }
func (e storageExceededError) Is(target error) bool { return target == ftp.ErrStorageExceeded }

// GetHandle opens the named file for an FTP upload, resuming it if flags or offset request that. Downloads are
// refused.
func (t ftpFS) GetHandle(name string, flags int, offset int64) (ftp.FileTransfer, error) {
	if flags&os.O_WRONLY == 0 {
		return nil, errors.New("files can only be uploaded here, not downloaded")
	}
	f, err := t.create(name, flags&os.O_APPEND != 0 || offset > 0)
	if err != nil {
		return nil, toFTPError(err)
	}
	return ftpFile{f}, nil
}

// Write implements io.Writer. After a failure it discards further data, up to the size limit, because a device
// whose connection is cut would never receive the error message.
func (f ftpFile) Write(b []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.write(b, f.offset)
	f.offset += int64(n)
	if err != nil && f.dropped < f.tray.s.site.Deliver.MaxBytes {
		f.dropped += int64(len(b))
		return len(b), nil
	}
	return n, toFTPError(err)
}

// Read always returns io.EOF, because uploads cannot be read back.
func (ftpFile) Read([]byte) (int, error) { return 0, io.EOF }

// Seek sets the offset at which an FTP upload resumes. It fails if the offset is beyond the data received so far.
func (f ftpFile) Seek(to int64, _ int) (int64, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if to > f.size {
		return 0, errors.New("this upload cannot be resumed: send the file from the beginning")
	}
	f.offset = to
	return to, nil
}

// selfDelimitingExts are the extensions of file formats in which truncation can be detected.
var selfDelimitingExts = []string{".pdf", ".tif", ".tiff", ".jpg", ".jpeg", ".png"}

// Close finishes an FTP upload and submits the file as a document. FTP marks the end of a file only by closing the
// data connection, which an aborting device does too. So if the device has also closed the control connection, the
// file is accepted only if it has a format in which truncation can be detected.
func (f ftpFile) Close() error {
	if f.tray.line.isDisconnected() && !slices.Contains(selfDelimitingExts, strings.ToLower(path.Ext(f.name))) {
		f.TransferError(io.ErrUnexpectedEOF)
	}
	return toFTPError(f.upload.Close())
}

// ReadDir lists a folder of the virtual upload file system for an FTP client.
func (t ftpFS) ReadDir(name string) ([]os.FileInfo, error) { return t.list(name), nil }

// AllocateSpace handles the FTP command ALLO: it returns an error if fewer than size bytes are free.
func (t ftpFS) AllocateSpace(size int) error {
	if free, err := t.s.site.Deliver.Room(); err == nil && free < int64(size) {
		return storageExceededError{"the disk of Recto is full"}
	}
	return nil
}

// Stat returns information about a file or folder of the virtual upload file system.
func (t ftpFS) Stat(name string) (os.FileInfo, error) { return t.stat(name) }

// Rename renames an uploaded file, and submits it as a document if it was waiting for its final name.
func (t ftpFS) Rename(from, to string) error { return toFTPError(t.rename(from, to)) }

// Remove deletes a file from the FTP listing. A document that was already submitted is not affected.
func (t ftpFS) Remove(name string) error { return toDeviceError(t.remove(name)) }

// RemoveAll does nothing and reports success.
func (ftpFS) RemoveAll(string) error { return nil }

// RemoveDir does nothing and reports success.
func (ftpFS) RemoveDir(string) error { return nil }

// Mkdir creates a folder in the virtual upload file system.
func (t ftpFS) Mkdir(name string, _ os.FileMode) error { t.mkdir(name); return nil }

// MkdirAll creates a folder in the virtual upload file system.
func (t ftpFS) MkdirAll(name string, _ os.FileMode) error { t.mkdir(name); return nil }

// Chmod does nothing and reports success.
func (ftpFS) Chmod(string, os.FileMode) error { return nil }

// Chown does nothing and reports success.
func (ftpFS) Chown(string, int, int) error { return nil }

// Chtimes does nothing and reports success.
func (ftpFS) Chtimes(string, time.Time, time.Time) error { return nil }

// Name returns a fixed name for the file system. It implements afero.Fs.
func (ftpFS) Name() string { return "tray" }

// Create always fails. It exists only to implement afero.Fs; uploads use GetHandle.
func (ftpFS) Create(string) (afero.File, error) { return nil, errUnused }

// Open always fails. It exists only to implement afero.Fs.
func (ftpFS) Open(string) (afero.File, error) { return nil, errUnused }

// OpenFile always fails. It exists only to implement afero.Fs; uploads use GetHandle.
func (ftpFS) OpenFile(string, int, os.FileMode) (afero.File, error) { return nil, errUnused }

// errUnused is returned by methods that the library never calls because GetHandle and ReadDir are implemented.
var errUnused = errors.New("operation not supported")
