package seriestest

import (
	"fmt"
	"strings"
)

// analysis has dotted leaders, a time of day, units in their own column, and options and blanks in its table.
var analysis = Series{"analysis", schemaOf("report", "sample:"+schemaOf("source", "collector"), "taken:"+isoDate, "matrix:"+enumOf("drinking_water", "waste_water"),
	"accredited:boolean", "comment", "results:"+tableOf("parameter", "value:number", "unit", "flag:"+enumOf("high", "low"))), func(w *writer) {
	source, collector, isAccredited := w.town()+" works", w.person(), w.chance()
	printed, date := w.date("02-Jan-2006")
	kind, matrix := w.option("Potable", "drinking_water", "Effluent", "waste_water")
	w.line("%-56sReport %s\nUnit 4, Fen Road, Garsby\n", "Oxmere Laboratories", w.Key)
	w.line("Sampling point ........ %s\nTaken by .............. %s\nTaken on .............. %s %02d:%02d", source, collector, printed, 6+w.IntN(12), w.IntN(60))
	w.line("Sample type ........... %s\nISO 17025 ............. %s\n", kind, either(isAccredited, "yes", "no"))
	const form = "%-28s%10s    %-12s%-16s%s"
	w.line(form, "Determinand", "Found", "Unit", "Method", "Note")
	var results []Object
	for _, i := range w.Perm(6)[:3+w.IntN(4)] {
		name, unit := []string{"Nitrate", "Iron, total", "Chloride", "Turbidity", "Lead", "Free chlorine"}[i], []string{"mg/l", "ug/l", "mg/l", "NTU", "ug/l", "mg/l"}[i]
		found, row, note := 1+w.IntN(9000), Object{"parameter": name, "unit": unit}, ""
		if row["value"] = float64(found) / 100; w.IntN(3) == 0 {
			note, row["flag"] = w.option("H", "high", "L", "low")
		}
		w.line(form, name, amount(found, ",", "."), unit, fmt.Sprint("EN ", 7100+13*i), note)
		results = append(results, row)
	}
	w.line("\nResults relate only to the sample as received.")
	w.Data = Object{"report": w.Key, "sample": Object{"source": source, "collector": collector}, "taken": date, "matrix": matrix, "accredited": isAccredited, "results": results}
	w.Passages = map[string]string{"taken": printed, "matrix": kind, "accredited": either(isAccredited, "yes", "no")}
}}

// claim has an address of varying length that moves all else, a column of tick boxes, negative amounts and a second page.
var claim = Series{"claim", schemaOf("reference", "claimant:"+schemaOf("name", "address", "iban"), "submitted:"+dateType, "purpose:"+enumOf("training", "sales"),
	"approved:boolean", "approver", "project", "expenses:"+tableOf("day:"+dateType, "text", "amount:number")), func(w *writer) {
	name, approver, isTraining, isApproved := w.person(), w.person(), w.chance(), w.chance()
	address := []string{fmt.Sprint("Flat ", 1+w.IntN(9)), fmt.Sprint(1+w.IntN(90), " Mill Road"), w.town()}[w.IntN(2):]
	account := fmt.Sprintf("DK%02d %04d %04d %04d %02d", w.IntN(100), w.IntN(10_000), w.IntN(10_000), w.IntN(10_000), w.IntN(100))
	printed, date := w.date("2/1/2006")
	w.line("Expense claim\nBrenwick Instruments\n\n%-18s%s\n%-18s%s\n%-18s%s", "Our ref", w.Key, "Employee", name, "Home", strings.Join(address, "\n"+strings.Repeat(" ", 18)))
	w.line("%-18s%s\n%-18s%s\n\nReason for travel\n%s Course\n%s Customer visit\n", "Pay to", account, "Handed in", printed, box(isTraining), box(!isTraining))
	const form = "%-16s%-36s%12s"
	w.line(form, "When", "What", "EUR")
	var expenses []Object
	for range 2 + w.IntN(5) {
		day, iso := w.date("2/1/2006")
		text, cents := w.pick("Taxi", "Hotel, 2 nights", "Rail fare", "Lunch with customer", "Advance"), 500+w.IntN(40_000)
		w.line(form, day, text, either(text == "Advance", "-", "")+amount(cents, ",", "."))
		expenses = append(expenses, Object{"day": iso, "text": text, "amount": float64(cents) / map[bool]float64{true: -100, false: 100}[text == "Advance"]})
	}
	w.newPage()
	w.line("For the finance office\n\n%-18s%s\n%-18s%s\n%-18s%s", "Decision", either(isApproved, "Granted", "Refused"), "Signed by", approver, "Cost object", "-")
	w.Data = Object{
		"reference": w.Key, "claimant": Object{"name": name, "address": strings.Join(address, ", "), "iban": strings.ReplaceAll(account, " ", "")}, "submitted": date,
		"purpose": either(isTraining, "training", "sales"), "approved": isApproved, "approver": approver, "expenses": expenses,
	}
	w.Passages = map[string]string{
		"claimant.iban": account, "submitted": printed, "purpose": either(isTraining, "Course", "Customer visit"), "approved": either(isApproved, "Granted", "Refused"),
	}
}}

// reading is French, has two tables, spaces within numbers, and labels that follow each other in a line.
var reading = Series{"reading", schemaOf("statement", "site:"+schemaOf("occupant", "postcode", "city"), "visited:"+isoDate, "tariff:"+enumOf("flat", "off_peak"),
	"estimated:boolean", "email", "meters:"+tableOf("meter", "index:integer"), "payments:"+tableOf("due:"+isoDate, "amount:number")), func(w *writer) {
	occupant, postcode, city, isEstimated := w.person(), fmt.Sprintf("%05d", 1000+w.IntN(90_000)), w.pick("Valmont", "Saint Aubry", "Clairac"), w.chance()
	printed, date := w.date("02/01/2006")
	offer, tariff := w.option("Base", "flat", "Heures creuses", "off_peak")
	w.line("Energies du Val\nAvis de passage\n\n%50s%s\n%50s%d rue des Lilas\n%50s%s %s\n", "", occupant, "", 1+w.IntN(80), "", postcode, strings.ToUpper(city))
	w.line("Avis : %s / Visite du : %s / Option : %s\nEstimation : %s\n", w.Key, printed, offer, either(isEstimated, "oui", "non"))
	w.line("%-30s%12s", "Compteur", "Index kWh")
	var meters, payments []Object
	for range 1 + w.IntN(3) {
		meter, index := fmt.Sprint("C", 100_000+w.IntN(900_000)), 1000+w.IntN(90_000)
		w.line("%-30s%12s", meter, fmt.Sprintf("%d %03d", index/1000, index%1000))
		meters = append(meters, Object{"meter": meter, "index": index})
	}
	w.line("\nCalendrier\n%-30s%12s", "Date", "Montant")
	for range 2 + w.IntN(3) {
		day, iso := w.date("02/01/2006")
		cents := 2000 + w.IntN(20_000)
		w.line("%-30s%12s", day, amount(cents, " ", ",")+" EUR")
		payments = append(payments, Object{"due": iso, "amount": float64(cents) / 100})
	}
	w.line("\nConservez cet avis pendant cinq ans.")
	w.Data = Object{
		"statement": w.Key, "site": Object{"occupant": occupant, "postcode": postcode, "city": city}, "visited": date, "tariff": tariff, "estimated": isEstimated,
		"meters": meters, "payments": payments,
	}
	w.Passages = map[string]string{"visited": printed, "tariff": offer, "estimated": either(isEstimated, "oui", "non")}
}}
