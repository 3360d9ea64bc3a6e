package doc

// Attachment describes a file that is embedded in an e-invoice, such as a readable copy or a time sheet. Its
// content is stored only inside the document's original file.
type Attachment struct {
	Name   string `json:"name"`   // as the sender wrote it; a label, never a path
	Size   int64  `json:"size"`   // bytes
	SHA256 string `json:"sha256"` // of the content, hexadecimal
}
