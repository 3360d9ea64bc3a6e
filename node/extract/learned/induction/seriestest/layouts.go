package seriestest

import (
	"fmt"
	"strings"
)

// All lists the series. Each has a nested object, a table, an enum, a boolean, a reformatted date and an absent property.
var All = []Series{Inspection, admission, ticket, permit, repair, manifest, certificate, analysis, claim, reading}

// Inspection has labels on the left, a code without its spaces, and a column of OK and NOK.
var Inspection = Series{"inspection", schemaOf("number", "unit:"+schemaOf(`serial:{"type":"string","description":"without spaces"}`, "town"),
	"tested_on:"+isoDate, "result:"+enumOf("passed", "limited", "failed"), "follow_up:boolean", "remarks",
	"checks:"+tableOf("part", "load:number", "sound:boolean")), func(w *writer) {
	serial, town, revisit := fmt.Sprintf("HX %d %d", 100+w.IntN(900), 100+w.IntN(900)), w.town(), w.chance()
	printed, date := w.date("2 January 2006")
	verdict, result := w.option("Safe to operate", "passed", "Reduced load only", "limited", "Withdraw from service", "failed")
	w.line("Davit record\nOrvenna Marine Ltd\n")
	for _, entry := range [][2]string{
		{"Record:", w.Key}, {"Unit:", serial}, {"Place:", town}, {"Home port:", "Wexcombe"}, {"Day:", printed}, {"Verdict:", verdict}, {"Revisit:", either(revisit, "Yes", "No")},
	} {
		w.line("%-24s%s", entry[0], entry[1])
	}
	w.line("\n%-30s%-20s%s", "Component", "Force", "State")
	var checks []Object
	for range 2 + w.IntN(5) {
		part, load, isSound := w.part(), 100+w.IntN(800), w.IntN(4) > 0
		w.line("%-30s%-20d%s", part, load, either(isSound, "OK", "NOK"))
		checks = append(checks, Object{"part": part, "load": load, "sound": isSound})
	}
	w.line("\nKeep this record for five years.")
	w.Data = Object{
		"number": w.Key, "unit": Object{"serial": strings.ReplaceAll(serial, " ", ""), "town": town}, "tested_on": date, "result": result,
		"follow_up": revisit, "checks": checks,
	}
	w.Passages = map[string]string{"unit.serial": serial, "tested_on": printed, "result": verdict, "follow_up": either(revisit, "Yes", "No")}
}}

// admission has labels above their values, month-first dates, a name in capitals and right-aligned amounts.
var admission = Series{"admission", schemaOf("case_id", "animal:"+schemaOf("owner", "weight_kg:number", "species:"+enumOf("dog", "cat", "rabbit")),
	"admitted:"+dateType, "insured:boolean", "vaccinated:boolean", "referrer", "charges:"+tableOf("service", "units:integer", "fee:number")), func(w *writer) {
	owner, weight, isInsured, isVaccinated := w.person(), 20+w.IntN(300), w.chance(), w.chance()
	printed, date := w.date("01/02/2006")
	kind, species := w.option("Canine", "dog", "Feline", "cat")
	const form = "%-30s%-30s%s"
	w.line("%-60s%s\n%-60s%s\n", "Harrow Lane Veterinary Clinic", "ADMISSION SHEET", "12 Harrow Lane, Garsby", "Tel 555 0142")
	w.line(form+"\n"+form+"\n", "Case", "Date in", "Client", w.Key, printed, strings.ToUpper(owner))
	w.line(form+"\n"+form+"\n", "Kind", "Body weight", "Referred by", kind, fmt.Sprintf("%d.%d kg", weight/10, weight%10), "")
	w.line(form+"\n"+form+"\n", "Cover held", "Shots current", "", either(isInsured, "Yes", "No"), either(isVaccinated, "Yes", "No"), "")
	w.line("%-44s%8s%20s", "Treatment", "Qty", "Charge")
	var charges []Object
	for range 1 + w.IntN(5) {
		service, units, fee := w.pick("Consultation", "X-ray, two views", "Blood panel", "Overnight stay", "Dental scaling"), 1+w.IntN(12), 900+w.IntN(150_000)
		w.line("%-44s%8d%20s", service, units, "$"+amount(fee, ",", "."))
		charges = append(charges, Object{"service": service, "units": units, "fee": float64(fee) / 100})
	}
	w.line("\nCharges are payable on collection.")
	w.Data = Object{
		"case_id": w.Key, "animal": Object{"owner": owner, "weight_kg": float64(weight) / 10, "species": species}, "admitted": date,
		"insured": isInsured, "vaccinated": isVaccinated, "charges": charges,
	}
	w.Passages = map[string]string{"admitted": printed, "animal.species": kind, "insured": either(isInsured, "Yes", "No"), "vaccinated": either(isVaccinated, "Yes", "No")}
}}

// ticket has no labels.
var ticket = Series{"ticket", schemaOf("booking", "passenger:"+schemaOf("name", "address"), "sails:"+isoDate, "class:"+enumOf("deck", "cabin"),
	"refundable:boolean", "loyalty_number", "legs:"+tableOf("from", "to", "departs")), func(w *writer) {
	name, street, town, isFlexible := w.person(), fmt.Sprint(1+w.IntN(90), " ", w.pick("Mill Road", "Quay Street", "The Rise")), w.town(), w.chance()
	printed, date := w.date("Mon 02 Jan 2006")
	fare, class := w.option("Reclining seat", "deck", "Two-berth outside", "cabin")
	terms := either(isFlexible, "Money back until departure", "Not refundable")
	w.line("%-64s%s\nBoarding card\nWexcombe Harbour, Pier Two\n", "Skerry Line Ferries", w.Key)
	w.line("%-50s%s\n%-50s%s\n%-50s%s\n", name, printed, street, fare, town, terms)
	w.line("%-28s%-28s%s", "Leaves", "Arrives", "Time")
	var legs []Object
	for range 1 + w.IntN(3) {
		from, to, at := w.pick("Skerry", "Holm Sound", "Norwick"), w.pick("Tarbet", "Little Ness", "Ulsay"), fmt.Sprintf("%02d:%02d", w.IntN(24), 5*w.IntN(12))
		w.line("%-28s%-28s%s", from, to, at)
		legs = append(legs, Object{"from": from, "to": to, "departs": at})
	}
	w.line("\nCheck-in closes thirty minutes before sailing.")
	w.Data = Object{
		"booking": w.Key, "passenger": Object{"name": name, "address": street + ", " + town}, "sails": date, "class": class, "refundable": isFlexible, "legs": legs,
	}
	w.Passages = map[string]string{"sails": printed, "class": fare, "refundable": terms}
}}

// permit has tick boxes: a row for an enum, a pair for yes and no, a single box and a list.
var permit = Series{"permit", schemaOf("permit_no", "holder:"+schemaOf("firm", "supervisor"), "valid_on:"+isoDate, "work:"+enumOf("hot", "height", "confined"),
	"isolated:boolean", "fire_watch:boolean", `equipment:{"type":"array","items":{"type":"string"}}`, "extension", "crew:"+tableOf("name", "badge")), func(w *writer) {
	firm, supervisor, work, isIsolated, hasWatch := w.company(), w.person(), w.IntN(3), w.chance(), w.chance()
	printed, date := w.date("02.01.2006")
	kinds := []string{"Welding", "Roof access", "Tank entry"}
	w.line("PERMIT TO WORK\nDunmere Refinery\n\nPermit no.: %-30sDate: %s\nContractor: %-30sIn charge: %s\n", w.Key, printed, firm, supervisor)
	w.line("%-20s%s %-16s%s %-16s%s %s", "Activity:", box(work == 0), kinds[0], box(work == 1), kinds[1], box(work == 2), kinds[2])
	w.line("%-20s%s %-16s%s %s\n", "Power off:", box(isIsolated), "Yes", box(!isIsolated), "No")
	w.line("%s A fire watch is posted\n\nProtection", box(hasWatch))
	var equipment []string
	always := w.IntN(3)
	for i, item := range []string{"Gloves", "Face shield", "Harness"} {
		isWorn := i == always || w.chance()
		if w.line("%s %s", box(isWorn), item); isWorn {
			equipment = append(equipment, item)
		}
	}
	w.line("\n%-36s%s", "Worker", "Badge")
	var crew []Object
	for range 1 + w.IntN(4) {
		name, badge := w.person(), fmt.Sprintf("%05d", w.IntN(100_000))
		w.line("%-36s%s", name, badge)
		crew = append(crew, Object{"name": name, "badge": badge})
	}
	w.line("\nExtended until:\nDisplay this permit at the place of work.")
	w.Data = Object{
		"permit_no": w.Key, "holder": Object{"firm": firm, "supervisor": supervisor}, "valid_on": date, "work": []string{"hot", "height", "confined"}[work],
		"isolated": isIsolated, "fire_watch": hasWatch, "equipment": equipment, "crew": crew,
	}
	w.Passages = map[string]string{
		"valid_on": printed, "work": "☒ " + kinds[work], "isolated": "☒ " + either(isIsolated, "Yes", "No"), "fire_watch": either(hasWatch, "☒", "☐") + " A fire watch is posted",
	}
}}

// repair has wrapped cells, decimal commas, a row of totals, and values that the table pushes down.
var repair = Series{"repair", schemaOf("order", "customer:"+schemaOf("name", "town"), "finished:"+isoDate, "urgency:"+enumOf("normal", "urgent"), "warranty:boolean",
	"total:number", "technician", "discount:number", "jobs:"+tableOf("position:integer", "description", "hours:number", "price:number")), func(w *writer) {
	name, town, technician, isCovered := w.company(), w.town(), w.person(), w.chance()
	printed, date := w.date("02.01.06")
	level, urgency := w.option("Regeltermin", "normal", "Notdienst", "urgent")
	w.line("Pumpenwerk Oderau GmbH\nReparaturbericht %s\n\n%-14s%-36s%-14s%s\n%-14s%s\n", w.Key, "Kunde", name, "Einsatz", level, "Ort", town)
	const form = "%-8s%-40s%10s%18s"
	w.line(form, "Pos.", "Leistung", "Stunden", "Betrag")
	var jobs []Object
	total := 0
	for i := range 1 + w.IntN(5) {
		text, quarters, price := w.phrase(2+w.IntN(10)), 1+w.IntN(30), 2000+w.IntN(140_000)
		lines := wrap(text, 34)
		w.line(form, fmt.Sprint(i+1), lines[0], amount(25*quarters, ".", ","), amount(price, ".", ","))
		for _, line := range lines[1:] {
			w.line(form, "", line, "", "")
		}
		jobs, total = append(jobs, Object{"position": i + 1, "description": text, "hours": float64(quarters) / 4, "price": float64(price) / 100}), total+price
	}
	w.line(form+"\n", "", "Summe", "", amount(total, ".", ","))
	w.line("%-20s%s\n%-20s%s\n%-20s%s\n%-20s%s", "Nachlass", "0,00", "Garantiefall", either(isCovered, "ja", "nein"), "Erledigt am", printed, "Monteur", technician)
	w.Data = Object{
		"order": w.Key, "customer": Object{"name": name, "town": town}, "finished": date, "urgency": urgency, "warranty": isCovered,
		"total": float64(total) / 100, "technician": technician, "jobs": jobs,
	}
	w.Passages = map[string]string{"finished": printed, "urgency": level, "warranty": either(isCovered, "ja", "nein")}
}}

// manifest has a table that may continue on a second page, below repeated headings.
var manifest = Series{"manifest", schemaOf("manifest_no", "carrier:"+schemaOf("name", "plate"), "loaded:"+dateType, "service:"+enumOf("standard", "express"),
	"sealed:boolean", "driver", "trailer", "parcels:"+tableOf("code", "destination", "kg:number")), func(w *writer) {
	carrier, plate, driver, isSealed := w.company(), fmt.Sprintf("kx%02d %s", w.IntN(100), w.pick("abd", "rtu", "mmo")), w.person(), w.chance()
	printed, date := w.date("Jan 2, 2006")
	product, service := w.option("Economy 48", "standard", "Next morning", "express")
	const rowsPerPage, form = 14, "%-26s%-30s%10s"
	count, header := 3+w.IntN(20), fmt.Sprintf("%-50s%s\n", "Garsby Depot loading list", w.Key)
	pages := 1 + (count-1)/rowsPerPage
	w.line("%s\n%-16s%s\n%-16s%s\n%-16s%s\n%-16s%s\n", header, "Haulier:", carrier, "Vehicle:", plate, "Loaded:", printed, "Product:", product)
	w.line(form, "Parcel", "Deliver to", "Weight")
	var parcels []Object
	for i := range count {
		if i == rowsPerPage {
			w.skipTo(50)
			w.line("Page 1 of 2")
			w.newPage()
			w.line("%s\n"+form, header, "Parcel", "Deliver to", "Weight")
		}
		code, town, weight := fmt.Sprint("P", 1_000_000+w.IntN(9_000_000)), w.town(), 1+w.IntN(400)
		w.line(form, code, town, fmt.Sprintf("%d.%d", weight/10, weight%10))
		parcels = append(parcels, Object{"code": code, "destination": town, "kg": float64(weight) / 10})
	}
	w.line("\n%-16s%s\n%-16s%s", "Doors sealed:", either(isSealed, "Y", "N"), "Driver:", driver)
	w.skipTo(50)
	w.line("Page %d of %d", pages, pages)
	w.Data = Object{
		"manifest_no": w.Key, "carrier": Object{"name": carrier, "plate": strings.ToUpper(plate)}, "loaded": date, "service": service, "sealed": isSealed,
		"driver": driver, "parcels": parcels,
	}
	w.Passages = map[string]string{"loaded": printed, "service": product, "sealed": "Doors sealed: " + either(isSealed, "Y", "N")}
}}

// certificate has values within sentences, a line that is sometimes missing, and cells that are aligned with the last line of their row.
var certificate = Series{"certificate", schemaOf("id", "learner:"+schemaOf("name", "employer"), "awarded:"+isoDate, "grade:"+enumOf("pass", "merit"), "renewal:boolean",
	"mentor", "expiry", "modules:"+tableOf("title", "score:integer")), func(w *writer) {
	name, employer, isRenewal := w.person(), w.company(), w.chance()
	printed, date := w.date("January 2, 2006")
	honours, grade := w.option("satisfactory", "pass", "very good", "merit")
	course := either(isRenewal, "This was a refresher course.", "This was an initial course.")
	w.line("Fenwold Technical College\nCertificate of training no. %s\n\nWe certify that %s of %s", w.Key, name, employer)
	w.line("completed the programme on %s with %s results.\n%s\n", printed, honours, course)
	w.Data = Object{"id": w.Key, "learner": Object{"name": name, "employer": employer}, "awarded": date, "grade": grade, "renewal": isRenewal}
	if w.chance() {
		w.Data["mentor"] = w.person()
		w.line("Mentor: %s\n", w.Data["mentor"])
	}
	w.line("%-46s%s", "Module", "Marks")
	var modules []Object
	for range 2 + w.IntN(3) {
		title, score := w.phrase(2+w.IntN(8)), 40+w.IntN(60)
		lines := wrap(title, 34)
		w.line("%s", strings.Join(append(lines[:len(lines)-1:len(lines)-1], fmt.Sprintf("%-46s%d", lines[len(lines)-1], score)), "\n"))
		modules = append(modules, Object{"title": title, "score": score})
	}
	w.line("\nThe Registrar")
	w.Data["modules"], w.Passages = modules, map[string]string{"awarded": printed, "grade": "with " + honours + " results", "renewal": course}
}}
