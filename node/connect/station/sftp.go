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

// serveFiles takes files by SFTP.
func (s *Stations) serveFiles(ctx context.Context, l *lines) error {
	config, err := s.sshConfig(ctx)
	if err != nil {
		return err
	}
	var open sync.WaitGroup
	defer open.Wait()
	for {
		c, err := l.Accept()
		if err != nil {
			return err // once those that are there have ended
		}
		open.Go(func() {
			defer c.Close()
			if err := s.session(ctx, *config, lineOf(c)); err != nil && !errors.Is(err, io.EOF) {
				s.site.Logger.Debug("a device ended its connection", "way", "sftp", "from", host(c.RemoteAddr()), "error", err)
			}
		})
	}
}

// sshConfig has the keys by which devices know this site: all members have the same, so that an address can move.
func (s *Stations) sshConfig(ctx context.Context) (*ssh.ServerConfig, error) {
	c := &ssh.ServerConfig{ServerVersion: "SSH-2.0-Recto"}
	for name, generate := range map[string]func() (any, error){
		"ecdsa": func() (any, error) { return ecdsa.GenerateKey(elliptic.P256(), rand.Reader) },
		"rsa":   func() (any, error) { return rsa.GenerateKey(rand.Reader, 3072) }, // some devices know no other
	} {
		signer, err := s.hostKey(ctx, name, generate)
		if err != nil {
			return nil, err
		}
		c.AddHostKey(signer)
	}
	if s.site.Deliver.Listen.OldCiphers {
		now, old := ssh.SupportedAlgorithms(), ssh.InsecureAlgorithms()
		c.KeyExchanges, c.Ciphers, c.MACs = slices.Concat(now.KeyExchanges, old.KeyExchanges), slices.Concat(now.Ciphers, old.Ciphers), slices.Concat(now.MACs, old.MACs)
	}
	return c, nil
}

func (s *Stations) hostKey(ctx context.Context, name string, generate func() (any, error)) (ssh.Signer, error) {
	raw, err := s.shared(ctx, name, func() ([]byte, error) {
		key, err := generate()
		if err != nil {
			return nil, err
		}
		return keyText(key)
	})
	if err != nil {
		return nil, err
	}
	return ssh.ParsePrivateKey(raw)
}

// session serves one connection.
func (s *Stations) session(ctx context.Context, config ssh.ServerConfig, l *line) error {
	w := s.way("sftp")
	var who auth.Principal
	check := func(c ssh.ConnMetadata, password string) (*ssh.Permissions, error) {
		l.grant(silence) // the device waits for us, and for all whose passwords are checked before its own
		p, err := s.signIn(ctx, w, c.User(), password, c.RemoteAddr())
		if err != nil {
			l.grant(stranger)
			return nil, err
		}
		who = p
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
		return s.turnedAway(w, l.RemoteAddr(), errOld)
	}
	if err != nil {
		return err
	}
	defer c.Close()
	l.known()
	var open sync.WaitGroup
	defer open.Wait()
	open.Go(func() { ssh.DiscardRequests(requests) })
	for offered := range channels {
		if offered.ChannelType() != "session" {
			_ = offered.Reject(ssh.UnknownChannelType, "Recto takes files by SFTP and nothing else")
			continue
		}
		channel, asked, err := offered.Accept()
		if err != nil {
			return err
		}
		open.Go(func() {
			defer channel.Close()
			for r := range asked {
				files := r.Type == "subsystem" && len(r.Payload) > 4 && string(r.Payload[4:]) == "sftp"
				if err := r.Reply(files, nil); err != nil {
					return
				}
				if files {
					open.Go(func() { ssh.DiscardRequests(asked) })
					s.files(ctx, w, who, l, channel)
					return
				}
			}
		})
	}
	return nil
}

// files serves the files of a connection.
func (s *Stations) files(ctx context.Context, w *way, who auth.Principal, l *line, channel ssh.Channel) {
	t := s.newTray(ctx, w, who, l)
	defer t.end()
	h := sftpTray{t}
	err := sftp.NewRequestServer(channel, sftp.Handlers{FileGet: h, FilePut: h, FileCmd: h, FileList: h}).Serve()
	status := struct{ Code uint32 }{}
	if err != nil && !errors.Is(err, io.EOF) {
		status.Code = 1
	}
	_, _ = channel.SendRequest("exit-status", false, ssh.Marshal(status)) // for those that still listen
}

// sftpTray is a tray as the library wants it.
type sftpTray struct{ *tray }

// said gives an error as the device shows it.
func said(err error) error {
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.New(panel(err))
}

// sftpFile says errors in the words of a panel.
type sftpFile struct{ *incoming }

// WriteAt implements io.WriterAt.
func (f sftpFile) WriteAt(b []byte, at int64) (int, error) {
	n, err := f.incoming.WriteAt(b, at)
	return n, said(err)
}

// Close implements io.Closer.
func (f sftpFile) Close() error { return said(f.incoming.Close()) }

// Filewrite implements sftp.FileWriter.
func (t sftpTray) Filewrite(r *sftp.Request) (io.WriterAt, error) {
	f, err := t.create(r.Filepath, !r.Pflags().Trunc)
	if err != nil {
		return nil, said(err)
	}
	return sftpFile{f}, nil
}

// Fileread implements sftp.FileReader.
func (sftpTray) Fileread(*sftp.Request) (io.ReaderAt, error) {
	return nil, sftp.ErrSSHFxPermissionDenied
}

// Filecmd implements sftp.FileCmder.
func (t sftpTray) Filecmd(r *sftp.Request) error {
	switch r.Method {
	case "Rename", "PosixRename":
		return said(t.rename(r.Filepath, r.Target))
	case "Remove":
		return said(t.remove(r.Filepath))
	case "Mkdir":
		t.mkdir(r.Filepath)
		return nil
	case "Setstat", "Rmdir":
		return nil
	}
	return sftp.ErrSSHFxOpUnsupported
}

// Filelist implements sftp.FileLister.
func (t sftpTray) Filelist(r *sftp.Request) (sftp.ListerAt, error) {
	if r.Method == "List" {
		return entries(t.list(r.Filepath)), nil
	}
	one, err := t.stat(r.Filepath)
	if err != nil {
		return nil, err
	}
	return entries{one}, nil
}

// entries implements sftp.ListerAt.
type entries []os.FileInfo

// ListAt implements sftp.ListerAt.
func (e entries) ListAt(to []os.FileInfo, from int64) (int, error) {
	if from >= int64(len(e)) {
		return 0, io.EOF
	}
	n := copy(to, e[from:])
	if n < len(to) {
		return n, io.EOF
	}
	return n, nil
}
