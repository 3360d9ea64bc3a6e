package decode

import (
	"strings"
	"testing"
)

func TestHTMLFragmentIsAWebPage(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"<html><body><h1>Invoice</h1></body></html>",
		"<h1>Invoice</h1><p>Total 5.00</p>",
		"\ufeff\r\n<!-- saved\nby a shop -->\n<DIV class=a>Invoice<br>",
		`<table><tr><td><svg xmlns="http://www.w3.org/2000/svg"/>`,
	} {
		if _, err := sniff(strings.NewReader(text), int64(len(text))); err == nil || !strings.Contains(err.Error(), "web page") {
			t.Errorf("sniff(%q) = %v, want an error that names a web page", text, err)
		}
	}
}

func TestDamagedEInvoiceIsXML(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"<Invoice><ID>1",
		"<Invoice><Note><p>Thank you</p><br>",
		"<!-- <p> --><p:FatturaElettronica><a>",
		"<!-- a --><Invoice><!-- b --><p>",
		`<?xml version="1.0"?><Body><Invoice>`,
		`<Body><Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2">`,
	} {
		if kind := kindOf([]byte(text)); kind != KindXML {
			t.Errorf("kindOf(%q) = %q, want %q", text, kind, KindXML)
		}
	}
}
