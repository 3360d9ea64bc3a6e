package documents

import (
	"errors"
	"flag"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// defineReferenceFlags defines the flags --reference and --metadata of an upload, which set o.
func defineReferenceFlags(fs *flag.FlagSet, o *client.SubmitOptions) {
	fs.Func("reference", "your own `identifier` for the documents, such as an order number", func(value string) error {
		o.Reference = value
		return doc.ValidateReference(value)
	})
	entries := map[string]string{}
	fs.Func("metadata", "store your own `key=value` with the documents; repeatable", func(entry string) error {
		key, value, ok := strings.Cut(entry, "=")
		if !ok {
			return errors.New("use the form KEY=VALUE")
		}
		entries[key] = value
		o.Metadata = doc.NewMetadata(entries)
		return o.Metadata.Validate()
	})
}

// warnIgnoredReference prints a warning if the document does not have the reference and metadata of the upload.
func warnIgnoredReference(s cli.Session, r doc.Receipt) {
	if r.ReferenceIgnored {
		_, _ = terminal.Fprintf(s.Err, "%s was uploaded before, and keeps the reference and metadata of its first upload: recto show --json %s\n",
			r.Name, r.ID)
	}
}
