package alerts

import (
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// The values of Recipients.Encryption.
const (
	encryptionRequired = "required"
	encryptionNone     = "none"
)

// withEncryption returns a with the default for Encryption: the stored value for an unchanged server, and otherwise
// required, unless the server is on this machine.
func (a Recipients) withEncryption(stored Recipients) Recipients {
	u, err := url.Parse(a.Address)
	switch {
	case a.Encryption != "" || err != nil || u.Scheme != "smtp":
	case strings.EqualFold(a.Address, stored.Address):
		a.Encryption = stored.Encryption
	case !outbound.IsLoopbackHost(u.Hostname()):
		a.Encryption = encryptionRequired
	}
	return a
}

// checkEncryption returns Invalid unless Encryption suits the other settings of the mail server at u.
func (a Recipients) checkEncryption(u *url.URL) error {
	switch {
	case a.Encryption == "" || a.Encryption == encryptionRequired:
		return nil
	case a.Encryption != encryptionNone:
		return doc.Errorf(doc.Invalid, "%q is not a setting of encryption: use required or none", a.Encryption)
	case u.Scheme != "smtp" || len(a.Private) == 0 || a.User != "":
		return doc.Errorf(doc.Invalid, "plain text works only inside your network: use smtp://, enter the server's IP address, and no user name")
	}
	return nil
}

// mayOmitTLS reports whether mail may be sent in plain text. isListed reports whether Private lists the server.
func (a Recipients) mayOmitTLS(isListed bool) bool {
	return isListed && a.Encryption != encryptionRequired && a.Password == "" && a.TokenURL == ""
}
