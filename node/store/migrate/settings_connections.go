package migrate

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"
)

// identifyMailFolder adds the digest of the server, user and folder to an import position that lacks it. If the mailbox
// was ever edited, the position may belong to another folder. Importing everything again would bring back erased
// documents, so up to that position only the messages that no import has marked are imported.
func identifyMailFolder(name string, value []byte, lookup settingLookup) []settingChange {
	progress, entry := parseSetting(value), parseSetting(lookup("mailbox", name))
	position, mailbox := parseSetting(progress["note"]), parseSetting(entry["setting"])
	if position == nil || mailbox == nil || settingMember[string](position, "source") != "" {
		return nil
	}
	folder := cmp.Or(settingMember[string](mailbox, "folder"), "INBOX")
	if strings.EqualFold(folder, "INBOX") {
		folder = "INBOX"
	}
	address := strings.ToLower(settingMember[string](mailbox, "address"))
	sum := sha256.Sum256([]byte(address + "\x00" + settingMember[string](mailbox, "user") + "\x00" + folder))
	position["source"] = encodeSetting(hex.EncodeToString(sum[:16]))
	saved := settingMember[time.Time](parseSetting(entry["saved"]), "at")
	if !saved.IsZero() && !saved.Equal(settingMember[time.Time](progress, "of")) {
		position["recheck"], position["last"] = encodeSetting(settingMember[uint32](position, "last")), encodeSetting(0)
	}
	progress["note"] = encodeSetting(position)
	return []settingChange{{"mailbox-progress", name, encodeSetting(progress)}}
}

// addWebhookCause turns the text of a webhook's last failure into a cause, if messages are waiting.
func addWebhookCause(name string, value []byte, _ settingLookup) []settingChange {
	progress := parseSetting(value)
	failure := settingMember[string](progress, "trouble")
	isRetrying := false
	for _, message := range settingMember[[]json.RawMessage](progress, "waiting") {
		isRetrying = isRetrying || settingMember[int](parseSetting(message), "tries") > 0
	}
	if failure == "" || !isRetrying || parseSetting(progress["cause"]) != nil {
		return nil
	}
	progress["cause"] = encodeSetting(map[string]string{"code": "not_sent", "why": failure})
	return []settingChange{{"webhook-progress", name, encodeSetting(progress)}}
}
