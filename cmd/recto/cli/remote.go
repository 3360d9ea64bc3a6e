package cli

import (
	"errors"
	"flag"
	"io/fs"
	"os"
	"os/user"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
)

// remote is how a command finds the node it talks to.
type remote struct{ url, key, ca, data string }

func (r *remote) flags(fs *flag.FlagSet) {
	fs.StringVar(&r.url, "url", os.Getenv("RECTO_URL"), "address of the node, or comma-separated addresses of several nodes to try in turn (default: $RECTO_URL, or else the node of the data folder)")
	fs.StringVar(&r.key, "key", "", "API key (default: $RECTO_KEY)")
	fs.StringVar(&r.ca, "ca", os.Getenv("RECTO_CA"), "PEM file with the nodes' certificates or their certificate authority (default: $RECTO_CA)")
	fs.StringVar(&r.data, "data", os.Getenv("RECTO_HOME"), "data folder of a node on this machine (default: $RECTO_HOME, ./recto-data or /var/lib/recto)")
}

func (r *remote) client() (*client.Client, error) {
	if r.key == "" {
		r.key = os.Getenv("RECTO_KEY")
	}
	if r.url != "" {
		return client.New(r.url, r.key, client.TLS{CAFile: r.ca})
	}
	if r.data == "" {
		r.data = LocalData()
	}
	a, err := node.LocalAccess(r.data)
	if err != nil {
		return nil, err
	}
	c, err := client.New(a.URL, a.Key, client.TLS{Fingerprint: a.Cert})
	if err != nil {
		return nil, err
	}
	if u, err := user.Current(); err == nil { // everybody on this machine has the same key
		c.Person = u.Username
	}
	return c, nil
}

// serviceData is where the service of the packages keeps everything.
const serviceData = "/var/lib/recto"

// LocalData gives the data folder of the node on this machine: the one below the current folder, or else the service's.
func LocalData() string {
	own := config.Default().Data
	if _, err := os.Stat(own); errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(serviceData); err == nil {
			return serviceData
		}
	}
	return own
}

// Connect parses args like Parse, with the flags that select a node and any that more defines. It returns a client
// for that node and the other arguments.
func (s Session) Connect(args []string, least, most int, more func(*flag.FlagSet)) (*client.Client, []string, error) {
	var r remote
	fs := s.Flags()
	r.flags(fs)
	if more != nil {
		more(fs)
	}
	rest, err := s.Parse(fs, args, least, most)
	if err != nil {
		return nil, nil, err
	}
	c, err := r.client()
	return c, rest, err
}
