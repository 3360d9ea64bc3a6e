package postgres

import (
	"cmp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/recto-edge/recto/node/doc"
)

// The driver sends unknown options to the server, which rejects them. These are client-side libpq options that the
// driver does not support.
var (
	// Safe to ignore: the connection is the same or no worse without them.
	ignoredOptions = []string{
		"fallback_application_name", "gssdelegation", "gsslib", "keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval",
		"load_balance_hosts", "sslcompression", "tcp_user_timeout",
	}
	// Rejected: ignoring them would change the destination or weaken security.
	unsupportedOptions = []string{
		"hostaddr", "requirepeer", "requiressl", "scram_client_key", "scram_server_key", "ssl_max_protocol_version", "ssl_min_protocol_version",
		"sslcrl", "sslcrldir", "sslkeylogfile",
	}
)

// normaliseOptions rejects unsupported connection options, drops those that can be ignored, and sets the
// application name and client encoding.
func normaliseOptions(c *pgconn.Config) error {
	p := c.RuntimeParams
	for name := range p {
		if slices.Contains(unsupportedOptions, name) || strings.HasPrefix(name, "oauth_") || name == "gssencmode" && p[name] == "require" {
			return doc.Errorf(doc.Invalid, "Recto does not support the option %s: leave it out of the address", name)
		}
	}
	p["application_name"] = cmp.Or(p["application_name"], p["fallback_application_name"], "recto")
	p["client_encoding"] = "UTF8" // text is sent as UTF-8 whatever the server's encoding
	delete(p, "gssencmode")
	for _, name := range ignoredOptions {
		delete(p, name)
	}
	return nil
}
