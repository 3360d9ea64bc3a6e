package decode

import "testing"

func TestSignedXMLIsAnEInvoice(t *testing.T) {
	const envelope = "\x30\x80\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02\xa0\x80"
	for content, want := range map[string]Kind{`<?xml version="1.0"?>`: KindXML, "<p:FatturaElettronica>": KindXML, "Content-Type: text/plain": ""} {
		if got := kindOf([]byte(envelope + content)); got != want {
			t.Errorf("signed %q has the kind %q, want %q", content, got, want)
		}
	}
}
