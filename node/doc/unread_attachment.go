package doc

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
)

const (
	// senderParam is the parameter that FromSender adds to a warning.
	senderParam = "sender_digest"
	// attachmentHabit begins the ReviewHold.Habit of an unread attachment.
	attachmentHabit = "attachment:"
)

// FromSender returns w, a warning about an unread attachment, with a digest of the email's sender and the kind of file.
// The approval of that email then applies to later attachments with the same digest.
func (w Warning) FromSender(address, kind string) Warning {
	sum := sha256.Sum256([]byte(strings.ToLower(address + "\x00" + kind)))
	return w.withParam(senderParam, hex.EncodeToString(sum[:16]))
}

// SenderDigest returns the digest that [Warning.FromSender] has added to the warning behind h, or "".
func (h ReviewHold) SenderDigest() string {
	if digest, ok := strings.CutPrefix(h.Habit, attachmentHabit); ok {
		return digest
	}
	return ""
}
