package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"strconv"
	"sync"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
)

// remote holds the command-line flags that select the node to connect to: its URL, an API key, a CA certificate
// file, and the data folder of a local node.
type remote struct {
	url, key, ca, data string
	requireCurrent     *bool
}

// flags defines --url, --key, --ca and --data, which select the node to connect to, and --require-current on fs.
func (r *remote) flags(fs *flag.FlagSet) {
	fs.StringVar(&r.url, "url", os.Getenv("RECTO_URL"), "address of the node, or comma-separated addresses of several nodes to try in turn (default: $RECTO_URL, or else the node of the data folder)")
	fs.StringVar(&r.key, "key", "", "API key (default: $RECTO_KEY)")
	fs.StringVar(&r.ca, "ca", os.Getenv("RECTO_CA"), "PEM `file` with the nodes' certificates or their certificate authority (default: $RECTO_CA)")
	fs.StringVar(&r.data, "data", os.Getenv("RECTO_HOME"), "data `folder` of a node on this machine (default: $RECTO_HOME, ./recto-data or /var/lib/recto)")
	r.requireCurrent = RequireCurrentFlag(fs)
}

const requireCurrentFlag = "require-current"

// RequireCurrentFlag defines --require-current on fs, for client.Client.RequireCurrent.
func RequireCurrentFlag(fs *flag.FlagSet) *bool {
	text := os.Getenv("RECTO_REQUIRE_CURRENT")
	isRequired, err := strconv.ParseBool(text)
	isRequired = isRequired || err != nil && text != "" // a value such as "yes" must not allow outdated results
	return fs.Bool(requireCurrentFlag, isRequired, "fail instead of warning if the node may lack recent changes (default: $RECTO_REQUIRE_CURRENT)")
}

// warnIfBehind returns a context whose requests print one warning if any response may lack recent changes.
func (s Session) warnIfBehind(ctx context.Context) context.Context {
	return client.OnBehind(ctx, sync.OnceFunc(func() {
		_, _ = fmt.Fprintln(s.Err, "recto: warning: the result may be outdated, because the node cannot confirm that it has the latest changes")
	}))
}

// client returns an API client that is configured by the flags.
func (r *remote) client() (*client.Client, error) {
	c, err := r.connect()
	if err == nil {
		c.RequireCurrent = *r.requireCurrent
	}
	return c, err
}

// connect returns an API client for the node at --url. Without a URL, it connects to the node on this machine,
// using the address and API key stored in that node's data folder.
func (r *remote) connect() (*client.Client, error) {
	if r.key == "" {
		r.key = os.Getenv("RECTO_KEY")
	}
	if r.url != "" {
		return client.New(r.url, r.key, client.TLS{CAFile: r.ca})
	}
	if r.data == "" {
		r.data = LocalDataDir()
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

// LocalDataDir returns the path of the data folder of the node on this machine. That is the default folder in the
// current directory, unless only the system service's folder exists.
func LocalDataDir() string {
	own := config.Default().Data
	if _, err := os.Stat(own); errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(serviceData); err == nil {
			return serviceData
		}
	}
	return own
}

// Connect parses a command's arguments and returns an API client for the selected node, and the positional
// arguments. It defines the connection flags, such as --url and --key. defineFlags, if not nil, defines the
// command's own flags. There must be between minArgs and maxArgs positional arguments; a negative maxArgs means no
// limit.
func (s Session) Connect(args []string, minArgs, maxArgs int, defineFlags func(*flag.FlagSet)) (*client.Client, []string, error) {
	connect, rest, err := s.ParseRemote(args, minArgs, maxArgs, defineFlags)
	if err != nil {
		return nil, nil, err
	}
	c, err := connect()
	return c, rest, err
}

// Connector returns an API client for the node that the command line selects.
type Connector func() (*client.Client, error)

// ParseRemote is like Connect, but leaves connecting to the caller. It suits a command that does not always need a
// node.
func (s Session) ParseRemote(args []string, minArgs, maxArgs int, defineFlags func(*flag.FlagSet)) (Connector, []string, error) {
	var r remote
	fs := s.Flags()
	r.flags(fs)
	if defineFlags != nil {
		defineFlags(fs)
	}
	rest, err := s.Parse(fs, args, minArgs, maxArgs)
	return r.client, rest, err
}
