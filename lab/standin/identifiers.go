package main

import (
	"context"
	"fmt"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// identifier is a synthetic personal identifier for testing redaction: its kind, the secret that must not be sent,
// and the line that contains it.
type identifier struct{ kind, secret, line string }

var (
	firstNames = []string{"Erika", "Jürgen", "Siti", "Marie", "Paolo", "Agnieszka", "John", "Zoë"}
	lastNames  = []string{"Mustermann", "Weißflog", "Abdullah", "Lefèvre", "Rossi", "Kowalska", "Smith-Jones", "O'Neill"}
)

// commonIdentifier generates the i-th synthetic identifier, in a common format.
func commonIdentifier(r *rand.Rand, i int) identifier {
	digits := func(n int) string {
		var b strings.Builder
		b.WriteByte(byte('1' + r.IntN(9)))
		for range n - 1 {
			b.WriteByte(byte('0' + r.IntN(10)))
		}
		return b.String()
	}
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	grouped := func(s string, n int) string {
		var out []string
		for c := range slices.Chunk([]byte(s), n) {
			out = append(out, string(c))
		}
		return strings.Join(out, " ")
	}
	switch i % 10 {
	case 0:
		iban := buildIBAN(pick("DE", "AT", "FR", "NL"), digits(18))
		return identifier{"IBAN", iban, pick("IBAN ", "Pay to ", "Konto: ", "") + pick(iban, grouped(iban, 4))}
	case 1:
		card := appendLuhnDigit("4" + digits(14))
		return identifier{"card", card, pick("VISA ", "Card ", "", "Karte: ") + pick(card, grouped(card, 4))}
	case 2:
		vat := pick("DE", "IT", "PL") + digits(9)
		return identifier{"VAT number", vat, pick("USt-IdNr. ", "VAT Reg No: ", "", "TVA ") + vat}
	case 3:
		tax := digits(2) + pick("/", "/", " ") + digits(3) + "/" + digits(5)
		return identifier{"tax number", tax, pick("Steuernummer ", "St.-Nr. ", "Steuer-Nr.: ") + tax}
	case 4:
		phone := pick("+49 30 ", "030/", "+60 7-", "(089) ", "0171 ") + digits(7)
		return identifier{"telephone", phone, pick("Tel. ", "Phone: ", "Fax ", "Mobil ", "H/P ") + phone}
	case 5:
		mail := strings.ToLower(pick("erika", "j.smith", "info+7", "siti_a")) + digits(3) + "@" + pick("example.com", "mail.example.org", "beispiel.de")
		return identifier{"e-mail", mail, pick("E-Mail: ", "", "Contact ") + mail}
	case 6:
		birth := fmt.Sprintf("%02d.%02d.%d", 1+r.IntN(28), 1+r.IntN(12), 1940+r.IntN(65))
		return identifier{"date of birth", birth, pick("geb. ", "Geburtsdatum: ", "Date of birth ", "DOB: ", "born ") + birth}
	case 7:
		n := digits(9 + r.IntN(8))
		return identifier{"long number", n, pick("Customer ", "Versicherungsnr. ", "Member no. ", "Kd-Nr ") + n}
	case 8:
		name := pick(firstNames...) + " " + pick(lastNames...)
		return identifier{"name after a title", name, pick("Herr ", "Frau ", "Mr. ", "Mrs ", "Patient: ", "Cashier: ", "Attn. ") + name}
	}
	ssn := digits(3) + "-" + digits(2) + "-" + digits(4)
	return identifier{"social security number", ssn, pick("SSN ", "Social Security No. ", "SSN: ") + ssn}
}

// unforeseenIdentifier generates the i-th synthetic identifier, in a format that package redact was not written
// for.
func unforeseenIdentifier(r *rand.Rand, i int) identifier {
	x := commonIdentifier(r, []int{4, 6, 8, 3, 0}[i%5])
	before := map[string][]string{
		"telephone": {"", "Ruf "}, "date of birth": {"*", "aged since "}, "name after a title": {"", "Guest ", "Kunde: "}, "tax number": {"", "Finanzamt "}, "IBAN": {"Bank ", "a/c "},
	}[x.kind]
	x.line = before[r.IntN(len(before))] + x.secret
	if x.kind == "name after a title" {
		x.kind = "name"
	}
	return x
}

// buildIBAN returns the IBAN for a country code and account number, with valid check digits.
func buildIBAN(country, account string) string {
	n, _ := new(big.Int).SetString(account+fmt.Sprint(int(country[0]-'A')+10)+fmt.Sprint(int(country[1]-'A')+10)+"00", 10)
	return fmt.Sprintf("%s%02d%s", country, 98-new(big.Int).Mod(n, big.NewInt(97)).Int64(), account)
}

// appendLuhnDigit appends the Luhn check digit to a card number.
func appendLuhnDigit(s string) string {
	sum := 0
	for i := range s {
		d := int(s[len(s)-1-i] - '0')
		if i%2 == 0 {
			if d *= 2; d > 9 {
				d -= 9
			}
		}
		sum += d
	}
	return s + string(byte('0'+(10-sum%10)%10))
}

// measureLeaks inserts n identifiers from generate into documents, next to fields that need an LLM request, and
// prints how many of them appear in the requests. kind names the generator in the output.
func measureLeaks(ctx context.Context, documents []labelledDoc, n int, kind string, generate func(*rand.Rand, int) identifier) {
	s := newSimulation(llmtest.Config{})
	defer s.server.Close()
	r := rand.New(rand.NewPCG(1, 2)) // deterministic
	done, shown, leaked := 0, 0, map[string]int{}
	for i := 0; done < n && i < 50*n && len(documents) > 0; i++ {
		p := documents[i%len(documents)]
		x := generate(r, done)
		field := firstUnverifiedField(p)
		if field == "" {
			continue
		}
		const mark = "Seite" // a harmless word that survives redaction
		p, ok := insertLine(p, field, mark+" "+x.line)
		if !ok {
			continue
		}
		place := linePositionPrefix(p, field, mark)
		before := len(s.standin.Requests())
		p.ID = fmt.Sprint(p.ID, " ", done)
		s.complete(ctx, p)
		done++
		for _, q := range s.standin.Requests()[before:] {
			body := string(q.Body)
			shown += boolToInt(strings.Contains(body, place))
			if strings.Contains(value.Squash(body), value.Squash(x.secret)) {
				leaked[x.kind]++
				if leaked[x.kind] == 1 {
					fmt.Printf("  leaked: %s, as in %q\n", x.kind, x.line)
				}
			}
		}
	}
	total := 0
	for _, k := range leaked {
		total += k
	}
	fmt.Printf("identifiers in %s formats: %d; their lines were part of an LLM request %d times; %d leaked %v\n", kind, done, shown, total, leaked)
}

// linePositionPrefix returns the coordinates with which an LLM request introduces the line, starting with mark,
// that was inserted below a field.
func linePositionPrefix(p labelledDoc, field, mark string) string {
	f := p.Result.Field(field)
	page := p.Reading.Pages[f.Page-1]
	for _, w := range slices.Backward(page.Words) { // it was appended last
		if w.Text == mark {
			return fmt.Sprintf("|%d,%d|", 100*w.Box[0]/page.Width, 100*w.Box[1]/page.Height)
		}
	}
	return "it is not there"
}

// firstUnverifiedField returns the name of the first unverified, required, non-table field of p that has a
// position, or "".
func firstUnverifiedField(p labelledDoc) string {
	if p.Result.Route != doc.RouteReview {
		return ""
	}
	for _, f := range p.Result.Fields {
		if t, ok := builtinType(p.Result.Type); ok && !f.Accepted && t.RequiresVerified(f.Name) && f.Box != nil && f.Type != doc.Table {
			return f.Name
		}
	}
	return ""
}
