package doc

// FieldPlace shows where a stored document prints the value of a field. Documents in the same layout get an unverified
// value from that place. A FieldPlace approves nothing, and has no effect once its document is erased.
type FieldPlace struct {
	Field    string `json:"field"`
	Document ID     `json:"document"`
	Page     int    `json:"page"` // 1 for the first
	Box      Box    `json:"box"`
}

// maxPlaces limits Type.Places, whose documents every node reads when it starts.
const maxPlaces = 100

// PlacesOf returns the places of the named field, including those that were given under a former name.
func (t Type) PlacesOf(field string) (places []FieldPlace) {
	for _, p := range t.Places {
		if spec, ok := t.Meant(p.Field); ok && spec.Name == field {
			p.Field = field
			places = append(places, p)
		}
	}
	return places
}

func (t Type) validatePlaces() error {
	if len(t.Places) > maxPlaces {
		return Errorf(Invalid, "type %s has more than %d places: remove some, or correct the values in review", t.Name, maxPlaces)
	}
	for _, p := range t.Places {
		if !p.Document.Valid() || p.Page < 1 || p.Box.Empty() {
			return Errorf(Invalid, "type %s: a place of the field %q needs the ID of a document, a page and a box", t.Name, p.Field)
		}
	}
	return nil
}
