package connect

import "testing"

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
