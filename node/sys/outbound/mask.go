package outbound

import (
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// placeholder replaces each secret in a masked URL.
const placeholder = "REDACTED"

// minTokenLength is the length from which a segment of a webhook's path may be a token.
const minTokenLength = 16

// MaskURL returns address without its password and the values of its query. A user name without a password counts as a
// token. Text that is not a URL is returned unchanged.
func MaskURL(address string) string { return mask(address, func(string) bool { return false }) }

// MaskWebhookURL is like MaskURL, but also masks the long segments of the path, unless they consist of lower-case words.
func MaskWebhookURL(address string) string {
	return mask(address, func(segment string) bool {
		isWords := strings.ContainsAny(segment, "-_.") && strings.Trim(segment, "abcdefghijklmnopqrstuvwxyz-_.") == ""
		return len(segment) >= minTokenLength && !isWords
	})
}

// MaskChatURL is like MaskURL, but also masks the whole path, which is the only credential of a chat's webhook.
func MaskChatURL(address string) string {
	return mask(address, func(segment string) bool { return segment != "" })
}

func mask(address string, isSecret func(segment string) bool) string {
	scheme, _, isURL := strings.Cut(address, "://")
	if !isURL || strings.ContainsAny(scheme, " /\n") {
		return address
	}
	u, err := url.Parse(address)
	if err != nil {
		return scheme + "://" + placeholder
	}
	unmasked := u.String()
	if _, hasPassword := u.User.Password(); hasPassword {
		u.User = url.UserPassword(u.User.Username(), placeholder)
	} else if u.User != nil {
		u.User = url.User(placeholder)
	}
	segments := strings.Split(u.Path, "/")
	for i, segment := range segments {
		if isSecret(segment) {
			segments[i] = placeholder
		}
	}
	pairs := strings.Split(u.RawQuery, "&")
	for i, pair := range pairs {
		if name, value, _ := strings.Cut(pair, "="); strings.Trim(value, "=") != "" {
			pairs[i] = name + "=" + placeholder
		} else if pair != "" { // a bare token, perhaps with Base64 padding
			pairs[i] = placeholder
		}
	}
	if u.Path, u.RawQuery = strings.Join(segments, "/"), strings.Join(pairs, "&"); u.String() == unmasked {
		return address // in the user's spelling
	}
	return u.String()
}

// UnmaskURL returns the URL to store when a user saves submitted in place of stored, which was shown as mask(stored).
// An unchanged URL keeps its secrets. An edited URL that is still masked is Invalid, so that no secret can be redirected.
func UnmaskURL(submitted, stored string, mask func(string) string) (string, error) {
	switch {
	case submitted == mask(stored):
		return stored, nil
	case strings.Contains(submitted, "://") && strings.Contains(submitted, placeholder):
		return "", doc.Errorf(doc.Invalid, "the address contains REDACTED in place of a secret: enter the complete address")
	}
	return submitted, nil
}
