// Package all lists all kinds of connection to external systems, in the order in which the UI shows them.
package all

import (
	"sync"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/alerts"
	"github.com/recto-edge/recto/node/connect/backups"
	"github.com/recto-edge/recto/node/connect/bucket"
	"github.com/recto-edge/recto/node/connect/directory"
	"github.com/recto-edge/recto/node/connect/filing"
	"github.com/recto-edge/recto/node/connect/folders"
	"github.com/recto-edge/recto/node/connect/mailbox"
	"github.com/recto-edge/recto/node/connect/oidc"
	"github.com/recto-edge/recto/node/connect/postgres"
	"github.com/recto-edge/recto/node/connect/scanner"
	"github.com/recto-edge/recto/node/connect/station"
	"github.com/recto-edge/recto/node/connect/syslog"
	"github.com/recto-edge/recto/node/connect/traces"
	"github.com/recto-edge/recto/node/connect/webhook"
	"github.com/recto-edge/recto/ui"
)

// Kinds returns all kinds of connection. To add a kind, add it to this list.
func Kinds() []connect.Kind {
	return []connect.Kind{
		folders.Kind,
		bucket.Kind,
		postgres.Kind,
		station.Kind,
		scanner.Kind,
		mailbox.Kind,
		filing.Kind,
		webhook.Kind,
		syslog.Kind,
		traces.Kind,
		alerts.Kind,
		backups.Kind,
		directory.Kind,
		oidc.Kind,
	}
}

// Sections returns the UI sections of all kinds of connection.
func Sections() []ui.Section {
	var out []ui.Section
	for _, k := range Kinds() {
		out = append(out, k.Section())
	}
	return out
}

var loadUI = sync.OnceValues(func() (*ui.UI, error) { return ui.New(Sections()...) })

// Translations returns the UI translations for a language, including those of all connections, for use in
// notifications.
func Translations(language string) connect.Language {
	all, err := loadUI()
	if err != nil {
		panic("connect: load UI translations: " + err.Error()) // the texts are embedded in the binary
	}
	return all.In(language)
}
