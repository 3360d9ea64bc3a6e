package migrate

// switchPaymentsOff converts the setting allow_unread of 0.16.0, which was for organisations that pay nothing. The old
// entry stays for a rollback. Waiting invoices are not released, because a node of 0.16.0 would give them an amount to pay.
func switchPaymentsOff(key string, value []byte, lookup settingLookup) []settingChange {
	if key != "wording" || !settingMember[bool](parseSetting(value), "allow_unread") || len(lookup("site", "payments")) > 0 {
		return nil
	}
	return []settingChange{{"site", "payments", []byte(`{"pays":false,"keeps_waiting":true}`)}}
}
