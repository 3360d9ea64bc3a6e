package find

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// sellerTaxNo is the field of the built-in invoice type that holds the seller's tax number.
const sellerTaxNo = "seller_tax_no"

// DebitedField is the field of an invoice that holds the account from which the seller collects the amount.
const DebitedField = "debited_iban"

// SenderFromFields identifies a document's sender by matching the extracted fields fs against the master data s.
// It is used when the fields came from an exact source, such as e-invoice XML, and the pages were not analysed.
func SenderFromFields(s *masterdata.MasterData, t doc.Type, fs []doc.Field) party.Sender {
	if s == nil {
		return party.Sender{}
	}
	kinds := map[doc.Role]masterdata.Kind{
		doc.RoleSellerVAT: masterdata.ByVAT, doc.RoleSellerName: masterdata.ByName, doc.RoleSellerPostcode: masterdata.ByPostcode,
		doc.RoleBuyerVAT: masterdata.ByVAT, doc.RoleBuyerName: masterdata.ByName,
	}
	var marks []masterdata.Identifier
	var sellerOurs, buyerOurs *masterdata.Company
	for _, f := range fs {
		spec, _ := t.Field(f.Name)
		k := kinds[spec.Role()]
		switch {
		case f.Type == doc.IBAN && f.Value != lookup.FieldOrZero(fs, DebitedField).Value:
			k = masterdata.ByAccount
		case f.Name == sellerTaxNo:
			k = masterdata.ByNumber
		}
		if k == "" || f.Value == "" {
			continue
		}
		m := masterdata.Identifier{Kind: k, Value: f.Value, Buyer: spec.Role().Party() == doc.PartyBuyer, Captioned: true}
		marks = append(marks, m)
		if c := s.CompanyByIdentifier(m); c != nil && m.Buyer {
			buyerOurs = c
		} else if c != nil && k != masterdata.ByAccount {
			sellerOurs = c
		}
	}
	if sellerOurs != nil && (buyerOurs == nil || buyerOurs == sellerOurs) {
		return party.Sender{Own: sellerOurs}
	}
	return party.Sender{Sender: s.Sender(marks), For: buyerOurs}
}
