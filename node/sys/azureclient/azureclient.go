// Package azureclient configures Recto's clients of Azure Blob Storage.
package azureclient

import (
	"net/http"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/azcore/policy"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
)

// Options returns the options for a container's client. plainHTTP allows credentials without TLS, and is set only if
// the admin has configured an http URL.
func Options(client *http.Client, retry policy.RetryOptions, plainHTTP bool) *container.ClientOptions {
	return &container.ClientOptions{ClientOptions: azcore.ClientOptions{
		Transport:                       client,
		Telemetry:                       policy.TelemetryOptions{Disabled: true},
		Retry:                           retry,
		PerRetryPolicies:                []policy.Policy{closeBodyPolicy{}},
		InsecureAllowCredentialWithHTTP: plainHTTP,
	}}
}
