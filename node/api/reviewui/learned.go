package reviewui

import (
	"github.com/recto-edge/recto/node/api"
)

// Learned describes what the system learned from a review and applies to later documents.
type Learned struct {
	Vendor   string         `json:"vendor,omitempty"`
	New      bool           `json:"new,omitempty"`       // the vendor was unknown before
	DayFirst *bool          `json:"day_first,omitempty"` // the vendor's date order, if newly learned
	Labels   []LearnedLabel `json:"labels,omitempty"`
	Places   []string       `json:"places,omitempty"` // titles of fields whose position the reviewer marked
}

// LearnedLabel is a printed label that now identifies a field.
type LearnedLabel struct {
	Label string `json:"label"`
	Field string `json:"field"`
	Title string `json:"title"`
}

// getLearned responds with what was learned from the last review of the document in the path.
func (h Handlers) getLearned(r *api.Request) error {
	id := r.DocumentID()
	rec, err := h.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	learned := h.Desk.Learned(id)
	out := Learned{Vendor: learned.Vendor, New: learned.New, DayFirst: learned.DayFirst}
	title, translate := titleFromName, r.LabelTranslator("")
	if rec.Result != nil {
		if docType, err := h.Desk.Types.Get(r.Context(), rec.Result.Type); err == nil {
			title = func(name string) string {
				if spec, ok := docType.Field(name); ok {
					return translate("title", fieldTitle(spec)) // as the review form labels the field
				}
				return titleFromName(name)
			}
		}
	}
	for _, x := range learned.Labels {
		out.Labels = append(out.Labels, LearnedLabel{Label: x.Label, Field: x.Field, Title: title(x.Field)})
	}
	for _, name := range learned.Places {
		out.Places = append(out.Places, title(name))
	}
	return r.JSON(out)
}
