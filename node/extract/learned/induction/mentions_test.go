package induction

import (
	"fmt"
	"testing"
)

const ticketSchema = `{"type":"object","properties":{"ticket_number":` + textSchema + `,"net_weight":` + numberSchema +
	`,"bags":` + numberSchema + `,"delivered":{"type":"string","format":"date"}}}`

// ticket returns the n-th ticket of a weighbridge.
func ticket(n int, remark string) document {
	data := object{
		"ticket_number": fmt.Sprint("T-", 5200+31*n), "net_weight": 1200 + 70*n, "bags": 41 + n, "delivered": fmt.Sprint("2026-11-", 13+n),
	}
	text := fmt.Sprintf("Weighbridge ticket\nFerrow Vale Aggregates\n\nTicket number:  %s\nDelivered:      %s\nNet weight:     %d kg\n"+
		"Tare:           %d kg\nBags:           %d\n\nRemarks:\n%s\n\n\nKeep this ticket for your records.",
		data["ticket_number"], data["delivered"], data["net_weight"], 300+n, data["bags"], remark)
	return document{source: transcribe(wordsOf(text)), data: data}
}

func TestRead_VaryingTextThatMentionsAField(t *testing.T) {
	remarks := []string{"Load was dry", "Driver waited at the gate", "Second trip of the day", "Tarpaulin was loose", "Arrived early"}
	varying, freed := newReplay(t, ticketSchema), newReplay(t, ticketSchema)
	for n, remark := range remarks {
		varying.teach(ticket(n, remark), reviewed)
		freed.teach(ticket(n, remarks[0]), reviewed)
	}
	freed.freeArea(ticket(8, remarks[1]))
	for remark, isDoubt := range map[string]bool{
		"Lorry came back empty":                false,
		"Scale was faulty, true weight 900 kg": true,
		"Net weight: 900 kg":                   true,
		"Net weight:     900 kg":               true,
		"The net weight is doubtful":           true,
		"Only 12 of them arrived":              true,
		"Really came on 3 December 2026":       true,
		"True weight was 0.9 t":                true,
		"Driver lost two of the bags":          false,
		"Replaces T-5107":                      true,
		"Driver saw 1830 kg too":               false,
	} {
		for name, r := range map[string]*replay{"varying text": varying, "a free area": freed} {
			d := ticket(9, remark)
			if doubts := r.read(d).Doubts; (len(doubts) > 0) != isDoubt || len(r.offeredAreas(d)) > 0 {
				t.Errorf("%q in %s: got the doubts %v, want a doubt without an area: %t", remark, name, doubts, isDoubt)
			}
		}
	}
}

func TestRead_MentionFromWhichAValueWasCorrectedStaysADoubt(t *testing.T) {
	r := newReplay(t, ticketSchema)
	const remark = "Scale was faulty, true weight 900 kg"
	corrected := ticket(0, remark)
	corrected.data["net_weight"] = 900
	r.teach(corrected, Answer{IsConfirmed: true, IsReviewed: true, Corrected: []string{"net_weight"}})
	for n, other := range []string{"Load was dry", "Driver waited at the gate", "Second trip of the day", "Tarpaulin was loose", "Arrived early"} {
		r.teach(ticket(1+n, other), reviewed)
	}
	if doubts := r.read(ticket(8, "Lorry came back empty")).Doubts; len(doubts) > 0 {
		t.Errorf("a harmless remark has the doubts %v", doubts)
	}
	if doubts := r.read(ticket(9, remark)).Doubts; len(doubts) == 0 {
		t.Error("the remark passes the second time")
	}
}
