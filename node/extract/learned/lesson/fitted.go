package lesson

import "github.com/recto-edge/recto/node/extract/learned/trust"

// Fitted holds the calibration and thresholds that follow from a model's held-out predictions and an accuracy target.
// Storing them saves a short-lived process the time to fit them.
type Fitted struct {
	Model       string             `json:"model"` // the model's digest
	Target      trust.Target       `json:"target"`
	Strangers   trust.Calibration  `json:"strangers"`
	Known       trust.Calibration  `json:"known"`
	Accept      map[string]float64 `json:"accept"`
	AcceptKnown map[string]float64 `json:"accept_known"`
}

// Fit returns the calibration of m and its thresholds for the target t.
func Fit(m *Model, t trust.Target) Fitted {
	k := Know(m, nil, t)
	return Fitted{m.digest, t, m.stranger.Calibration, m.known.Calibration, k.Accept, k.AcceptKnown}
}

// Load is equivalent to DecodeModel followed by Know. It fits nothing if f belongs to the same model file and target.
func (f Fitted) Load(file []byte, t trust.Target) (Knowledge, error) {
	m, err := parseModel(file)
	if err != nil {
		return Knowledge{}, err
	}
	if f.Model != ModelDigest(m.Type, file) || f.Target != t {
		if err := m.finish(file); err != nil {
			return Knowledge{}, err
		}
		return Know(m, nil, t), nil
	}
	m.digest, m.stranger, m.known = f.Model, fittedScale(f.Strangers, m.Held), fittedScale(f.Known, m.HeldKnown)
	return Knowledge{Model: m, Accept: f.Accept, AcceptKnown: f.AcceptKnown}, nil
}
