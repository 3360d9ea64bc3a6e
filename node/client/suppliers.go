package client

import (
	"context"
	"io"
	"net/http"
	"net/url"

	"github.com/recto-edge/recto/node/doc"
)

// companiesBody is the JSON body of the routes that get and set the organisation's own companies.
type companiesBody struct {
	Companies []doc.Company `json:"companies"`
}

// Companies returns the organisation's own companies.
func (c *Client) Companies(ctx context.Context) ([]doc.Company, error) {
	var out companiesBody
	err := c.get(ctx, "/api/v1/companies", nil, &out)
	return out.Companies, err
}

// SetCompanies replaces the organisation's own companies and returns them as stored.
func (c *Client) SetCompanies(ctx context.Context, companies []doc.Company) ([]doc.Company, error) {
	var out companiesBody
	err := c.send(ctx, http.MethodPut, "/api/v1/companies", companiesBody{companies}, &out)
	return out.Companies, err
}

// Suppliers returns one page of the suppliers that match the search text. after is the cursor from the previous
// page, or "" for the first page.
func (c *Client) Suppliers(ctx context.Context, text, after string) (doc.SupplierPage, error) {
	var out doc.SupplierPage
	q := url.Values{}
	for name, v := range map[string]string{"q": text, "after": after} {
		if v != "" {
			q.Set(name, v)
		}
	}
	err := c.get(ctx, "/api/v1/suppliers", q, &out)
	return out, err
}

// ImportSuppliers uploads a supplier list and returns a preview of the changes, which ActivateSupplierList then applies.
// name is the list's file name, r its content and size its length in bytes.
func (c *Client) ImportSuppliers(ctx context.Context, name string, r io.Reader, size int64) (doc.SupplierImport, error) {
	return c.ImportSuppliersWithColumns(ctx, name, r, size, doc.ColumnSelection{})
}

// ImportSuppliersWithColumns is like ImportSuppliers, but takes the supplier number and name from the selected
// columns. The Choices of a preview list the columns that could be meant.
func (c *Client) ImportSuppliersWithColumns(ctx context.Context, name string, r io.Reader, size int64, columns doc.ColumnSelection) (doc.SupplierImport, error) {
	return c.ImportSuppliersWithOptions(ctx, name, r, size, doc.SupplierListOptions{Columns: columns})
}

// ImportSuppliersWithOptions is like ImportSuppliers, but answers the questions in the Choices and Statuses of a preview.
func (c *Client) ImportSuppliersWithOptions(ctx context.Context, name string, r io.Reader, size int64, o doc.SupplierListOptions) (doc.SupplierImport, error) {
	query, columns := url.Values{"name": {name}}, o.Columns
	for key, meaning := range o.Statuses {
		query.Add("status", key+"="+string(meaning))
	}
	if o.Encoding != "" {
		query.Set("encoding", o.Encoding)
	}
	if columns.Number != "" {
		query.Set("number_column", columns.Number)
	}
	if columns.Name != "" {
		query.Set("name_column", columns.Name)
	}
	var out doc.SupplierImport
	err := c.call(ctx, request{method: http.MethodPost, path: "/api/v1/suppliers/import", query: query, body: func() io.Reader { return r }, once: true, size: size, media: "application/octet-stream"}, &out)
	return out, err
}

// ActivateSupplierList makes an uploaded supplier list the active one. The list is either new, from ImportSuppliers, or an
// earlier list that is to be restored. digest identifies the list, and name is its file name.
func (c *Client) ActivateSupplierList(ctx context.Context, digest, name string) error {
	return c.send(ctx, http.MethodPost, "/api/v1/suppliers/import/apply", map[string]string{"digest": digest, "name": name}, nil)
}

// Supplier returns the details of a supplier.
func (c *Client) Supplier(ctx context.Context, id string) (doc.SupplierDetail, error) {
	var out doc.SupplierDetail
	err := c.get(ctx, "/api/v1/suppliers/"+segment(id), nil, &out)
	return out, err
}

// SetSupplier updates the supplier with the ID of s, or adds a supplier if the ID is empty.
func (c *Client) SetSupplier(ctx context.Context, s doc.SupplierDetail) (doc.SupplierDetail, error) {
	method, path := http.MethodPost, "/api/v1/suppliers"
	if s.ID != "" {
		method, path = http.MethodPut, path+"/"+segment(s.ID)
	}
	s.ID, s.Papers = "", nil
	var out doc.SupplierDetail
	err := c.send(ctx, method, path, s, &out)
	return out, err
}

// DeleteSupplier permanently deletes a supplier, including from stored earlier lists.
func (c *Client) DeleteSupplier(ctx context.Context, id string) error {
	return c.call(ctx, request{method: http.MethodDelete, path: "/api/v1/suppliers/" + segment(id)}, nil)
}

// ResolveDuplicate resolves a suspected duplicate: it records whether a document duplicates, corrects or differs from
// an earlier document.
func (c *Client) ResolveDuplicate(ctx context.Context, id doc.ID, decision doc.DuplicateResolution) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, "/api/v1/documents/"+string(id)+"/duplicates", decision, &out)
	return out, err
}

// ResolveBankAccount records a reviewer's decision about a bank account on a document that differs from the supplier's
// known accounts.
func (c *Client) ResolveBankAccount(ctx context.Context, id doc.ID, decision doc.AccountResolution) (doc.Record, error) {
	var out doc.Record
	err := c.send(ctx, http.MethodPost, "/api/v1/documents/"+string(id)+"/bank-account", decision, &out)
	return out, err
}

// FraudMarks returns the marks of the erased documents that were rejected as fraud, newest first.
func (c *Client) FraudMarks(ctx context.Context) ([]doc.FraudMark, error) {
	var out struct {
		Marks []doc.FraudMark `json:"marks"`
	}
	err := c.get(ctx, "/api/v1/suppliers/fraud-marks", nil, &out)
	return out.Marks, err
}

// RemoveFraudMark takes back the rejection as fraud of an erased document, so that its account can be accepted again.
func (c *Client) RemoveFraudMark(ctx context.Context, document doc.ID) error {
	return c.call(ctx, request{method: http.MethodDelete, path: "/api/v1/suppliers/fraud-marks/" + segment(string(document))}, nil)
}

// PaymentSettings returns whether the organisation pays invoices from Recto's results.
func (c *Client) PaymentSettings(ctx context.Context) (doc.PaymentSettings, error) {
	var out doc.PaymentSettings
	err := c.get(ctx, "/api/v1/suppliers/payments", nil, &out)
	return out, err
}

// SetPaymentSettings sets whether the organisation pays invoices from Recto's results, on all nodes.
func (c *Client) SetPaymentSettings(ctx context.Context, settings doc.PaymentSettings) error {
	return c.send(ctx, http.MethodPut, "/api/v1/suppliers/payments", settings, nil)
}
