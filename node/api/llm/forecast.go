package llm

import (
	"math"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// forecastFromQuery returns the cost forecast for the number and type of documents in the request's query.
func (h handlers) forecastFromQuery(r *api.Request) (doc.ModelForecast, error) {
	n, err := strconv.Atoi(r.Query("documents"))
	if err != nil {
		return doc.ModelForecast{}, doc.Errorf(doc.Invalid, "%q is not a valid number of documents", r.Query("documents"))
	}
	return h.Forecast(r.Context(), r.Query("type"), n)
}

// getForecast responds with a cost forecast as JSON.
func (h handlers) getForecast(r *api.Request) error {
	out, err := h.forecastFromQuery(r)
	if err != nil {
		return err
	}
	return r.JSON(out)
}

// settingsPage renders the LLM settings page, with a cost forecast if the query requests one.
func (h handlers) settingsPage(r *api.Request) error {
	if r.Query("setup") != "" {
		return h.renderPage(r, ui.LLMSettings{Setup: setupForm(nil)})
	}
	if r.Query("route") != "" {
		return h.editRoutePage(r, r.Query("type"))
	}
	if r.Query("documents") == "" {
		return h.renderPage(r, ui.LLMSettings{})
	}
	f, err := h.forecastFromQuery(r)
	if doc.CodeOf(err) == doc.Invalid {
		return h.renderPage(r, ui.LLMSettings{Error: r.ErrorMessage(err)})
	}
	if err != nil {
		return err
	}
	view := ui.LLMForecast{Type: f.Type, Documents: f.Documents, Seen: f.Seen, Questions: f.Questions, Cost: formatMicros(f.Micros, f.Currency), Minutes: int(math.Ceil(f.Minutes)), Enough: f.Enough}
	if f.Left != nil {
		view.Left = formatMicros(*f.Left, f.Currency)
	}
	return h.renderPage(r, ui.LLMSettings{Forecast: &view})
}
