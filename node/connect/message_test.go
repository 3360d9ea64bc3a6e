package connect

import (
	"strings"
	"testing"
)

func TestSubject_InTheCharactersOfItsSender(t *testing.T) {
	t.Parallel()
	for written, want := range map[string]string{
		"=?windows-1252?Q?Rechnung_=96_12_=80?=": "Rechnung – 12 €",
		"=?iso-8859-2?Q?Faktura_=B3?=":           "Faktura ł",
		"=?ISO-2022-JP?B?GyRCQEE1YT1xGyhC?=":     "請求書",
		"=?unknown?Q?M=E4rz?=":                   "März",
		"M\xe4rz":                                "März",
		"März":                                   "März",
	} {
		if got := DecodeSubject(written); got != want {
			t.Errorf("%q is %q, want %q", written, got, want)
		}
	}
}

func TestPeekMessage_MalformedHeaderLine(t *testing.T) {
	t.Parallel()
	name, _, err := PeekMessage(strings.NewReader("From: a@example.com\r\nSubject: Invoice\r\nfor May\r\n\r\nHello"))
	if err != nil || name != "Invoice for May.eml" {
		t.Errorf("%q, %v", name, err)
	}
	for _, other := range []string{"", "no header\r\n", "\x00\x01: binary\r\n"} {
		if _, _, err := PeekMessage(strings.NewReader(other)); err == nil {
			t.Errorf("%q is accepted", other)
		}
	}
}
