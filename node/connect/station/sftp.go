package station

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync"

	"github.com/pkg/sftp"
	"golang.org/x/crypto/ssh"

	"github.com/recto-edge/recto/node/auth"
)

// serveSFTP serves SFTP on l until l is closed.
func (s *Stations) serveSFTP(ctx context.Context, l *connListener) error {
	config, err := s.sshConfig(ctx)
	if err != nil {
		return err
	}
	var open sync.WaitGroup
	defer open.Wait()
	for {
		c, err := l.Accept()
		if err != nil {
			return err // after the open sessions have ended
		}
		open.Go(func() {
			defer c.Close()
			if err := s.serveSSHConn(ctx, *config, unwrapConn(c)); err != nil && !errors.Is(err, io.EOF) {
				s.site.Logger.Debug("device connection ended with an error", "way", "sftp", "from", peerHost(c.RemoteAddr()), "error", err)
			}
		})
	}
}

// sshConfig returns the SSH server configuration. All nodes use the same host keys so that an address can move
// between them.
func (s *Stations) sshConfig(ctx context.Context) (*ssh.ServerConfig, error) {
	c := &ssh.ServerConfig{ServerVersion: "SSH-2.0-Recto"}
	for name, generate := range map[string]func() (any, error){
		"ecdsa": func() (any, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) },
		"rsa":   func() (any, error) { return rsa.GenerateKey(rand.Reader, 3072) }, // some devices support only RSA
	} {
		signer, err := s.hostKey(ctx, name, generate)
		if err != nil {
			return nil, err
		}
		c.AddHostKey(signer)
	}
	if s.site.Deliver.Listen.OldCiphers {
		supported, legacy := ssh.SupportedAlgorithms(), ssh.InsecureAlgorithms()
		c.KeyExchanges, c.Ciphers, c.MACs = slices.Concat(supported.KeyExchanges, legacy.KeyExchanges), slices.Concat(supported.Ciphers, legacy.Ciphers), slices.Concat(supported.MACs, legacy.MACs)
	}
	return c, nil
}

// hostKey returns the cluster's SSH host key of the given name, generating it on first use.
func (s *Stations) hostKey(ctx context.Context, name string, generate func() (any, error)) (ssh.Signer, error) {
	raw, err := s.sharedHostKey(ctx, name, func() ([]byte, error) {
		key, err := generate()
		if err != nil {
			return nil, err
		}
		return encodePrivateKeyPEM(key)
	})
	if err != nil {
		return nil, err
	}
	return ssh.ParsePrivateKey(raw)
}

// serveSSHConn authenticates one SSH connection and serves its SFTP subsystem requests. It rejects all other
// requests.
func (s *Stations) serveSSHConn(ctx context.Context, config ssh.ServerConfig, l *deviceConn) error {
	w := s.serverFor("sftp")
	var principal auth.Principal
	check := func(c ssh.ConnMetadata, password string) (*ssh.Permissions, error) {
		l.setIdleTimeout(idleTimeout) // password checks are queued, so the device may have to wait
		p, err := s.signIn(ctx, w, c.User(), password, c.RemoteAddr())
		if err != nil {
			l.setIdleTimeout(preAuthTimeout)
			return nil, err
		}
		principal = p
		return nil, nil
	}
	config.PasswordCallback = func(c ssh.ConnMetadata, password []byte) (*ssh.Permissions, error) { return check(c, string(password)) }
	config.KeyboardInteractiveCallback = func(c ssh.ConnMetadata, ask ssh.KeyboardInteractiveChallenge) (*ssh.Permissions, error) {
		answers, err := ask("", "", []string{"Password: "}, []bool{false})
		if err != nil || len(answers) != 1 {
			return nil, errors.Join(errors.New("no password"), err)
		}
		return check(c, answers[0])
	}
	c, channels, requests, err := ssh.NewServerConn(l, &config)
	if errors.As(err, new(*ssh.AlgorithmNegotiationError)) {
		return s.recordRefusalFrom(w, l.RemoteAddr(), errNoCommonCipher)
	}
	if err != nil {
		return err
	}
	defer c.Close()
	l.markAuthenticated()
	var open sync.WaitGroup
	defer open.Wait()
	open.Go(func() { ssh.DiscardRequests(requests) })
	for offered := range channels {
		if offered.ChannelType() != "session" {
			_ = offered.Reject(ssh.UnknownChannelType, "Recto accepts only SFTP uploads")
			continue
		}
		channel, channelReqs, err := offered.Accept()
		if err != nil {
			return err
		}
		open.Go(func() {
			defer channel.Close()
			for r := range channelReqs {
				isSFTP := r.Type == "subsystem" && len(r.Payload) > 4 && string(r.Payload[4:]) == "sftp"
				if err := r.Reply(isSFTP, nil); err != nil {
					return
				}
				if isSFTP {
					open.Go(func() { ssh.DiscardRequests(channelReqs) })
					s.serveSFTPChannel(ctx, w, principal, l, channel)
					return
				}
			}
		})
	}
	return nil
}

// serveSFTPChannel serves SFTP uploads on one SSH channel until the client ends the session. w is the SFTP server,
// principal is the signed-in scanner or copier, and l is that device's connection.
func (s *Stations) serveSFTPChannel(ctx context.Context, w *protocolServer, principal auth.Principal, l *deviceConn, channel ssh.Channel) {
	t := s.newUploadFS(ctx, w, principal, l)
	defer t.closeSession()
	h := sftpFS{t}
	err := sftp.NewRequestServer(channel, sftp.Handlers{FileGet: h, FilePut: h, FileCmd: h, FileList: h}).Serve()
	status := struct{ Code uint32 }{}
	if err != nil && !errors.Is(err, io.EOF) {
		status.Code = 1
	}
	_, _ = channel.SendRequest("exit-status", false, ssh.Marshal(status)) // the client may already be gone
}

// sftpFS adapts an uploadFS to the SFTP library's handler interfaces.
type sftpFS struct{ *uploadFS }

// toDeviceError replaces err with an error whose message suits a device's display. It returns nil and
// fs.ErrNotExist unchanged.
func toDeviceError(err error) error {
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.New(panelMessage(err))
}

// sftpFile wraps an upload and converts its errors with toDeviceError.
type sftpFile struct{ *upload }

// WriteAt implements io.WriterAt.
func (f sftpFile) WriteAt(b []byte, off int64) (int, error) {
	n, err := f.upload.WriteAt(b, off)
	return n, toDeviceError(err)
}

// Close implements io.Closer.
func (f sftpFile) Close() error { return toDeviceError(f.upload.Close()) }

// Filewrite opens a file for an SFTP upload, resuming an unfinished one unless the client requests truncation.
func (t sftpFS) Filewrite(r *sftp.Request) (io.WriterAt, error) {
	f, err := t.create(r.Filepath, !r.Pflags().Trunc)
	if err != nil {
		return nil, toDeviceError(err)
	}
	return sftpFile{f}, nil
}

// Fileread refuses all SFTP downloads.
func (sftpFS) Fileread(*sftp.Request) (io.ReaderAt, error) {
	return nil, sftp.ErrSSHFxPermissionDenied
}

// Filecmd handles the SFTP commands that rename and remove files and create folders. It ignores Setstat and Rmdir,
// and rejects all others.
func (t sftpFS) Filecmd(r *sftp.Request) error {
	switch r.Method {
	case "Rename", "PosixRename":
		return toDeviceError(t.rename(r.Filepath, r.Target))
	case "Remove":
		return toDeviceError(t.remove(r.Filepath))
	case "Mkdir":
		t.mkdir(r.Filepath)
		return nil
	case "Setstat", "Rmdir":
		return nil
	}
	return sftp.ErrSSHFxOpUnsupported
}

// Filelist answers an SFTP request to list a folder or to stat a file.
func (t sftpFS) Filelist(r *sftp.Request) (sftp.ListerAt, error) {
	if r.Method == "List" {
		return fileList(t.list(r.Filepath)), nil
	}
	one, err := t.stat(r.Filepath)
	if err != nil {
		return nil, err
	}
	return fileList{one}, nil
}

// fileList is the result of an SFTP listing or stat request. It implements sftp.ListerAt.
type fileList []os.FileInfo

// ListAt copies the entries from index offset onwards into dst and returns their number, with io.EOF if they do
// not fill dst.
func (e fileList) ListAt(dst []os.FileInfo, offset int64) (int, error) {
	if offset >= int64(len(e)) {
		return 0, io.EOF
	}
	n := copy(dst, e[offset:])
	if n < len(dst) {
		return n, io.EOF
	}
	return n, nil
}
