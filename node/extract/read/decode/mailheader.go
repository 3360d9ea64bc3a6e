package decode

import (
	"io"
	"net/mail"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/sys/mailheader"
)

// parameterPattern matches one parameter of a MIME header. An unquoted value may contain spaces, which RFC 2045
// forbids but many programs write.
var parameterPattern = regexp.MustCompile(`;\s*([\w*-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^;]*))`)

var unquoteParameter = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

// headerParameter returns the named parameter of a MIME header in UTF-8, or "". Unlike mime.ParseMediaType, it
// accepts unquoted values, raw 8-bit values, and RFC 2231 values in any character set. The parsers of enmime and
// go-message call that function, and lose the name in testdata/mail/name-2231-latin1.eml.
func headerParameter(header, name string) string {
	values := map[string]string{}
	for _, m := range parameterPattern.FindAllStringSubmatch(header, -1) {
		values[strings.ToLower(m[1])] = unquoteParameter.Replace(m[2]) + strings.TrimSpace(m[3])
	}
	if v, ok := values[name+"*"]; ok {
		values[name+"*0*"] = v
	}
	var joined []byte
	charset := ""
	for i := 0; ; i++ {
		key := name + "*" + strconv.Itoa(i)
		v, encoded := values[key+"*"]
		if !encoded {
			if v = values[key]; v == "" {
				break
			}
		} else {
			if fields := strings.SplitN(v, "'", 3); i == 0 && len(fields) == 3 {
				charset, v = fields[0], fields[2]
			}
			if unescaped, err := url.PathUnescape(v); err == nil {
				v = unescaped
			}
		}
		joined = append(joined, v...)
	}
	if len(joined) == 0 {
		joined = []byte(values[name])
	}
	return decoded(decodeLabel(joined, charset))
}

// attachmentName returns the file name of a MIME part, or "" if the part has none.
func attachmentName(h mail.Header) string {
	if name := headerParameter(h.Get("Content-Disposition"), "filename"); name != "" {
		return name
	}
	return headerParameter(h.Get("Content-Type"), "name")
}

// isMailHeader reports whether the lower-case header name is typical of an e-mail.
func isMailHeader(name string) bool {
	switch name {
	case "from", "to", "subject", "date", "message-id", "received", "mime-version", "return-path", "content-type", "delivered-to",
		"dkim-signature", "authentication-results", "received-spf":
		return true
	}
	return strings.HasPrefix(name, "arc-")
}

// isTyped reports whether header has none of the fields that mail programs and servers add.
func isTyped(header mail.Header) bool {
	for name := range header {
		name = strings.ToLower(name)
		if (isMailHeader(name) || strings.HasPrefix(name, "content-") || strings.HasPrefix(name, "x-")) && !slices.Contains(memoFields, name) {
			return false
		}
	}
	return true
}

// memoFields are the fields that a memo shares with an e-mail.
var memoFields = []string{"from", "to", "date", "subject"}

// isMemo reports whether a file that begins like an e-mail is a text whose sender and recipient have no address.
func isMemo(in Input) bool {
	m, err := mailheader.Read(io.NewSectionReader(in.R, 0, min(in.Size, 4096)))
	if err != nil || m.Damaged || m.Header.Get("From") == "" || m.Header.Get("To") == "" {
		return false
	}
	return isTyped(m.Header) && !strings.Contains(m.Header.Get("From")+m.Header.Get("To"), "@")
}
