package doc

// Evidence is one entry in the record of why a field has its value and whether that value is accepted. The entries
// of a field are in chronological order and are never changed. Each concerns the value that was chosen at that point.
// docs/reference/codes.md lists the reasons.
type Evidence struct {
	By     EvidenceSource `json:"by"`
	Effect Effect         `json:"effect"`
	// Reason is a reason code or the name of a check. A proposal has the reader's method.
	Reason string `json:"reason,omitempty"`
	// Value is set if the entry proposes, suggests or amends a value, or quotes the text that it objects to.
	Value string `json:"value,omitempty"`
	// Confidence is the reader's confidence in Value, or the figure that Reason refers to.
	Confidence float64 `json:"confidence,omitempty"`
}

// EvidenceSource identifies the reader or check that recorded evidence.
type EvidenceSource string

// The sources of evidence.
const (
	ByRules        EvidenceSource = "rules"
	BySupplierList EvidenceSource = "supplier-list"
	ByTemplate     EvidenceSource = "template"
	ByModel        EvidenceSource = "language-model"
	ByExactSource  EvidenceSource = "exact-source" // e-invoice data, a barcode, a machine-readable zone or a form field
	ByReviewer     EvidenceSource = "reviewer"
	ByCheck        EvidenceSource = "check"
	ByCalibration  EvidenceSource = "calibration"
	ByStoredResult EvidenceSource = "stored" // a result that was stored or built without evidence
)

// Effect states how evidence bears on a value.
type Effect string

// The effects of evidence.
const (
	EffectProposes    Effect = "proposes"    // a reader offers a value
	EffectSuggests    Effect = "suggests"    // a reader found another value, but yields
	EffectAmends      Effect = "amends"      // the value is completed or spelled differently, and keeps its evidence
	EffectSupports    Effect = "supports"    // the value passed a check or was confirmed
	EffectContradicts Effect = "contradicts" // the value failed a check
	EffectDoubts      Effect = "doubts"      // no check failed, but the value is less reliable than it seems
	EffectWithdraws   Effect = "withdraws"   // an earlier check no longer applies, because its inputs changed
	EffectEstimates   Effect = "estimates"   // a new confidence, or the confidence that acceptance requires
)

// TypeEvidence is one finding about the type of a document. docs/reference/codes.md lists the reasons.
type TypeEvidence struct {
	Reason     string  `json:"reason"`
	Type       string  `json:"type,omitempty"`  // the type that the finding speaks for
	Quote      string  `json:"quote,omitempty"` // the printed text
	Confidence float64 `json:"confidence,omitempty"`
}
