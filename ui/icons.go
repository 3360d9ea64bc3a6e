package ui

import (
	"fmt"
	"html/template"
)

// icons are drawn on a grid of 24 with strokes of the text's colour.
var icons = map[string]string{
	"bucket":   `<ellipse cx="12" cy="6.5" rx="8" ry="2.5"/><path d="m4 6.5 2 12c2 2 10 2 12 0l2-12"/>`,
	"database": `<ellipse cx="12" cy="6" rx="7" ry="2.5"/><path d="M5 6v12c1 3.3 13 3.3 14 0V6M5 12c1 3.3 13 3.3 14 0"/>`,
	"printer":  `<path d="M7 9V4h10v5M7 17H4V9h16v8h-3M7 14h10v6H7z"/>`,
	"scan":     `<path d="M4 8V4h4M16 4h4v4M20 16v4h-4M8 20H4v-4M4 12h16"/>`,
	"mail":     `<rect x="3.5" y="5.5" width="17" height="13" rx="2"/><path d="m4 7 8 6 8-6"/>`,
	"bell":     `<path d="M4.5 17 6 14.5V10a6 6 0 0 1 12 0v4.5l1.5 2.5zM10 20h4"/>`,
	"more":     `<circle cx="5.5" cy="12" r="1"/><circle cx="12" cy="12" r="1"/><circle cx="18.5" cy="12" r="1"/>`,
	"help":     `<circle cx="12" cy="12" r="8.5"/><path d="M9.5 9.7a2.5 2.5 0 1 1 3.7 2.2c-.8.4-1.2.9-1.2 1.6M12 16.4v.1"/>`,
	"home":     `<path d="M4 11 12 4l8 7v9h-5.5v-6h-5v6H4z"/>`,
	"inbox":    `<path d="M4 13.5 6.5 5h11l2.5 8.5V19H4z"/><path d="M4 13.5h4.5l1 2.5h5l1-2.5H20"/>`,
	"settings": `<path d="M4 7h9M17 7h3M4 17h3M11 17h9"/><circle cx="15" cy="7" r="2"/><circle cx="9" cy="17" r="2"/>`,
	"company":  `<path d="M5 20V4h10v16M15 10h4v10M3 20h18M8.5 8h3M8.5 12h3M8.5 16h3"/>`,
	"approval": `<path d="m2.5 12.5 4.5 4.5 9.5-9.5M12 16l1 1 9-9.5"/>`,
	"key":      `<circle cx="8" cy="15.5" r="4"/><path d="M11 12.5 19.5 4M16 7.5l3 3"/>`,
	"archive":  `<path d="M3.5 5h17v4h-17zM5 9v10h14V9M10 13h4"/>`,
	"calendar": `<rect x="4" y="5.5" width="16" height="14.5" rx="2"/><path d="M4 10h16M8.5 3.5v4M15.5 3.5v4"/>`,
	"docs":     `<path d="M8 3.5h7l4 4V17H8z"/><path d="M15 3.5V8h4"/><path d="M8 7H5v13.5h10V17"/>`,
	"types":    `<rect x="4" y="4" width="16" height="16" rx="2"/><path d="M8 9h8M8 13h8M8 17h4"/>`,
	"cluster":  `<rect x="9" y="3.5" width="6" height="5" rx="1"/><rect x="3" y="15.5" width="6" height="5" rx="1"/><rect x="15" y="15.5" width="6" height="5" rx="1"/><path d="M12 8.5v3.5M6 15.5V12h12v3.5"/>`,
	"status":   `<path d="M3 12h4l3-7 4 14 3-7h4"/>`,
	"add":      `<path d="M12 16V4M7 9l5-5 5 5"/><path d="M4 16v4h16v-4"/>`,
	"connect":  `<path d="M4 8.5h14M14.5 5 18 8.5 14.5 12"/><path d="M20 15.5H6M9.5 12 6 15.5 9.5 19"/>`,
	"theme":    `<circle cx="12" cy="12" r="8.5"/><path d="M12 3.5v17a8.5 8.5 0 0 0 0-17z" fill="currentColor"/>`,
	"out":      `<path d="M10 4H5v16h5"/><path d="M14 8l4 4-4 4M18 12H9"/>`,
	"search":   `<circle cx="11" cy="11" r="6.5"/><path d="m16 16 4.5 4.5"/>`,
	"keyboard": `<rect x="2.5" y="6" width="19" height="12" rx="2"/><path d="M6 10h.01M9.5 10h.01M13 10h.01M16.5 10h.01M8 14h8"/>`,
	"close":    `<path d="m6 6 12 12M18 6 6 18"/>`,
	"check":    `<path d="m5 12.5 4.5 4.5L19 7.5"/>`,
	"cross":    `<path d="m7 7 10 10M17 7 7 17"/>`,
	"warn":     `<path d="M12 4 2.8 19.5h18.4z"/><path d="M12 10v4.5M12 17.2v.1"/>`,
	"info":     `<circle cx="12" cy="12" r="8.5"/><path d="M12 11v5M12 8v.1"/>`,
	"lock":     `<rect x="5" y="11" width="14" height="9" rx="2"/><path d="M8 11V8a4 4 0 0 1 8 0v3"/>`,
	"retry":    `<path d="M19 12a7 7 0 1 1-2.2-5.1"/><path d="M19.5 3.5v4.2h-4.2"/>`,
	"download": `<path d="M12 4v11M7 10.5l5 5 5-5"/><path d="M4 20h16"/>`,
	"code":     `<path d="m8 7-5 5 5 5M16 7l5 5-5 5"/>`,
	"copy":     `<rect x="8.5" y="8.5" width="11" height="11" rx="2"/><path d="M15.5 8.5V5h-11v11h4"/>`,
	"plus":     `<path d="M12 5v14M5 12h14"/>`,
	"minus":    `<path d="M5 12h14"/>`,
	"width":    `<path d="M3 5v14M21 5v14M7 12h10M9.5 9 7 12l2.5 3M14.5 9l2.5 3-2.5 3"/>`,
	"page":     `<path d="M6 3.5h8.5l3.5 4v13H6z"/><path d="M14 3.5V8h4"/>`,
	"words":    `<path d="M4 8V5h16v3M12 5v14M9 19h6"/>`,
	"person":   `<circle cx="12" cy="8.5" r="4"/><path d="M4.5 20c.7-4 3.5-6 7.5-6s6.8 2 7.5 6"/>`,
	"people":   `<circle cx="9" cy="8.5" r="3.5"/><path d="M2.5 19.5c.6-3.6 3-5.5 6.5-5.5s5.9 1.9 6.5 5.5"/><path d="M15.5 5.3a3.3 3.3 0 0 1 0 6.4M18 14.6c2 .8 3.2 2.5 3.5 4.9"/>`,
	"target":   `<circle cx="12" cy="12" r="7"/><path d="M12 2.5v4M12 17.5v4M2.5 12h4M17.5 12h4"/>`,
	"up":       `<path d="m6 14 6-6 6 6"/>`,
	"chart":    `<path d="M4 20h16"/><path d="M7 16v-5M12 16V5M17 16V8"/>`,
	"next":     `<path d="m9 5 7 7-7 7"/>`,
	"back":     `<path d="m15 5-7 7 7 7"/>`,
	"scissors": `<circle cx="6" cy="6.5" r="2.8"/><circle cx="6" cy="17.5" r="2.8"/><path d="M8.3 8.2 20 17.5M8.3 15.8 20 6.5"/>`,
	"down":     `<path d="M6 4h12M6 8h12"/><path d="M12 11v9M8 16.5l4 4 4-4"/>`,
	"folder":   `<path d="M3.5 6h6l2 2.5h9V19h-17z"/>`,
	"pen":      `<path d="m4 20 1-4.5L16.5 4 20 7.5 8.5 19zM14 6.5l3.5 3.5"/>`,
	"history":  `<path d="M5 12a7.5 7.5 0 1 0 2.4-5.5"/><path d="M4.5 3.5v4.2h4.2M12 8v4.3l3 1.8"/>`,

	"undo-edit":  `<path d="M8.5 5 4 9.5 8.5 14"/><path d="M4 9.5h10.5a5 5 0 0 1 0 10H10"/>`,
	"merge-rows": `<path d="M4 12h16M12 2.5v6M9 5.5l3 3 3-3M12 21.5v-6M9 18.5l3-3 3 3"/>`,
	"menu-down":  `<path d="m6 9 6 6 6-6"/>`,
	"delete-row": `<path d="M4.5 7h15M9.5 7V4.5h5V7M6.5 7l.8 13h9.4l.8-13M10.3 11v5.5M13.7 11v5.5"/>`,
}

// icon gives an icon that is hidden from screen readers: the text beside it, or
// the label of its button, says what it means.
func icon(name string) (template.HTML, error) {
	body, ok := icons[name]
	if !ok {
		return "", fmt.Errorf("there is no icon %q", name)
	}
	return template.HTML(`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true" focusable="false">` + body + `</svg>`), nil
}
