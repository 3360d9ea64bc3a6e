package party_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestSellerIsSettledByTheListOrALabel(t *testing.T) {
	t.Parallel()
	const body = ";;Invoice no: 1001;Date: 15 March 2026;;Logo design | 1 | 500.00 | 500.00;| | Total | £500.00;;"
	for name, c := range map[string]struct{ lines, listed, want string }{
		"not listed":          {"Marlow Studio" + body, "Other Ltd", ""},
		"listed":              {"Marlow Studio" + body, "Marlow Studio", "Marlow Studio"},
		"listed with a bank":  {"Marlow Studio" + body + "Harlow Bank plc", "Harlow Bank plc;Marlow Studio", "Marlow Studio"},
		"listed buyer":        {"Marlow Studio;;Bill to:;Globex Ltd" + body, "Globex Ltd", ""},
		"listed carrier":      {"Marlow Studio" + body + "Carrier: Speedline Ltd", "Speedline Ltd", ""},
		"listed manufacturer": {"Marlow Studio" + body + "Speedline Ltd", "Speedline Ltd", ""},
		"listed consignor":    {"Marlow Studio;4 Quay Street;Whitby YO21 1DN" + body + "Speedline Ltd;9 Pier Road;Filey YO14 9LA", "Speedline Ltd", ""},
		"listed item":         {"Marlow Studio" + body, "Logo design", ""},
		"other legal form":    {"Marlow Studio GmbH" + body, "Marlow Studio Ltd", ""},
		"from and to":         {"From: Acme Design Ltd;To: Globex Corporation" + body, "", "Acme Design Ltd"},
		"from, to a person":   {"From: Acme Design Ltd;To: Ada Quill" + body, "", "Acme Design Ltd"},
		"to and from":         {"To: Ada Quill;From: Acme Design Ltd" + body, "", "Acme Design Ltd"},
		"from alone":          {"From:;Acme Design Ltd" + body, "", "Acme Design Ltd"},
		"a journey":           {"From: London Euston;To: Milton Keynes" + body, "", ""},
		"a shipment":          {"Speedline Couriers;;;From: Acme Design Ltd;To: Ada Quill" + body, "", ""},
		"buyer on one line": {
			"Muster GmbH;Hauptstraße 1, 10115 Berlin;;An: Beispiel AG, Ringweg 2, 80331 München" + body, "", "Muster GmbH",
		},
	} {
		var suppliers []masterdata.Supplier
		for listed := range strings.SplitSeq(c.listed, ";") {
			suppliers = append(suppliers, masterdata.Supplier{Identity: masterdata.Identity{Name: listed}})
		}
		words := fixturetest.Lines(strings.Split(c.lines, ";")...)
		out := fields.Extract(words, fixturetest.Type(t, "invoice"), lesson.Knowledge{}, masterdata.New(nil, suppliers))
		seller, settled := fixturetest.Field(out.Fields, "seller_name"), ""
		if slices.Contains(seller.Checks, accept.Proven) {
			settled = seller.Value
		}
		if settled != c.want {
			t.Errorf("%s: %q is settled, want %q; the seller is %q", name, settled, c.want, seller.Value)
		}
	}
}
